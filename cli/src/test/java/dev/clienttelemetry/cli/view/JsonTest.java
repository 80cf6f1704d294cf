/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void textOfClientsCannotHarmATerminal() throws Exception {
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
}
