/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Helps to read connection settings, and explains why a cluster or an endpoint cannot be reached. Uses only {@code message}. */
package dev.clienttelemetry.core.connection;
