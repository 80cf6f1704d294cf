/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.cli.fleet.Load;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void textFromClientsCannotControlATerminal() throws Exception {
        String hostile = "\u001b[2J\"\\\n\u202e\ud800\ud83d\ude00\u00e9";
        for (String json : List.of(Json.line(List.of(hostile)), Json.indented(List.of(hostile)))) {
            assertThat(json).matches("[\\x20-\\x7e]+");
            assertThat(new ObjectMapper().readTree(json).get(0).asText()).isEqualTo(hostile);
        }
    }

    @Test
    void keysKeepTheirOrderAndNullIsNull() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("b", null);
        value.put("a", List.of(1, true));

        assertThat(Json.line(value)).isEqualTo("{\"b\":null,\"a\":[1,true]}");
        assertThat(Json.indented(value)).isEqualTo("{\n  \"b\" : null,\n  \"a\" : [ 1, true ]\n}");
    }

    @Test
    void aRowHasTheNumbersOfItsLoadAsItsOwnFields() {
        record Row(int instances, @JsonUnwrapped Load load) {}

        assertThat(Json.line(new Row(7, new Load(99, 99, 1, 2, 3, 4, 5, 6, 7, Double.NaN, 9))))
                .isEqualTo("""
                        {"instances":7,"produced_per_second":1,"consumed_per_second":2,"bytes_per_second":3,\
                        "errors_per_second":4,"retries_per_second":5,"latency_ms":6,"throttle_ms":7,"lag":null,"lag_seconds":9}""");
    }
}
