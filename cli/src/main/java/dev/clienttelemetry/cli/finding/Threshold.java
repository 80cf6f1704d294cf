/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import java.util.Locale;

/** The limits that depend on how applications are built, and that the rules file can change. */
public enum Threshold {
    /**
     * The default exceeds both the default {@code transaction.timeout.ms} and a checkpoint interval of three minutes.
     */
    OPEN_SECONDS(Rule.OPEN_TRANSACTION, 300),
    NO_POLL_SECONDS(Rule.CONSUMER_HUNG, 120),
    /** The minimum time without progress that counts as a stall, however low a consumer's baseline is. */
    STALL_SECONDS(Rule.PARTITION_STUCK, 120),
    EXTRA_LATENCY_MS(Rule.SLOW_BROKER, 200),
    LAG_SECONDS(Rule.LAG_GROWS, 30),
    /** The time lag up to which a consumer that still commits does not page, however low its normal time lag is. */
    CRITICAL_LAG_SECONDS(Rule.LAG_GROWS, 600),
    /** The longest time between two commits that is normal without further evidence. */
    COMMIT_SECONDS(Rule.NO_COMMITS, 180),
    IDLE_PRODUCERS(Rule.PRODUCER_LEAK, 10),
    PRODUCERS_PER_MINUTE(Rule.PRODUCER_CHURN, 10);

    private final Rule rule;
    private final int defaultValue;

    Threshold(Rule rule, int defaultValue) {
        this.rule = rule;
        this.defaultValue = defaultValue;
    }

    public Rule rule() {
        return rule;
    }

    public int defaultValue() {
        return defaultValue;
    }

    /** Returns the key in the rules file. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
