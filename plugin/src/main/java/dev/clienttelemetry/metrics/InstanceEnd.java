/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a client instance is no longer remembered. */
public enum InstanceEnd {
    /** It sent its terminating push. */
    TERMINATED,
    /** It did not push for three push intervals and at least a minute; or it missed a push while memory was scarce. */
    EXPIRED,
    /** Its principal was above its equal share of the state budget and gave way to another. */
    EVICTED,
    /** The state budget refused it. Counted for each of its pushes. */
    STATE_FULL,
    /** A live instance of another principal has the same id. Counted for each of its pushes. */
    ID_IN_USE
}
