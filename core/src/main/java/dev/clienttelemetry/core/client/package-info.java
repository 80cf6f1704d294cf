/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The identity of a client as the host knows it, and the known defects of its software. Uses only {@code message} and
 * {@code name}.
 */
package dev.clienttelemetry.core.client;
