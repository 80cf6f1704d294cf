/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Joins pushes and samples of the Admin API into one model of applications, instances, groups and topics. One thread
 * writes a {@link dev.clienttelemetry.cli.fleet.Fleet} and publishes immutable snapshots. Uses only {@code source}.
 *
 * <p>Times are in milliseconds since the epoch. An unknown number is NaN, and an unknown text is empty.
 */
package dev.clienttelemetry.cli.fleet;
