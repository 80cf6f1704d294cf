/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The identity of a client, as the host knows it. Uses only {@code message}. */
package dev.clienttelemetry.core.client;
