/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The endpoint that Prometheus scrapes. Uses the JDK's HTTP server and the writers of Prometheus' Java client. */
package dev.clienttelemetry.export.prometheus;
