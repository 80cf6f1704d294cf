/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

/**
 * Defines the fixed time limits and ratios that several classes of the doctor share. A limit that only one class uses is
 * a constant of that class. Limits that depend on how an application is built are {@link Threshold}s instead, which the
 * rules file can change.
 *
 * <p>A gap is a period without progress: the consumer has lag, but its offset does not advance.
 */
public final class Limits {
    public static final long SECOND_MS = 1000;
    public static final long MINUTE_MS = 60 * SECOND_MS;
    public static final long HOUR_MS = 60 * MINUTE_MS;
    public static final int HOURS_PER_DAY = 24;
    public static final long DAY_MS = HOURS_PER_DAY * HOUR_MS;

    /** Slightly less than a minute, so that two pushes at the recommended interval always cover it. */
    public static final long RECENT_MS = 50 * SECOND_MS;

    // Impact: stalls.

    /** A transaction marker can leave this lag indefinitely, so a lag of 1 is not necessarily an unconsumed record. */
    public static final int MARKER_LAG = 1;

    /** The lag that remains if the transaction markers of two producers follow the last record. */
    public static final int RESTING_LAG = 2;

    /** The limit of a signal is this many times its normal value. Gaps within this ratio count as similar. */
    public static final int LIMIT_FACTOR = 2;

    /** A consumer has a baseline once its offset has advanced this many times. */
    public static final int MIN_ADVANCES = 3;

    /** The longest gap that becomes normal at any time of day. A longer one is an outage, or part of a cycle. */
    public static final long LONG_GAP_MS = 10 * MINUTE_MS;

    /** Consumers notice an added partition within this time, which is twice the default {@code metadata.max.age.ms}. */
    public static final long NEW_PARTITION_MS = 10 * MINUTE_MS;

    /** A consumer is steady while its gaps are no longer than this. */
    public static final long STEADY_GAP_MS = 90 * SECOND_MS;

    /**
     * A consumer that has been steady for this long is expected to keep running, so it is stalled even if it leaves its
     * group.
     */
    public static final long STEADY_MS = 10 * MINUTE_MS;

    /**
     * A single interval between samples that is longer than this does not count as time without progress, because the
     * cluster may have been down.
     */
    public static final long MAX_STEP_MS = 100 * SECOND_MS;

    /**
     * A consumer may keep fetching for this long after its last commit and then hang. This is the default commit
     * interval of Kafka Streams.
     */
    public static final long READ_AHEAD_MS = 30 * SECOND_MS;

    /** A new client pushes for the first time within this many push intervals (KIP-714). */
    public static final double FIRST_PUSH_INTERVALS = 1.5;

    // Impact: falling behind and losing data.

    /** The period over which a consumer's rates are measured. */
    public static final long PACE_MS = 90 * SECOND_MS;

    public static final int PACE_COMMITS = 3;

    /** The error of a long time lag can reach this share of it. */
    public static final double TIME_LAG_ERROR_SHARE = 0.1;

    /** The error of a time lag is assumed to stay below this, however long the time lag is. */
    public static final long MAX_TIME_LAG_ERROR_MS = 10 * MINUTE_MS;

    // Causes.

    /**
     * Evidence that a consumer has stopped must cover this period, which exceeds the commit interval of Kafka Streams.
     */
    public static final long STANDSTILL_MS = 45 * SECOND_MS;

    /** A pushed position counts as no longer advancing if it has not changed for this time. */
    public static final long FROZEN_POSITION_MS = 45 * SECOND_MS;

    /** A group may take this long to settle after a member has joined or left. */
    public static final long REBALANCE_MS = 45 * SECOND_MS;

    /**
     * If a consumer without a baseline stops after the first sample, it gets a warning after this time. The value is
     * slightly below the default {@code max.poll.interval.ms}, which healthy consumers do not exceed, so the warning
     * comes before the eviction.
     */
    public static final long EARLY_WARNING_MS = 270 * SECOND_MS;

    /** A poll is overdue after this time, unless the consumer normally takes that long. */
    public static final int OVERDUE_SECONDS = 20;

    /** Rejoins are counted over this period, or over a few poll intervals if that is longer. */
    public static final long REJOIN_MS = 3 * MINUTE_MS;

    /**
     * This many restarts without any progress are a crash loop. The same number of failed stream threads counts as a
     * persistent failure.
     */
    public static final int MIN_RESTARTS_WITHOUT_PROGRESS = 3;

    /** Fewer records than this can be explained by transaction markers, aborted records and late commits. */
    public static final int FEW_RECORDS = 100;

    // The lifecycle of findings.

    /** An event, such as a reset of offsets, stays open for this time. */
    public static final long EVENT_MS = HOUR_MS;

    /** A subject that is known only from pushes is forgotten this long after its last push. */
    public static final long EXPIRY_MS = DAY_MS;

    // Producers, brokers and configuration.

    /** A problem is ongoing if it lasts this long. A single event affects a client's averages for only 60 s. */
    public static final long LASTING_MS = 100 * SECOND_MS;

    /** A failed record is a warning for this time, and advice afterwards. */
    public static final long FAILURE_MS = 5 * MINUTE_MS;

    /**
     * Records count as delayed if they stay in a producer's buffer for this long. A bulk load stays below this limit.
     */
    public static final long LONG_QUEUE_MS = 10 * SECOND_MS;

    /** Records count as delayed if a quota throttles each request for this long. */
    public static final long LONG_THROTTLE_MS = SECOND_MS;

    /** An application keeps creating producers if it does so in this many different minutes. */
    public static final int REPEATED_MINUTES = 3;

    /** A broker's own metric is current for this time, which covers two reports. */
    public static final long BROKER_REPORT_MS = 135 * SECOND_MS;

    private Limits() {}
}
