/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Defines the format of the state file, with one record for each JSON object and an explicit JSON name for every
 * property. This package uses only {@code finding}.
 *
 * <p>A JSON name never changes, and never gets another meaning. A new property does not need a new version. Earlier
 * releases ignore it, and it is 0, false or null when it is read from an earlier file, so that value must mean
 * "unknown". A constructor throws if a value is unusable, which drops only that consumer or finding.
 *
 * <p>The name of a timestamp in milliseconds ends in {@code Ms}. {@code FutureTimes} relies on this convention.
 */
package dev.clienttelemetry.cli.doctor.state;
