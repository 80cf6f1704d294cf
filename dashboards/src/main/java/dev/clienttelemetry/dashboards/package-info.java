/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The definition of the Grafana dashboards and of the Prometheus rules, from which the files in {@code examples/grafana}
 * and {@code examples/prometheus} are generated. Uses no other package of this project.
 */
package dev.clienttelemetry.dashboards;
