/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Reads and checks the PEM files of the console's HTTPS server and of its OTLP exporters. Uses only {@code core}. */
package dev.clienttelemetry.cli.tls;
