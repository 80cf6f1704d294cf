/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Turns a snapshot of the fleet into findings: it starts from the harm, then searches for the cause. Uses only
 * {@code fleet} and {@code source}.
 *
 * <p>A missing value is NaN, and every comparison with NaN is false. {@code !(x > 0)} therefore means "zero or unknown".
 */
package dev.clienttelemetry.cli.doctor;
