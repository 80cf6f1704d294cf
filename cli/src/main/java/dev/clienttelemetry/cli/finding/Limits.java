/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

/**
 * Names every time limit and ratio of the doctor. Those that depend on how an application is built are
 * {@link Threshold}s instead, which the rules file can change.
 */
public final class Limits {
    public static final long SECOND_MS = 1000;
    public static final long MINUTE_MS = 60 * SECOND_MS;
    public static final long HOUR_MS = 60 * MINUTE_MS;
    public static final long DAY_MS = 24 * HOUR_MS;

    /** Slightly less than a minute, so that two pushes at the recommended interval always cover it. */
    public static final long RECENT_MS = 50 * SECOND_MS;

    // Harm: pauses of readers.

    /** A transaction marker can leave this lag for ever, so a lag of 1 is not necessarily an unconsumed record. */
    public static final int MARKER_LAG = 1;

    /** The markers of two producers, which can follow the last record. */
    public static final int RESTING_LAG = 2;

    /** A reader is stalled if its pause is this many times its longest usual one. Pauses within this ratio are similar. */
    public static final int GAP_FACTOR = 2;

    /** A reader's pauses say something about it after it has moved this often. */
    public static final int MIN_ADVANCES = 3;

    /** The limit of a pause until then. A reader that runs all day never has a longer usual pause. */
    public static final long LONG_GAP_MS = 10 * MINUTE_MS;

    /** A reader whose pauses are no longer than this is steady. */
    public static final long STEADY_GAP_MS = 90 * SECOND_MS;

    /** A reader that was steady for this time is expected to go on, so it is stalled also if it leaves. */
    public static final long STEADY_MS = 10 * MINUTE_MS;

    /** A group that has been restarted from zero members this often is expected to start again, as under an autoscaler. */
    public static final int MIN_RESTARTS = 2;

    /** Such a start counts only if the group commits within this time. A slower start can be part of a cycle instead. */
    public static final long PROMPT_START_MS = GAP_FACTOR * STEADY_GAP_MS;

    /** A reader runs all day if it has moved for this time without a long pause. */
    public static final long CONTINUOUS_MS = DAY_MS;

    /** Usual pauses cover at least this many weeks, counted in days on which the reader moved. */
    public static final int MEMORY_WEEKS = 5;

    /** One longer time between two samples does not count as time without progress, because the cluster may have been down. */
    public static final long MAX_STEP_MS = 100 * SECOND_MS;

    /** A successor that starts at most this long before its predecessor stops belongs to the same deployment. */
    public static final long HANDOVER_MS = 5 * MINUTE_MS;

    /** A consumer may fetch for this time after its last commit and then hang. It is Kafka Streams' commit interval. */
    public static final long READ_AHEAD_MS = 30 * SECOND_MS;

    /** A new client pushes for the first time within this many push intervals (KIP-714). */
    public static final double FIRST_PUSH_INTERVALS = 1.5;

    /** The most partitions of one principal that are followed by pushed positions. Pushes can invent readers. */
    public static final int MAX_PUSHED_PARTITIONS = 20_000;

    // Harm: falling behind and losing data.

    /** The rates of a consumer are measured over this time. */
    public static final long PACE_MS = 90 * SECOND_MS;

    /** A rate needs at least this time, and {@link #PACE_COMMITS} commits. */
    public static final long MIN_PACE_MS = 20 * SECOND_MS;

    public static final int PACE_COMMITS = 3;

    /** A consumer keeps up if it reads this share of what arrives. */
    public static final double PACE_TOLERANCE = 0.95;

    /** Random arrivals change a lag by up to this many times the square root of their number. */
    public static final int LAG_NOISE = 3;

    /** A shorter history of offsets, as in a single run of the doctor, cannot confirm a trend by the time lag. */
    public static final long BRIEF_WATCH_MS = 2 * MINUTE_MS;

    /** A time lag is critical at this many times the normal one. Peaks within this ratio are similar. */
    public static final int LAG_FACTOR = 2;

    /** A time lag of up to this many times the normal one counts as normal, because ages are estimated to within 20 %. */
    public static final double LAG_TOLERANCE = 1.2;

    /** The shortest period over which a time lag counts as steady or growing. */
    public static final long TREND_MS = 10 * MINUTE_MS;

