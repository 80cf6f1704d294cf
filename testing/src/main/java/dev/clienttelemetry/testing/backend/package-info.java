/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Runs third-party metrics backends as processes. */
package dev.clienttelemetry.testing.backend;
