/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import org.jspecify.annotations.Nullable;

/** The state that application metrics keep of a client instance. */
final class Membership {
    /** This object, and the cell that it still refers to after an eviction. */
    static final int BYTES = 40;

    /** The series of {@code kafka.application.instances} in which the instance counts while it lives. */
    volatile ApplicationSeries.@Nullable Cell cell;
}
