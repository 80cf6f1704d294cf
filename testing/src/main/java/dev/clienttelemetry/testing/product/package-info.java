/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Runs the packaged plugin and command line as a user does. Uses none of their classes. */
package dev.clienttelemetry.testing.product;
