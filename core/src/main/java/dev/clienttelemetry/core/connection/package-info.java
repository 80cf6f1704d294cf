/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Reads and reloads settings and credentials, and explains why a cluster or an endpoint cannot be reached. Uses only
 * {@code message}.
 */
package dev.clienttelemetry.core.connection;
