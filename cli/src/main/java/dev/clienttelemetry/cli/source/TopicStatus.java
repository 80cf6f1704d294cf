/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import org.jspecify.annotations.Nullable;

/**
 * Reports how far the telemetry topic has been read.
 *
 * @param timeMs the time by this machine's clock
 * @param remaining the number of records that are still to be read
 * @param invalid the number of records since the previous status with an invalid key, header or timestamp
 * @param failure why the topic cannot be read
 */
public record TopicStatus(
        long timeMs, long remaining, long invalid, @Nullable Gap failure) implements Observation {}
