/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import java.util.List;
import java.util.Map;

/**
 * Holds the part of the doctor that outlives the process. {@link StateFormat} writes and reads it.
 *
 * @param clusterId empty if unknown
 * @param consumers by the id that a finding about the consumer has
 * @param resolved the latest first
 */
public record SavedState(
        String clusterId,
        Map<String, SavedConsumer> consumers,
        List<SavedFinding.Open> open,
        List<SavedFinding> resolved) {}
