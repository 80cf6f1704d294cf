/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

class TopicPreparationTest {
    @Test
    void theReplicationFactorIsThreeIfTheClusterDoesNotRevealItsOwn() throws Exception {
        assertThat(replicationFactorAfter(new ClusterAuthorizationException("denied")))
                .isEqualTo(3);
        assertThat(replicationFactorAfter(new UnsupportedVersionException("unsupported")))
                .isEqualTo(3);
    }

    @Test
    void aTimeoutDoesNotDecideTheReplicationFactor() {
        assertThatThrownBy(() -> replicationFactorAfter(new TimeoutException("slow")))
                .isInstanceOf(TimeoutException.class);
    }

    private static int replicationFactorAfter(RuntimeException failure) throws Exception {
        Admin failing = (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (admin, method, arguments) -> {
                    throw failure;
                });
        return TopicPreparation.offsetsReplicationFactor(failing, new Node(1, "broker", 9092));
    }
}
