/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

class TopicPreparationTest {
    /** The controller rejects a replica for a broker that is still up during its controlled shutdown. */
    @ParameterizedTest
    @CsvSource({"3, '[3]'", "2, '[3, 2]'", "1, '[3, 2, 1]'"})
    void neverRequestsFewerReplicasThanThereAreLiveBrokers(int brokersUp, String expected) {
        List<Short> requested = new ArrayList<>();
        Admin refusing = (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (admin, createTopics, arguments) -> {
                    requested.add(((NewTopic) ((List<?>) arguments[0]).get(0)).replicationFactor());
                    throw new InvalidReplicationFactorException("too few brokers");
                });
        TopicSettings settings = new TopicSettings("telemetry", true, 6, 3, -1, -1, Map.of());
        TopicPreparation preparation = new TopicPreparation(settings, () -> refusing, NOPLogger.NOP_LOGGER);

        assertThatThrownBy(() -> preparation.create(refusing, 3, brokersUp))
                .isInstanceOf(InvalidReplicationFactorException.class);
        assertThat(requested).hasToString(expected);
    }
}
