/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import java.util.List;
import java.util.Map;

/**
 * Holds the doctor's state that survives a restart. {@link StateFormat} writes and reads it.
 *
 * @param clusterId the id of the cluster, or an empty string if it is unknown
 * @param consumers the state of each consumer, by the id of the finding that would report it
 * @param resolved the resolved findings, the latest first
 */
public record SavedState(
        String clusterId,
        Map<String, SavedConsumer> consumers,
        List<SavedFinding.Open> open,
        List<SavedFinding> resolved) {}
