/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The settings of the Kafka clients that the plugin creates. Uses only {@code core}. */
package dev.clienttelemetry.connection;
