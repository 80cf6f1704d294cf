/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarmfulVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.5.0, consumer, librdkafka/issues/4833",
        "confluent-kafka-python, 2.5.0-rdkafka-2.5.0, producer, librdkafka/issues/4833",
        "confluent-kafka-dotnet, 2.5.2-rdkafka-2.5.0, producer, librdkafka/issues/4833",
        "librdkafka, 2.5.3, other, librdkafka/pull/4912",
        "librdkafka, 2.10.0, other, librdkafka/pull/4912",
        "apache-kafka-java, 3.7.2, producer, KAFKA-19012",
        "apache-kafka-java, 7.6.1-ccs, producer, KAFKA-19012",
        "apache-kafka-java, 7.7.1-ccs, consumer, KAFKA-17731",
        "apache-kafka-java, 3.9.1.redhat-00001, consumer, kafka/pull/19881",
        "apache-kafka-java, 4.1.1, producer, KAFKA-19012",
        "apache-kafka-java, 4.2.0, streams, KAFKA-20398",
        "apache-kafka-java, 4.3.0, streams, KAFKA-20616",
    })
    void aHarmfulVersionIsFoundWithItsReference(String software, String version, String kind, String reference) {
        assertThat(HarmfulVersions.of(new Software(software, version), kind))
                .singleElement()
                .satisfies(defect -> assertThat(defect.reference()).endsWith(reference));
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.4.0, other",
        "librdkafka, 2.10.1, other",
        "librdkafka, 2.15.0, producer",
        "confluent-kafka-python, 2.5.0, producer",
        "apache-kafka-java, 4.4.0, producer",
        "apache-kafka-java, 4.4.0, streams",
        "apache-kafka-java, 3.9.2, producer",
        "apache-kafka-java, 3.7.2, consumer",
        "apache-kafka-java, unknown, producer",
        "kgo, 2.5.0, producer",
        "'', '', other",
        "librdkafka, rdkafka-, other",
    })
    void otherVersionsAreNotFound(String software, String version, String kind) {
        assertThat(HarmfulVersions.of(new Software(software, version), kind)).isEmpty();
    }

    @Test
    void aVersionMayHaveSeveralDefects() {
        assertThat(HarmfulVersions.of(new Software(Software.JAVA, "4.1.0"), "streams"))
                .extracting(HarmfulVersions.Defect::reference)
                .containsExactly(
                        "https://issues.apache.org/jira/browse/KAFKA-19748",
                        "https://issues.apache.org/jira/browse/KAFKA-20398");
    }

    @Test
    void everyLineOfTheTableIsComplete() {
        assertThat(HarmfulVersions.all()).isNotEmpty().allSatisfy(defect -> {
            assertThat(defect.software()).isNotBlank();
            assertThat(defect.kind()).isIn("*", "producer", "consumer", "streams");
            assertThat(Release.of(defect.last()).isBefore(Release.of(defect.first())))
                    .isFalse();
            assertThat(defect.text()).isNotBlank();
            assertThat(defect.reference()).startsWith("https://");
        });
    }
}
