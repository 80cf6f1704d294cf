/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Map;

/**
 * A topic, as the Admin API describes it. Immutable.
 *
 * @param id the topic id, which changes if the topic is recreated
 * @param partitions all partitions by number, including those without a leader
 * @param configs {@code retention.ms}, {@code retention.bytes}, {@code cleanup.policy} and {@code max.message.bytes},
 *     if the principal may read them
 */
public record Topic(String name, String id, Map<Integer, Partition> partitions, Map<String, String> configs) {}
