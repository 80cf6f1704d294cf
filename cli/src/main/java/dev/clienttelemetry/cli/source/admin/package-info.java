/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Samples groups, offsets and transactions with read-only requests of the Admin API. This package uses {@code connection}
 * and the observations in {@code source}.
 */
package dev.clienttelemetry.cli.source.admin;
