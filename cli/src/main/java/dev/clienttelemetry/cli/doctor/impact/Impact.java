/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

/** The state of a reader in a partition. The natural order is worst first. */
public enum Impact {
    /** Records wait, and the reader has made no progress for much longer than is usual for it. */
    STALLED,
    /** Retention deletes records before the reader gets them. */
    LOSING_DATA,
    /** The reader makes progress, but its lag grows, nears the retention, or exceeds the operator's objective. */
    BEHIND,
    /** The consumer is catching up after a finding, but its time lag is not back to normal yet. */
    RECOVERING,
    /** The offsets are not current, or records wait for a reader from which no progress is expected yet. */
    UNKNOWN,
    OK
}
