/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

/**
 * The capacity of a batch. A single item may exceed it.
 *
 * @param items the maximum number of items, at least 1
 * @param bytes the maximum size of the request body
 * @param memoryBytes the maximum sum of {@link ExportItem#cost}
 */
public record BatchLimit(int items, long bytes, long memoryBytes) {}