    /** The trend of a long time lag is judged over this share of it, up to {@link #MAX_TREND_MS}. */
    public static final double TREND_SHARE = 0.25;

    public static final long MAX_TREND_MS = HOUR_MS;

    /** A critical finding becomes a warning only after the lag has fallen by the records of this time. */
    public static final long DRAINED_MS = 5 * MINUTE_MS;

    /** A long lag must fall by at least this share. */
    public static final double MIN_DRAINED_SHARE = 0.1;

    /** A short lag needs to fall by at most this share. */
    public static final double MAX_DRAINED_SHARE = 0.5;

    /** The least growth of a time lag that confirms an early warning. It is two sampling intervals of the console. */
    public static final long MIN_GROWTH_MS = 30 * SECOND_MS;

    /** A growth of the time lag by this much is no error of its estimate, unless the time lag is very long. */
    public static final long CLEAR_GROWTH_MS = 4 * MINUTE_MS;

    /** Both lags of a steady consumer vary by this time, because samples and commits are not synchronized. */
    public static final long COMMIT_JITTER_MS = 10 * SECOND_MS;

    /** The error of an estimated time lag if records arrive unevenly. Older end offsets are five minutes apart. */
    public static final long TIME_LAG_ERROR_MS = 2 * MINUTE_MS;

    /** The error of a long time lag can reach this share of it. */
    public static final double TIME_LAG_ERROR_SHARE = 0.1;

    /** That error builds up by at most this share of the elapsed time. */
    public static final double TIME_LAG_DRIFT = 1.0 / 3;

    /** The most peaks of the time lag that are remembered for one consumer and partition. */
    public static final int MAX_LAG_PEAKS = 4;

    /** Retention is near if a reader is behind by this share of the retained time or records. */
    public static final double RETENTION_SHARE = 0.8;

    /** Kafka's default {@code auto.commit.interval.ms}. An application may delete a record this long before it commits it. */
    public static final long AUTO_COMMIT_MS = 5 * SECOND_MS;

    /** A loss of records is reported for this time, and further losses within it are added up. */
    public static final long LOSS_MS = 10 * MINUTE_MS;

    // Causes.

    /** Evidence of a standstill must cover this time. It is above the commit interval of Kafka Streams. */
    public static final long STANDSTILL_MS = 45 * SECOND_MS;

    /**
     * Without a baseline, a standstill that began under observation is a warning after this time. It is a little less than the
     * default of {@code max.poll.interval.ms}, which healthy consumers stay below, so the warning precedes an eviction.
     */
    public static final long EARLY_WARNING_MS = 270 * SECOND_MS;

    /** A consumer that has not polled for this time is late, unless it usually takes as long. */
    public static final int OVERDUE_SECONDS = 20;

    /** A poll is overdue after this many times the longest earlier gap. */
    public static final double OVERDUE_FACTOR = 1.5;

    /** A shorter gap between polls cannot explain the loss of a membership. */
    public static final long LONG_POLL_GAP_MS = 5 * SECOND_MS;

    /** Members that join again are counted over this time, or over {@link #REJOINS} of their gaps between polls. */
    public static final long REJOIN_MS = 3 * MINUTE_MS;

    /** A consumer that joins its group this often without a restart loses its membership again and again. */
    public static final int REJOINS = 3;

    /** A member that leaves within this time did not run properly. It includes the session timeout of a dead member. */
    public static final long SHORT_LIFE_MS = 100 * SECOND_MS;

    /** This many short lives in a row are a crash loop, also if the group makes progress. */
    public static final int CRASHES = 4;

    /** This many lives without any progress are a crash loop, and this many failed threads are no accident. */
    public static final int MIN_RESTARTS_WITHOUT_PROGRESS = 3;

    /** With a cooperative assignor, a member that joins or leaves causes up to this many rebalances. */
    public static final int REBALANCES_PER_CHANGE = 3;

    /** A group that has members for at most this share of the time is a periodic job. */
    public static final double JOB_SHARE = 2.0 / 3;

    /** Below this {@code poll.idle.ratio.avg}, processing limits a consumer. Idle consumers report 0.3 to 0.5, not 1. */
    public static final double BUSY_IDLE_RATIO = 0.2;

