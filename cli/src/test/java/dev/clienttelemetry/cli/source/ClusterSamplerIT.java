/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forces a choice of Kafka's client that BlindIT meets only by chance. */
@Tag("extended")
class ClusterSamplerIT {
    @Test
    void theGroupsAreSampledIfTheFirstListingAsksASilentBroker() throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.builder(KafkaDistribution.of("4.4.0")).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                Admin silent = Admin.create(Map.of("bootstrap.servers", "localhost:1"))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            NewPartitions.commit(admin, "billing", "orders", 0);
            AtomicBoolean first = new AtomicBoolean(true);
            Admin unlucky = (Admin) Proxy.newProxyInstance(
                    Admin.class.getClassLoader(),
                    new Class<?>[] {Admin.class},
                    (proxy, method, arguments) -> method.getName().equals("listGroups") && first.getAndSet(false)
                            ? silent.listGroups(new ListGroupsOptions().timeoutMs(1))
                            : method.invoke(admin, arguments));
            ClusterSampler sampler = new ClusterSampler(
                    new Connection(Map.of(), Throwable::toString), Selection.ALL, new ClusterClock(Clock.systemUTC()));

            ClusterSample sample = sampler.sample(unlucky, new ClusterSampler.Request(null, Set.of(), false));

            assertThat(first).isFalse();
            assertThat(sample.groups()).extracting(GroupSample::id).containsExactly("billing");
        }
    }
}
