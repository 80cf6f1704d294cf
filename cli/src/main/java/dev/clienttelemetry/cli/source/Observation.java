/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

/** A telemetry record, a status or a sample that a source reports. Immutable. */
public sealed interface Observation permits TopicRecord, TopicStatus, ClusterSample {
    /** Returns the time of the observation, in milliseconds since the epoch. */
    long timeMs();
}