    /** A consumer that counts this many times the records that arrive reads them again. */
    public static final int REREAD_FACTOR = 3;

    /** A hot partition gets this many times the average of the others. */
    public static final int HOT_FACTOR = 3;

    /** A smaller number of records may be explained by transaction markers, aborted records and late commits. */
    public static final int FEW_RECORDS = 100;

    /** A commit that advances this many times further than the consumers have counted has skipped records. */
    public static final int SKIP_FACTOR = 3;

    /** A clean stop leaves the records of one poll uncommitted: those of at most this time, if the consumer keeps up. */
    public static final int LAST_POLL_SECONDS = 2;

    // The lifecycle of findings.

    /** A finding resolves or gets milder after this time of observed recovery. It spans more than one push. */
    public static final long RECOVERY_MS = 90 * SECOND_MS;

    /** An event, such as a reset of offsets, stays open for this time. */
    public static final long EVENT_MS = HOUR_MS;

    /** The most committed offsets that are remembered after they have disappeared. */
    public static final int MAX_LOST_OFFSETS = 50_000;

    /** A subject that only pushes show is forgotten this long after the last one. */
    public static final long EXPIRY_MS = DAY_MS;

    /** A resolved finding is listed for this time. */
    public static final long HISTORY_MS = DAY_MS;

    /** The most resolved findings that are listed. */
    public static final int MAX_HISTORY = 1000;

    /** The most findings of one principal that stay open without new evidence. Pushes can invent subjects. */
    public static final int MAX_UNCONFIRMED = 1000;

    // Producers, brokers and configuration.

    /** A problem goes on if it lasts this long: more than the 60 s for which a client's average remembers one event. */
    public static final long LASTING_MS = 100 * SECOND_MS;

    /** A failed record is a warning for this time, and advice afterwards. */
    public static final long FAILURE_MS = 5 * MINUTE_MS;

    /** Records wait if they stay this long in a producer's buffer. A bulk load stays below it. */
    public static final long LONG_QUEUE_MS = 10 * SECOND_MS;

    /** Records wait if a quota delays each request this long. */
    public static final long LONG_THROTTLE_MS = SECOND_MS;

    /** This share of a producer's records counts as all, because its counters are not read at the same moment. */
    public static final double NEARLY_ALL = 0.9;

    /** A producer whose metadata never gets older than this is waiting for a topic or a leader. */
    public static final int FRESH_METADATA_SECONDS = 3;

    /** A producer's buffer is short if {@code send()} waits for more than this share of the time. */
    public static final double BLOCKED_SHARE = 0.1;

    /** This many failed producers with one transactional id are more than restarts explain. */
    public static final int FAILED_RIVALS = 4;

    /** An application keeps creating producers if it does so in this many different minutes. */
    public static final int REPEATED_MINUTES = 3;

    /** A producer that ends within this time was created for a few records. */
    public static final long BRIEF_PRODUCER_MS = 10 * SECOND_MS;

    /** A topic is named as the target of such producers if this many of its producer ids wrote one record. */
    public static final int MIN_SINGLE_USE_IDS = 30;

    /** A producer that started within this time explains one of the producer ids that brokers issue. */
    public static final long DEPLOYMENT_MS = 3 * MINUTE_MS;

    /** A broker's own metric is current for this time, which covers two reports. */
    public static final long BROKER_REPORT_MS = 135 * SECOND_MS;

    /** A slow broker takes at least this many times as long as the others. */
    public static final double SLOW_BROKER_FACTOR = 2;

    /** A partition without a leader is critical after this time, which a restart of its broker may take. */
    public static final long OFFLINE_MS = 3 * MINUTE_MS;

    /** Dead letters are a problem from this share of their source's records. */
    public static final double DEAD_LETTER_SHARE = 0.1;

    /** Fewer dead letters than this within the window say nothing about their share. */
    public static final int MIN_DEAD_LETTERS = 10;

    /** A producer should batch above this rate. */
    public static final int BUSY_RECORDS_PER_SECOND = 100;

    /** A producer batches if its requests have this many records on average. */
    public static final int BATCH_RECORDS = 2;

    /** A producer should compress above this rate. */
    public static final int BUSY_BYTES_PER_SECOND = 1_000_000;

    private Limits() {}
}
