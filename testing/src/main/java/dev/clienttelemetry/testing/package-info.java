/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Provides what tests, benchmarks and quickstarts share: real brokers and proxies as processes, and an OTLP receiver.
 * It uses none of the plugin's classes, and only handles the jar as a file.
 */
package dev.clienttelemetry.testing;
