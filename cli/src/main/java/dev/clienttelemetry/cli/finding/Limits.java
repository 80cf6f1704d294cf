/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

/**
 * Defines the fixed time limits and ratios of the doctor. Limits that depend on how an application is built are {@link
 * Threshold}s instead, which the rules file can change.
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

    /** The longest gap that is allowed without a baseline, and the longest one that becomes normal at any time of day. */
    public static final long LONG_GAP_MS = 10 * MINUTE_MS;

    /** A consumer is steady while its gaps are no longer than this. */
    public static final long STEADY_GAP_MS = 90 * SECOND_MS;

    /**
     * A consumer that has been steady for this long is expected to keep running, so it is stalled even if it leaves its
     * group.
     */
    public static final long STEADY_MS = 10 * MINUTE_MS;

    /** A group that has been restarted from zero members this often is expected to start again, as under an autoscaler. */
    public static final int MIN_RESTARTS = 2;

    /** Such a start counts only if the group commits within this time. A slower start can be part of a cycle instead. */
    public static final long PROMPT_START_MS = LIMIT_FACTOR * STEADY_GAP_MS;

    /**
     * A single interval between samples that is longer than this does not count as time without progress, because the
     * cluster may have been down.
     */
    public static final long MAX_STEP_MS = 100 * SECOND_MS;

    /** A successor that starts at most this long before its predecessor stops belongs to the same deployment. */
    public static final long HANDOVER_MS = 5 * MINUTE_MS;

    /**
     * A consumer may keep fetching for this long after its last commit and then hang. This is the default commit
     * interval of Kafka Streams.
     */
    public static final long READ_AHEAD_MS = 30 * SECOND_MS;

    /** A new client pushes for the first time within this many push intervals (KIP-714). */
    public static final double FIRST_PUSH_INTERVALS = 1.5;

    /**
     * The maximum number of partitions per principal that are tracked by pushed positions, because pushes can be
     * forged.
     */
    public static final int MAX_PUSHED_PARTITIONS = 20_000;

    // Impact: falling behind and losing data.

    /** The period over which a consumer's rates are measured. */
    public static final long PACE_MS = 90 * SECOND_MS;

    /** A rate is known only after at least this period and {@link #PACE_COMMITS} commits. */
    public static final long MIN_PACE_MS = 20 * SECOND_MS;

    public static final int PACE_COMMITS = 3;

    /** A consumer is keeping up if it consumes at least this share of the produced records. */
    public static final double PACE_TOLERANCE = 0.95;

    /**
     * Random variation in the produce rate changes a lag by up to this many times the square root of the record count.
     */
    public static final int LAG_NOISE = 3;

    /**
     * A history of offsets that is shorter than this, as in a single run of the doctor, is too short for the time lag
     * to confirm a trend.
     */
    public static final long BRIEF_WATCH_MS = 2 * MINUTE_MS;

    /** If records arrive at random, the time between two of them stays below this many times the average. */
    public static final int SPARSE_GAP_FACTOR = 10;

    /** The minimum growth of a time lag that confirms an early warning: two sampling intervals of the console. */
    public static final long MIN_GROWTH_MS = 30 * SECOND_MS;

    /** A time lag above this many times the normal one can be a warning. */
    public static final double WARNING_FACTOR = 1.5;

    /** A time lag that has changed by less than this counts as constant. */
    public static final long GROWTH_MS = 4 * MINUTE_MS;

    /** The error of a long time lag can reach this share of it. */
    public static final double TIME_LAG_ERROR_SHARE = 0.1;

    /** A consumer is at risk of losing records if it is behind by this share of the retained time or records. */
    public static final double RETENTION_SHARE = 0.8;

    /** Kafka's default {@code auto.commit.interval.ms}. An application may delete a record this long before it commits it. */
    public static final long AUTO_COMMIT_MS = 5 * SECOND_MS;

    /** A loss of records is reported for this time, and further losses within it are added up. */
    public static final long LOSS_MS = 10 * MINUTE_MS;

    // Causes.

    /**
     * Evidence that a consumer has stopped must cover this period, which exceeds the commit interval of Kafka Streams.
     */
    public static final long STANDSTILL_MS = 45 * SECOND_MS;

    /**
     * If a consumer without a baseline stops after the first sample, it gets a warning after this time. The value is
     * slightly below the default {@code max.poll.interval.ms}, which healthy consumers do not exceed, so the warning
     * comes before the eviction.
     */
    public static final long EARLY_WARNING_MS = 270 * SECOND_MS;

    /** A poll is overdue after this time, unless the consumer normally takes that long. */
    public static final int OVERDUE_SECONDS = 20;

    /** A poll is overdue after this many times the longest earlier interval between polls. */
    public static final double OVERDUE_FACTOR = 1.5;

    /** An interval between polls that is shorter than this cannot explain an eviction from the group. */
    public static final long LONG_POLL_GAP_MS = 5 * SECOND_MS;

    /** Rejoins are counted over this period, or over {@link #REJOINS} poll intervals if that is longer. */
    public static final long REJOIN_MS = 3 * MINUTE_MS;

    /** A consumer that joins its group this many times without a restart is being evicted repeatedly. */
    public static final int REJOINS = 3;

    /**
     * A member that leaves within this time is short-lived. The time includes the session timeout of a crashed member.
     */
    public static final long SHORT_LIFE_MS = 100 * SECOND_MS;

    /** This many short-lived members in a row are a crash loop, even if the group is making progress. */
    public static final int MIN_SHORT_LIVED_MEMBERS = 4;

    /**
     * This many restarts without any progress are a crash loop. The same number of failed stream threads counts as a
     * persistent failure.
     */
    public static final int MIN_RESTARTS_WITHOUT_PROGRESS = 3;

    /** With a cooperative assignor, a member that joins or leaves causes up to this many rebalances. */
    public static final int REBALANCES_PER_CHANGE = 3;

    /** A group that has members for at most this share of the time is a periodic job. */
    public static final double JOB_SHARE = 2.0 / 3;

    /**
     * Below this {@code poll.idle.ratio.avg}, processing is the bottleneck of a consumer. Idle consumers report 0.3 to
     * 0.5, not 1.
     */
    public static final double BUSY_IDLE_RATIO = 0.2;
    /** A request quota, or a quota that all clients share, explains lag only if its delay stays above this. */
    public static final long SLOWING_THROTTLE_MS = 500;

    /**
     * A quota explains a stall only if its average delay is at least this. By default, Kafka caps the delay of a request quota at one
     * second, and a lower average means that the client is within its quota at times.
     */
    public static final long STALLING_THROTTLE_MS = 950;

    /** A hot partition receives this many times the average of the topic's other partitions. */
    public static final int HOT_FACTOR = 3;

    /** Fewer records than this can be explained by transaction markers, aborted records and late commits. */
    public static final int FEW_RECORDS = 100;

    /** A commit has skipped records if it advances by this many times the number of records that were consumed. */
    public static final int SKIP_FACTOR = 3;

    /**
     * A clean shutdown leaves the records of one poll uncommitted. For a consumer that keeps up, that is at most this
     * many seconds' worth of records.
     */
    public static final int LAST_POLL_SECONDS = 2;

    // The lifecycle of findings.

    /** A finding resolves or is downgraded after this period of observed recovery, which spans more than one push. */
    public static final long RECOVERY_MS = 90 * SECOND_MS;

    /** An event, such as a reset of offsets, stays open for this time. */
    public static final long EVENT_MS = HOUR_MS;

    /** The maximum number of committed offsets that are remembered after they have been deleted or have expired. */
    public static final int MAX_LOST_OFFSETS = 50_000;

    /** A subject that is known only from pushes is forgotten this long after its last push. */
    public static final long EXPIRY_MS = DAY_MS;

    /** A resolved finding is listed for this time. */
    public static final long HISTORY_MS = DAY_MS;

    /** The maximum number of resolved findings that are listed. */
    public static final int MAX_HISTORY = 1000;

    /**
     * The maximum number of findings per principal that stay open without new evidence, because pushes can be forged.
     */
    public static final int MAX_UNCONFIRMED = 1000;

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

    /** This share of a producer's records counts as all, because its counters are not read at the same moment. */
    public static final double NEARLY_ALL = 0.9;

    /** A producer whose metadata never gets older than this is waiting for a topic or a leader. */
    public static final int FRESH_METADATA_SECONDS = 3;

    /** A producer's buffer is too small if {@code send()} blocks for more than this share of the time. */
    public static final double BLOCKED_SHARE = 0.1;

    /** This many failed producers with the same transactional id cannot be explained by restarts. */
    public static final int FAILED_RIVALS = 4;

    /** An application keeps creating producers if it does so in this many different minutes. */
    public static final int REPEATED_MINUTES = 3;

    /** A producer that closes within this time is short-lived. */
    public static final long BRIEF_PRODUCER_MS = 10 * SECOND_MS;

    /**
     * A topic is reported as the target of short-lived producers if this many producer ids each wrote one record to it.
     */
    public static final int MIN_SINGLE_USE_IDS = 30;

    /** A producer that started within this time explains one of the producer ids that brokers issue. */
    public static final long DEPLOYMENT_MS = 3 * MINUTE_MS;

    /** A broker's own metric is current for this time, which covers two reports. */
    public static final long BROKER_REPORT_MS = 135 * SECOND_MS;

    /** A slow broker takes at least this many times as long as the others. */
    public static final double SLOW_BROKER_FACTOR = 2;

    /** A partition without a leader is critical after this time, which a restart of its broker may take. */
    public static final long OFFLINE_MS = 3 * MINUTE_MS;

    /** Dead letters are a problem if they reach this share of the source topic's records. */
    public static final double DEAD_LETTER_SHARE = 0.1;

    /** The minimum number of dead letters within the window for their share to be meaningful. */
    public static final int MIN_DEAD_LETTERS = 10;

    /** A producer should batch above this rate. */
    public static final int BUSY_RECORDS_PER_SECOND = 100;

    /** A producer batches if its requests have this many records on average. */
    public static final int BATCH_RECORDS = 2;

    /** A producer should compress above this rate. */
    public static final int BUSY_BYTES_PER_SECOND = 1_000_000;

    private Limits() {}
}
