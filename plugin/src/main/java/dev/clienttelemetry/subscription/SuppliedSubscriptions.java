/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.StateLog;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the synchronizer's source, reports its failures, and keeps its last valid subscriptions. Only
 * {@link #reportHangingRead} may be called from another thread.
 */
final class SuppliedSubscriptions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionSynchronizer.class);

    private final SubscriptionSource source;
    private final String path;
    private final boolean prune;
    private final SynchronizerMetrics metrics;
    private final ReadWatchdog watchdog;
    private final StateLog sourceLog;

    private volatile @Nullable SubscriptionSet lastValid;
    private volatile boolean sourceValid;

    /** What a read has found, compared with the state before it. */
    enum Outcome {
        /** The source supplies other subscriptions than before. */
        CHANGED,
        /** The source has failed or hung, and now supplies the last valid subscriptions again. */
        RECOVERED,
        /** The source supplies the same subscriptions as before, or no valid ones. */
        UNCHANGED
    }

    SuppliedSubscriptions(
            SubscriptionSource source,
            String path,
            boolean prune,
            SynchronizerMetrics metrics,
            LongSupplier nanoClock) {
        this.source = source;
        this.path = path;
        this.prune = prune;
        this.metrics = metrics;
        this.watchdog = new ReadWatchdog(path, nanoClock);
        this.sourceLog = new StateLog(LOG, nanoClock);
    }

    /** Reads the source, which can block without limit. */
    Outcome refresh() {
        sourceLog.tick();
        try {
            return watchdog.watch(source::read).map(this::accept).orElse(Outcome.UNCHANGED);
        } catch (InvalidSourceException e) {
            failed(e.getMessage());
            return Outcome.UNCHANGED;
        }
    }

    /** Treats a read that hangs as a failure of the source, without waiting for it. */
    void reportHangingRead() {
        watchdog.check(this::failed);
        // The blocked thread cannot log a warning that the rate limit has deferred.
        sourceLog.tick();
    }

    private void failed(@Nullable String reason) {
        sourceValid = false;
        metrics.recordError();
        sourceLog.failed(SynchronizerMessages.sourceFailed(lastValid != null, reason));
    }

    private Outcome accept(SubscriptionSet current) {
        boolean wasValid = sourceValid;
        int count = current.subscriptions().size();
        sourceValid = true;
        sourceLog.recovered("Subscriptions can be read from " + path + " again");
        metrics.setSupplied(count);
        if (current.equals(lastValid)) {
            return wasValid ? Outcome.UNCHANGED : Outcome.RECOVERED;
        }
        lastValid = current;
        if (prune && count == 0) {
            LOG.warn("{} supplies no subscriptions, so all subscriptions of the cluster are deleted", path);
        } else {
            String names = String.join(", ", current.byName().keySet());
            LOG.info("{} supplies {} subscriptions: [{}]", path, count, Quoted.text(names));
        }
        return Outcome.CHANGED;
    }

    /** Returns the last valid subscriptions, or null if the source has never been valid. */
    @Nullable
    SubscriptionSet lastValid() {
        return lastValid;
    }

    /** Returns whether the source still supplies the {@linkplain #lastValid last valid} subscriptions. */
    boolean isSourceValid() {
        return sourceValid;
    }

    /** Returns how many milliseconds to wait before the next {@link #refresh}. */
    long nextReadMs() {
        return source.nextReadMs();
    }

    @Override
    public void close() {
        source.close();
    }
}
