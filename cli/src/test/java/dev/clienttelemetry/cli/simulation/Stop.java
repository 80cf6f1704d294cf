/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

/** The ways in which a consumer stops permanently. */
enum Stop {
    /** All consumers stop polling. */
    HANG,
    /** All consumers close, and none is restarted. */
    LEAVE,
    /** The first partition is paused and never resumed. */
    ONE_PARTITION
}
