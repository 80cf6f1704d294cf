/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.SortedMap;

/**
 * The latest value of one series of an instance.
 *
 * @param value the value of a gauge or sum in the telemetry topic, or the count of a histogram
 * @param rate the increase of a counter per second
 */
public record MetricValue(String name, SortedMap<String, String> attributes, double value, double rate) {}
