/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

/**
 * Remembers what the conversion of a push needs to know about the earlier pushes of its client instance. It is used
 * only by the instance's worker, and by the thread that ends the instance after all its pushes have been converted.
 */
public final class PreviousPush {
    private long hash;
    private long earliestTime;
    private long latestTime;
    private long exportedEpochMillis;
    private boolean startsInFuture;

    PreviousPush() {}

    /** Returns whether the previous push had this hash of its names, times and values. */
    public boolean hasHash(long other) {
        return hash == other;
    }

    /** Returns whether a time of the client's clock lies between the first and the last point of the previous push. */
    public boolean covers(long clientTime) {
        return Long.compareUnsigned(clientTime, earliestTime) >= 0 && Long.compareUnsigned(clientTime, latestTime) <= 0;
    }

    /** Records a push. The times are those of its first and last points, in nanoseconds of the client's clock. */
    public void set(long newHash, long newEarliestTime, long newLatestTime) {
        hash = newHash;
        earliestTime = newEarliestTime;
        latestTime = newLatestTime;
    }

    /** Returns the timestamp of the last exported push in milliseconds since the epoch, or 0 if there is none. */
    public long exportedEpochMillis() {
        return exportedEpochMillis;
    }

    /** Sets {@link #exportedEpochMillis}. */
    public void setExportedEpochMillis(long epochMillis) {
        exportedEpochMillis = epochMillis;
    }

    /** Returns whether the client has pushed a cumulative value whose start time was ahead of the host's clock. */
    public boolean startsInFuture() {
        return startsInFuture;
    }

    /** Makes {@link #startsInFuture} true for the rest of the instance's life. */
    public void markStartsInFuture() {
        startsInFuture = true;
    }
}
