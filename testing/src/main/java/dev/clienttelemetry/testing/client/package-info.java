/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Provides scriptable clients for tests and load generation: a KIP-714 connection, and recorded pushes of real clients.
 * Uses no other package.
 */
package dev.clienttelemetry.testing.client;
