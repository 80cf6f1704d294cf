/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The kinds of findings, in the order in which a report lists findings of the same severity. Their names are part of
 * the public interface.
 */
public enum Rule {
    RETENTION_RISK("Retention deletes records before the group consumes them"),
    PARTITION_OFFLINE("Partitions have no leader"),
    SEND_ERRORS("A producer cannot deliver records"),
    WRITES_REJECTED("The brokers keep rejecting requests"),
    OPEN_TRANSACTION("A transaction has been open for a long time"),
    PRODUCER_FENCED("Producers share a transactional id"),
    CONSUMER_HUNG("A consumer has stopped polling"),
    PARTITION_STUCK("A consumer is stuck in a partition"),
    POLL_INTERVAL_EXCEEDED("A consumer is polling too slowly and keeps losing its partitions"),
    CRASH_LOOP("The members of a group keep restarting"),
    STREAMS_THREAD_FAILED("A Kafka Streams thread has failed"),
    REBALANCES("A group is stuck in a rebalance"),
    NO_ASSIGNMENT("The members of a group have no partitions"),
    SLOW_BROKER("One broker is much slower than the others"),
    THROTTLED_BY_QUOTA("A quota is throttling a client"),
    HOT_PARTITION("One partition receives more records than one member can process"),
    LAG_GROWS("A consumer is falling behind"),
    NO_COMMITS("A group is not committing its offsets"),
    GROUP_EMPTY("The group has lag but no active members"),
    OFFSETS_RESET("The offsets of a group have jumped"),
    DEAD_LETTERS("Records are going to a dead-letter topic"),
    PRODUCER_BUFFER_SHORT("A producer's buffer is full"),
    PRODUCER_LEAK("Producers are created and never closed"),
    PRODUCER_CHURN("A new producer is created for every few records"),
    AUTHENTICATION_FAILS("A client is failing to authenticate"),
    RECORDS_DROPPED("Kafka Streams is dropping records"),
    ACKNOWLEDGEMENTS_FAIL("A share consumer cannot acknowledge records"),
    HARMFUL_VERSION("The client's version has a known serious bug"),
    TELEMETRY_REJECTED("A broker is rejecting or dropping pushes"),
    RECORDS_NOT_BATCHED("A busy producer sends its records one by one"),
    NO_COMPRESSION("A busy producer does not use compression"),
    DEFAULT_CLIENT_ID("A client id does not identify its application");

    private static final Map<String, Rule> BY_NAME = new LinkedHashMap<>();

    static {
        Stream.of(values()).forEach(rule -> BY_NAME.put(rule.toString(), rule));
    }

    private final String title;

    Rule(String title) {
        this.title = title;
    }

    /**
     * Returns the rule with the given name.
     *
     * @throws IllegalArgumentException if there is no such rule; the message suggests the closest name
     */
    public static Rule named(String name) {
        Rule rule = BY_NAME.get(name);
        if (rule == null) {
            throw new IllegalArgumentException("unknown rule '" + Quoted.text(name) + "'; expected "
                    + NearestName.expected(name, List.copyOf(BY_NAME.keySet())));
        }
        return rule;
    }

    public String title() {
        return title;
    }

    public List<Threshold> thresholds() {
        return Stream.of(Threshold.values())
                .filter(threshold -> threshold.rule() == this)
                .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
