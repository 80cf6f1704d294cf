/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Defines the format of the state file: one record for each JSON object, with every JSON name spelled out. Uses only
 * {@code finding}.
 *
 * <p>A JSON name never changes, and it never gets another meaning. A new property needs no new version: earlier
 * releases ignore it, and it is 0, false or null when it is read from an earlier file, so that value must mean "nothing
 * is known". A constructor throws if a value is unusable, which drops that one consumer or finding.
 *
 * <p>The name of a time in milliseconds ends in {@code Ms}, or in {@code UntilMs} if it may lie in the future. {@code
 * FutureTimes} relies on this.
 */
package dev.clienttelemetry.cli.doctor.state;
