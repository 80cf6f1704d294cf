/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Builds the model of {@code fleet} from pushes and from samples of the Admin API. One thread updates the mutable
 * histories in a {@link dev.clienttelemetry.cli.history.FleetHistory} and publishes immutable snapshots. Only the commands may
 * use this package.
 */
package dev.clienttelemetry.cli.history;
