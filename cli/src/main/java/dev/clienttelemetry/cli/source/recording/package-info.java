/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Writes observations to a file and plays them back. This package uses only {@code source}, and never contacts a cluster.
 */
package dev.clienttelemetry.cli.source.recording;
