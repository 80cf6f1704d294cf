/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides from offsets whether each consumer is healthy, falling behind, stalled or losing data, and learns the
 * baselines for that decision. This package does not look for causes or know about particular frameworks. It uses
 * {@code evidence} for its input and {@code state} to save what it has learned.
 */
package dev.clienttelemetry.cli.doctor.impact;
