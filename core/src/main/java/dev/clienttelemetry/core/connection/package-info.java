/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Explains why a Kafka client cannot reach a cluster. Uses only {@code message}. */
package dev.clienttelemetry.core.connection;
