/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides from offsets whether each reader of a partition is ok, behind, stalled or losing data, and learns its usual
 * pauses. It knows no framework and no cause. Uses {@code evidence}.
 */
package dev.clienttelemetry.cli.doctor.impact;
