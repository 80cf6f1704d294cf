/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Replays and follows the telemetry topic. This package uses {@code connection}, and looks up offsets with {@code admin}.
 */
package dev.clienttelemetry.cli.source.topic;
