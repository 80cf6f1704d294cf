/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import org.jspecify.annotations.Nullable;

/** The state that application metrics keep for each client instance. */
final class Membership {
    /** The heap size of this object and of the cell, which it still refers to after the series is evicted. */
    static final int BYTES = 40;

    /** The series of {@code kafka.application.instances} in which the instance is counted until it ends or is overdue. */
    volatile ApplicationSeries.@Nullable Cell cell;
}
