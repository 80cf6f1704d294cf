/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Tells an empty listing from a missing DESCRIBE permission. Kafka omits a denied resource without an error, so this class
 * describes a name that does not exist, which is answered either as unknown or as denied. It asks only if a listing is
 * empty, so a principal that may describe some of the resources causes no denial. Not thread-safe.
 */
final class DescribePermissions {
    private static final List<String> UNUSED_NAME = List.of("client-metrics-permission-check");
    private static final String TOPICS = "topics";
    private static final String GROUPS = "groups";
    private static final String TRANSACTIONAL_IDS = "transactional ids";

    /** Each denial appears in the brokers' authorizer log, so an answer is reused for this long. */
    private static final long ANSWER_LIFETIME_MS = 60_000;

    private final ClusterClock clock;
    private final int timeoutMs;
    private final Map<String, Answer> answers = new HashMap<>();

    private record Answer(long timeMs, boolean denied) {}

    DescribePermissions(ClusterClock clock, int timeoutMs) {
        this.clock = clock;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Returns a gap if a permission is missing. The gap also names the permissions that cannot be checked, but those
     * alone cause no gap, because a cluster may never use groups or transactions.
     *
     * @param topics the listed topics, including the internal ones
     * @param noGroups whether all brokers have answered, and none has listed a group
     * @param noTransactions the same for transactional ids
     */
    Optional<CoverageGap> check(Admin admin, Set<String> topics, boolean noGroups, boolean noTransactions) {
        List<String> missing = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        // READ on the telemetry topic makes that one topic visible.
        if (topics.size() <= 1
                && isDenied(TOPICS, () -> admin.describeTopics(
                                UNUSED_NAME, new DescribeTopicsOptions().timeoutMs(timeoutMs))
                        .allTopicNames())) {
            missing.add(TOPICS);
        }
        // A request to a coordinator would create its internal topic, so it is sent only if that topic is known to
        // exist.
        if (noGroups) {
            if (!topics.contains("__consumer_offsets")) {
                unchecked.add(GROUPS);
            } else if (isDenied(GROUPS, () -> admin.describeConsumerGroups(
                            UNUSED_NAME, new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs))
                    .all())) {
                missing.add(GROUPS);
            }
        }
        if (noTransactions) {
            if (!topics.contains("__transaction_state")) {
                unchecked.add(TRANSACTIONAL_IDS);
            } else if (isDenied(TRANSACTIONAL_IDS, () -> admin.describeTransactions(
                            UNUSED_NAME, new DescribeTransactionsOptions().timeoutMs(timeoutMs))
                    .all())) {
                missing.add(TRANSACTIONAL_IDS);
            }
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(gap(missing, unchecked));
    }

    private boolean isDenied(String resources, Supplier<KafkaFuture<?>> request) {
        Answer answer = answers.get(resources);
        if (answer == null || Math.abs(clock.millis() - answer.timeMs()) >= ANSWER_LIFETIME_MS) {
            answer = new Answer(clock.millis(), isDenied(request.get()));
            answers.put(resources, answer);
        }
        return answer.denied();
    }

    private static <T> boolean isDenied(KafkaFuture<T> result) {
        Map<List<String>, KafkaException> failures = new HashMap<>();
        PartialResults.collect(Map.of(UNUSED_NAME, result), failures);
        return failures.get(UNUSED_NAME) instanceof AuthorizationException;
    }

    private static CoverageGap gap(List<String> missing, List<String> unchecked) {
        String message = "Cannot list the cluster's " + list(missing) + ": the principal needs DESCRIBE on "
                + list(missing) + ".";
        if (!unchecked.isEmpty()) {
            message += " It also needs DESCRIBE on " + list(unchecked) + ", which cannot be checked until Kafka's"
                    + " internal topic for them exists and is visible.";
        }
        // Lag and most findings do not depend on transactions.
        return new CoverageGap(
                missing.equals(List.of(TRANSACTIONAL_IDS)) ? CoverageGap.Kind.RESTRICTED : CoverageGap.Kind.DENIED,
                message + " " + CoverageGap.ACL_RECIPE);
    }

    private static String list(List<String> resources) {
        return String.join(", ", resources).replaceFirst(", ([^,]+)$", " and $1");
    }
}
