/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Formats rows and findings for a terminal, and escapes all text from clients. It has no logic about the fleet. */
package dev.clienttelemetry.cli.terminal;
