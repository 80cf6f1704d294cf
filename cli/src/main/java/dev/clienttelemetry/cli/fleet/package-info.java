/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains the immutable model of a cluster and its clients: applications, instances, groups and topics, which a
 * {@link dev.clienttelemetry.cli.fleet.Snapshot} holds together. The package {@code history} builds the model, and the
 * doctor and the views read it. This package may use only {@code source}.
 *
 * <p>Times are in milliseconds since the epoch. An unknown number is NaN, and an unknown string is empty.
 */
package dev.clienttelemetry.cli.fleet;
