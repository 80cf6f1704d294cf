/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribePermissionsTest {
    private static final Set<String> WITHOUT_TRANSACTION_STATE = Set.of("orders", "__consumer_offsets");

    @Test
    void aDenialAlsoNamesThePermissionsThatCannotBeChecked() {
        assertThat(check(WITHOUT_TRANSACTION_STATE, true, true).orElseThrow().message())
                .contains("needs DESCRIBE on groups.", "also needs DESCRIBE on transactional ids, which cannot");
    }

    @Test
    void deniedTopicsDoNotProveThatAnythingElseIsDenied() {
        assertThat(check(Set.of(), true, true).orElseThrow().message())
                .contains("needs DESCRIBE on topics.", "also needs DESCRIBE on groups and transactional ids, which");
    }

    @Test
    void aClusterWithoutTransactionsCausesNoNote() {
        assertThat(check(WITHOUT_TRANSACTION_STATE, false, true)).isEmpty();
    }

    @Test
    void transactionalIdsAreNotNamedIfTheClusterCannotListThem() {
        assertThat(check(WITHOUT_TRANSACTION_STATE, true, false).orElseThrow().message())
                .doesNotContain("transactional");
    }

    @ParameterizedTest
    @CsvSource({
        "GROUP_AUTHORIZATION_FAILED, groups",
        "TOPIC_AUTHORIZATION_FAILED, topics",
        "TRANSACTIONAL_ID_AUTHORIZATION_FAILED, transactional ids"
    })
    void aDeniedReadNamesOnlyThePermissionThatWasDenied(Errors error, String resources) {
        PartialResults results = new PartialResults(1000);

        results.failed("the group billing", error.exception());

        assertThat(results.gaps())
                .extracting(CoverageGap::message)
                .containsExactly("Cannot read the group billing: the principal needs DESCRIBE on " + resources + ". "
                        + CoverageGap.ACL_RECIPE);
    }

    /** Denies topics and groups. Describing a transaction fails the test, because it could create a topic. */
    private static Optional<CoverageGap> check(Set<String> topics, boolean noGroups, boolean noTransactions) {
        KafkaFuture<TopicDescription> topic = failed(Errors.TOPIC_AUTHORIZATION_FAILED);
        KafkaFuture<ConsumerGroupDescription> group = failed(Errors.GROUP_AUTHORIZATION_FAILED);
        Admin admin = (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "describeTopics" -> new DescribeTopicsResult(null, Map.of("unused", topic)) {};
                    case "describeConsumerGroups" -> new DescribeConsumerGroupsResult(Map.of("unused", group));
                    default -> throw new AssertionError(method.getName());
                });
        return new DescribePermissions(new ClusterClock(Clock.systemUTC()), 1000)
                .check(admin, topics, noGroups, noTransactions);
    }

    private static <T> KafkaFuture<T> failed(Errors error) {
        KafkaFutureImpl<T> future = new KafkaFutureImpl<>();
        future.completeExceptionally(error.exception());
        return future;
    }
}
