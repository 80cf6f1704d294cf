/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** JUnit extensions and fixtures for the tests of all modules. */
package dev.clienttelemetry.testing.junit;
