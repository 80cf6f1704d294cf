/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Combines {@code admin} and {@code topic} into the source for a running cluster, and owns their threads.
 */
package dev.clienttelemetry.cli.source.live;
