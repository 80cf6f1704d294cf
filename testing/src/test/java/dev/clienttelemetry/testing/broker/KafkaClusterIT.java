/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the cluster fixture. The restart also archives Kafka's classes, so that the brokers of the other extended tests start faster. */
@Tag("extended")
class KafkaClusterIT {

    @Test
    void keepsDataAndSettingsAcrossARestartAndDeletesThemOnClose() throws Exception {
        KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .property("broker.rack", "jos\u00e9 \u65e5")
                .jvmOptions("-Xlog:class+load")
                .start();
        try (cluster;
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("kept", 1, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            cluster.node(1).restart();

            assertThat(admin.listTopics().names().get(30, TimeUnit.SECONDS)).containsExactly("kept");
            assertThat(cluster.node(1).log()).contains("Kafka Server started");
            assertThat(cluster.node(1).log())
                    .as("classes of the first start")
                    .contains("kafka.server.BrokerServer source: shared objects file (top)");
            assertThat(admin.describeCluster().nodes().get(30, TimeUnit.SECONDS))
                    .extracting(Node::rack)
                    .containsExactly("jos\u00e9 \u65e5");
        }
        assertThat(ProcessHandle.of(cluster.node(1).pid()).filter(ProcessHandle::isAlive))
                .isEmpty();
        assertThat(Files.exists(cluster.directory())).isFalse();
    }
}
