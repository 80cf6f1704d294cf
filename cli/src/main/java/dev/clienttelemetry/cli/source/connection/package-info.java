/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Creates the Kafka clients of a source, watches their credentials, and measures the clock skew to the cluster. This
 * package uses only {@code source}.
 */
package dev.clienttelemetry.cli.source.connection;
