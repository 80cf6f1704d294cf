/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.StateLog;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the synchronizer's source, reports its failures, and keeps its last valid subscriptions. Not thread-safe. */
final class SuppliedSubscriptions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionSynchronizer.class);

    private final SubscriptionSource source;
    private final String path;
    private final boolean prune;
    private final SynchronizerMetrics metrics;
    private final StateLog sourceLog = new StateLog(LOG, System::nanoTime);

    private @Nullable SubscriptionSet lastValid;
    private boolean sourceValid;

    SuppliedSubscriptions(SubscriptionSource source, String path, boolean prune, SynchronizerMetrics metrics) {
        this.source = source;
        this.path = path;
        this.prune = prune;
        this.metrics = metrics;
    }

    /** Reads the source, and returns whether its subscriptions have changed. */
    boolean refresh() {
        sourceLog.tick();
        try {
            Optional<SubscriptionSet> read = source.read();
            return read.isPresent() && accept(read.get());
        } catch (InvalidSourceException e) {
            sourceValid = false;
            metrics.recordError();
            sourceLog.failed(SynchronizerMessages.sourceFailed(lastValid != null, e.getMessage()));
            return false;
        }
    }

    /** Records a valid read, and returns whether it differs from the previous one. */
    private boolean accept(SubscriptionSet current) {
        int count = current.subscriptions().size();
        sourceValid = true;
        sourceLog.recovered("Subscriptions can be read from " + path + " again");
        metrics.setSupplied(count);
        if (current.equals(lastValid)) {
            return false;
        }
        lastValid = current;
        if (prune && count == 0) {
            LOG.warn("{} supplies no subscriptions, so all subscriptions of the cluster are deleted", path);
        } else {
            String names = String.join(", ", current.byName().keySet());
            LOG.info("{} supplies {} subscriptions: [{}]", path, count, Quoted.text(names));
        }
        return true;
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
