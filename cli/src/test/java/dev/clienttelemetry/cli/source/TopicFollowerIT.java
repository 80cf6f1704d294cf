/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.metrics.JmxReporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class TopicFollowerIT {
    /** Counts the Kafka clients, each of which creates its own reporter. */
    public static final class ClientCounter extends JmxReporter {
        private static final AtomicInteger CLIENTS = new AtomicInteger();

        @Override
        public void configure(Map<String, ?> configs) {
            CLIENTS.incrementAndGet();
            super.configure(configs);
        }
    }

    @Test
    void waitsForAMissingTopicWithoutReconnecting() throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.builder(KafkaDistribution.of("4.4.0")).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                TopicFollower follower = follower(cluster)) {
            follower.poll();
            int clients = ClientCounter.CLIENTS.get();

            for (int i = 0; i < 5; i++) {
                follower.poll();
            }

            // One more client checks for the plugin, once a minute.
            assertThat(ClientCounter.CLIENTS.get() - clients).isLessThanOrEqualTo(1);
            admin.createTopics(List.of(new NewTopic("client-telemetry", 1, (short) 1)))
                    .all()
                    .get();
            await().pollInSameThread().atMost(Duration.ofMinutes(2)).until(() -> {
                follower.poll();
                return follower.isConnected();
            });
        }
    }

    private static TopicFollower follower(KafkaCluster cluster) {
        Map<String, String> settings = Map.of(
                "bootstrap.servers", cluster.bootstrapServers(), "metric.reporters", ClientCounter.class.getName());
        return new TopicFollower(
                new Connection(settings, Throwable::toString),
                "client-telemetry",
                Duration.ofMinutes(10),
                new ClusterClock(Clock.systemUTC()));
    }
}
