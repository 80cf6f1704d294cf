/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

/**
 * A push that is ready to be sent, encoded as the {@code resource_metrics} fields of an ExportMetricsServiceRequest.
 * Concatenating the bytes of several pushes gives a valid request. The bytes must not be changed.
 *
 * @param bytes the fields; empty if no point of the push is left
 * @param points the number of data points in the bytes
 */
public record ConvertedPush(byte[] bytes, int points) {}
