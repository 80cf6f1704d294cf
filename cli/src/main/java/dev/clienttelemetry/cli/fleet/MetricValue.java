/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.SortedMap;

/**
 * The latest value of one series of an instance.
 *
 * @param value a gauge or sum as the topic has it, or the count of a histogram
 * @param rate the increase of a counter per second
 */
public record MetricValue(String name, SortedMap<String, String> attributes, double value, double rate) {}
