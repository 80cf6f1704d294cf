/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The main class of {@code client-metrics}. The command line uses {@code core}, never the plugin. */
package dev.clienttelemetry.cli;
