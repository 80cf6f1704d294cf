/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The dashboards and rules of the examples, on what clients and brokers in trouble push. */
package dev.clienttelemetry.dashboards.it;
