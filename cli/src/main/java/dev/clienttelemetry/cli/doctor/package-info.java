/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Turns snapshots of the fleet into findings in three steps: {@code impact} sets the severity, {@code cause} explains
 * the impact, and {@code lifecycle} decides when a finding starts and ends.
 *
 * <p>A missing value is NaN, and every comparison with NaN is false. {@code !(x > 0)} therefore means "zero or
 * unknown".
 */
package dev.clienttelemetry.cli.doctor;
