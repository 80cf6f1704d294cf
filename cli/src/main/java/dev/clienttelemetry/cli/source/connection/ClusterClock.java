/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import dev.clienttelemetry.cli.source.CoverageGap;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Measures how far this machine's clock is ahead of the cluster's. Sources add this skew to the cluster's timestamps,
 * so that all observations use one clock. If the principal may describe the cluster, the skew is measured against the
 * controller. Otherwise it is estimated from new records in the telemetry topic, which takes a while. Thread-safe.
 */
public final class ClusterClock {
    /** Smaller differences are ignored, because the measurement is not more precise. */
    private static final long TOLERANCE_MS = 10_000;

    private static final int QUERY_TIMEOUT_MS = 3_000;
    private static final long QUERY_PERIOD_MS = 300_000;
    /** Long enough to contain a fresh record, even while a broker is writing a backlog of old ones. */
    private static final long WATCH_PERIOD_MS = 30_000;

    private final Clock clock;
    private volatile long aheadMs;
    private long askedMs;
    private boolean answered;
    private long watchedSinceMs;
    private long minDelayMs = Long.MAX_VALUE;
    private long maxDelayMs = Long.MIN_VALUE;

    public ClusterClock(Clock clock) {
        this.clock = clock;
    }

    /** Returns the time by this machine's clock. */
    public long millis() {
        return clock.millis();
    }

    public long aheadMs() {
        return aheadMs;
    }

    /** Discards the measurements in progress, because this machine's clock has stepped. */
    public synchronized void measureAgain() {
        askedMs = 0;
        minDelayMs = Long.MAX_VALUE;
        maxDelayMs = Long.MIN_VALUE;
    }

    /**
     * Queries the controller's time if a measurement is due. The quorum leader reports its current time as its last
     * fetch timestamp.
     */
    public synchronized void ask(Admin admin) {
        if (Math.abs(millis() - askedMs) < QUERY_PERIOD_MS) {
            return;
        }
        // Checking first keeps a denial out of the brokers' audit log.
        Set<AclOperation> allowed = authorizedOperations(admin);
        askedMs = millis();
        answered = false;
        if (allowed == null || !allowed.contains(AclOperation.DESCRIBE)) {
            return;
        }
        try {
            QuorumInfo quorum = Connection.get(
                    admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(QUERY_TIMEOUT_MS))
                            .quorumInfo());
            for (QuorumInfo.ReplicaState voter : quorum.voters()) {
                if (voter.replicaId() == quorum.leaderId()
                        && voter.lastFetchTimestamp().isPresent()) {
                    long clusterMs = voter.lastFetchTimestamp().getAsLong();
                    adjust(askedMs - clusterMs, millis() - clusterMs);
                    answered = true;
                }
            }
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            // For example, a cluster with ZooKeeper has no quorum.
        }
    }

    /**
     * Returns null if the cluster does not report authorized operations. Such a cluster is too old to have a quorum, or
     * is not Apache Kafka.
     */
    private static @Nullable Set<AclOperation> authorizedOperations(Admin admin) {
        try {
            return Connection.get(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                    .authorizedOperations());
        } catch (UnsupportedVersionException e) {
            return null;
        }
    }

    /**
     * Updates the estimate from a new record in the telemetry topic.
     *
     * @param absentMs a time at which the topic did not have the record yet
     */
    public synchronized void saw(long recordMs, long absentMs) {
        long nowMs = millis();
        if (answered || nowMs - absentMs > TOLERANCE_MS) {
            return;
        }
        if (minDelayMs == Long.MAX_VALUE) {
            watchedSinceMs = nowMs;
        }
        minDelayMs = Math.min(minDelayMs, nowMs - recordMs);
        maxDelayMs = Math.max(maxDelayMs, nowMs - recordMs);
        if (nowMs - watchedSinceMs >= WATCH_PERIOD_MS) {
            adjust(minDelayMs, maxDelayMs);
            minDelayMs = Long.MAX_VALUE;
            maxDelayMs = Long.MIN_VALUE;
        }
    }

    /** Changes the skew only if the whole measured range contradicts the current value. */
    private void adjust(long minMs, long maxMs) {
        if (minMs > aheadMs + TOLERANCE_MS || maxMs < aheadMs - TOLERANCE_MS) {
            long measuredMs = minMs > aheadMs ? minMs : maxMs;
            aheadMs = Math.abs(measuredMs) <= TOLERANCE_MS ? 0 : measuredMs;
        }
    }

    public Optional<CoverageGap> note() {
        long differenceMs = aheadMs;
        return differenceMs == 0
                ? Optional.empty()
                : Optional.of(new CoverageGap(
                        CoverageGap.Kind.CLOCK,
                        "The clock of this machine is " + Math.round(Math.abs(differenceMs) / 1000.0) + " s "
                                + (differenceMs > 0 ? "ahead of" : "behind")
                                + " the cluster's. All times are converted to this machine's clock."));
    }
}
