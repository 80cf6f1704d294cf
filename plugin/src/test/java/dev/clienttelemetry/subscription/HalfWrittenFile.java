/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

/** The documentation's example with two subscriptions. Many of its prefixes are valid YAML with a different meaning. */
final class HalfWrittenFile {
    private HalfWrittenFile() {}

    static String text() {
        return """
                subscriptions:
                  - name: billing-producers
                    metrics: [org.apache.kafka.producer.]
                    interval: 30s
                    match:
                      client_software_name: apache-kafka-java
                      client_id: "billing-.*"
                  - name: consumer-lag
                    metrics:
                      - org.apache.kafka.consumer.fetch.manager.records.lag
                      - org.apache.kafka.consumer.coordinator.
                    interval: 1m
                    match:
                      client_software_name: apache-kafka-java
                """;
    }
}
