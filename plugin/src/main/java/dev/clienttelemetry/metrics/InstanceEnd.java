/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a client instance is no longer tracked. */
public enum InstanceEnd {
    /** The instance sent its terminating push. */
    TERMINATED,
    /**
     * The instance did not push for three push intervals (at least a minute), or missed a push while memory was scarce.
     */
    EXPIRED,
    /** The instance was evicted because its principal exceeded its fair share of the state budget. */
    EVICTED,
    /** The state budget had no room for the instance. This is counted for each of its pushes. */
    STATE_FULL,
    /** A live instance of another principal has the same id. This is counted for each push. */
    ID_IN_USE
}
