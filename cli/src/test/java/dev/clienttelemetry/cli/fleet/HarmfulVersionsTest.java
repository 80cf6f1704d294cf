/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarmfulVersionsTest {
    private static final HarmfulVersions TABLE = HarmfulVersions.bundled();

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.5.0, CONSUMER, librdkafka/issues/4833",
        "confluent-kafka-python, 2.5.0-rdkafka-2.5.0, PRODUCER, librdkafka/issues/4833",
        "confluent-kafka-dotnet, 2.5.2-rdkafka-2.5.0, PRODUCER, librdkafka/issues/4833",
        "librdkafka, 2.5.3, OTHER, librdkafka/pull/4912",
        "librdkafka, 2.10.0, OTHER, librdkafka/pull/4912",
        "apache-kafka-java, 3.9.1, PRODUCER, KAFKA-19012",
        "apache-kafka-java, 4.1.1, PRODUCER, KAFKA-19012",
        "apache-kafka-java, 4.2.0, STREAMS, KAFKA-20398",
        "apache-kafka-java, 4.3.0, STREAMS, KAFKA-20616",
    })
    void aHarmfulVersionIsFoundWithItsReference(String software, String version, ClientKind kind, String reference) {
        assertThat(TABLE.of(software, version, kind)).singleElement().satisfies(harm -> assertThat(harm.reference())
                .endsWith(reference));
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.4.0, OTHER",
        "librdkafka, 2.10.1, OTHER",
        "librdkafka, 2.15.0, PRODUCER",
        "confluent-kafka-python, 2.5.0, PRODUCER",
        "apache-kafka-java, 4.4.0, PRODUCER",
        "apache-kafka-java, 4.4.0, STREAMS",
        "apache-kafka-java, 3.9.2, PRODUCER",
        "apache-kafka-java, 3.9.1, CONSUMER",
        "kgo, 2.5.0, PRODUCER",
        "'', '', OTHER",
        "librdkafka, rdkafka-, OTHER",
    })
    void otherVersionsAreNotFound(String software, String version, ClientKind kind) {
        assertThat(TABLE.of(software, version, kind)).isEmpty();
    }

    @Test
    void aVersionMayHaveSeveralHarms() {
        assertThat(TABLE.of("apache-kafka-java", "4.1.0", ClientKind.STREAMS))
                .extracting(HarmfulVersions.Harm::reference)
                .containsExactly(
                        "https://issues.apache.org/jira/browse/KAFKA-19748",
                        "https://issues.apache.org/jira/browse/KAFKA-20398");
    }

    @Test
    void eachLineIsComplete() {
        List<String> kinds = Stream.concat(
                        Stream.of("*"), Arrays.stream(ClientKind.values()).map(ClientKind::toString))
                .toList();
        assertThat(TABLE.all()).isNotEmpty().allSatisfy(harm -> {
            assertThat(harm.software()).isNotBlank();
            assertThat(harm.kind()).isIn(kinds);
            assertThat(VersionOrder.compare(harm.first(), harm.last())).isLessThanOrEqualTo(0);
            assertThat(harm.text()).isNotBlank();
            assertThat(harm.reference()).startsWith("https://");
        });
    }
}
