/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.core.client.Client;
import org.apache.kafka.common.Uuid;

/**
 * A valid push.
 *
 * @param clientInstanceId the client instance that sent it
 * @param client its client
 * @param terminating whether it is the instance's last push
 * @param metrics OTLP {@code MetricsData}, decompressed
 */
public record PushedMetrics(Uuid clientInstanceId, Client client, boolean terminating, byte[] metrics) {}
