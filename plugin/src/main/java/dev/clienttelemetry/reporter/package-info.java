/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Contains the two reporters that Kafka instantiates, and handles the differences between Kafka versions. It may use
 * every other package, and no other package may use it.
 */
package dev.clienttelemetry.reporter;
