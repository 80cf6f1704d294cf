/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.PushReading;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.otlp.Label;
import dev.clienttelemetry.otlp.MalformedPushException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What healthy clients really pushed is no finding. */
class HealthyRecordingsTest {
    private final Clients clients = new Clients();

    private void client(int number, String software, String version, String... pushes) throws MalformedPushException {
        Records records = Records.of(number, "demo-" + software)
                .with(Label.CLIENT_SOFTWARE_NAME, software)
                .with(Label.CLIENT_SOFTWARE_VERSION, version)
                .with("push_interval_ms", "2000");
        for (String push : pushes) {
            byte[] bytes = PushBytes.recorded(push);
            PushReading reading = new PushReading();
            reading.read(bytes);
            clients.add(records, reading.newestTimeMs() + 3, bytes);
        }
    }

    @Test
    void aJavaProducer() throws MalformedPushException {
        client(1, "apache-kafka-java", "4.4.0", "java-4.4.0-producer-1", "java-4.4.0-producer-2");
        assertThat(clients.found()).isEmpty();
        Map<Rule, Examination.Coverage> coverage = clients.examine().coverage();
        assertThat(coverage.get(Rules.named("records-not-batched"))).isEqualTo(new Examination.Coverage(1, 0));
        assertThat(coverage.get(Rules.named("producer-buffer-short"))).isEqualTo(new Examination.Coverage(1, 0));
        assertThat(coverage.get(Rules.named("throttled-by-quota"))).isEqualTo(new Examination.Coverage(1, 0));
    }

    @Test
    void aJavaConsumer() throws MalformedPushException {
        client(1, "apache-kafka-java", "4.4.0", "java-4.4.0-consumer-1", "java-4.4.0-consumer-2");
        assertThat(clients.found()).isEmpty();
        Map<Rule, Examination.Coverage> coverage = clients.examine().coverage();
        assertThat(coverage.get(Rules.named("slow-poll-loop"))).isEqualTo(new Examination.Coverage(1, 0));
        assertThat(coverage.get(Rules.named("rebalances"))).isEqualTo(new Examination.Coverage(1, 0));
        assertThat(coverage.get(Rules.named("lag-grows")))
                .as("of three pushes")
                .isEqualTo(new Examination.Coverage(1, 1));
    }

    @Test
    void librdkafka() throws MalformedPushException {
        client(1, "librdkafka", "2.15.0", "librdkafka-2.15-producer-1");
        assertThat(clients.found()).isEmpty();
    }

    @Test
    void franzGo() throws MalformedPushException {
        client(1, "kgo", "1.21.3", "franz-go-user-1", "franz-go-user-2", "franz-go-user-3");
        assertThat(clients.found()).isEmpty();
    }
}
