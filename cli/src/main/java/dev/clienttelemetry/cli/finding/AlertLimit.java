/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import java.time.Duration;

/**
 * The value of a signal above which a consumer pages. Immutable.
 *
 * @param origin where the limit comes from, in words that can follow "The limit is 10 min,"
 */
public record AlertLimit(long ms, String origin) {
    /** Returns the limit that {@code max-lag} sets for both signals. */
    public static AlertLimit of(Duration maxLag) {
        return new AlertLimit(maxLag.toMillis(), "the max-lag in the rules file");
    }

    /** Returns the given limit if it is higher than this one, and otherwise this one. */
    public AlertLimit atLeast(long otherMs, String otherOrigin) {
        return otherMs > ms ? new AlertLimit(otherMs, otherOrigin) : this;
    }

    /** Returns a sentence for a finding or a chart. */
    public String describe() {
        return describe("limit");
    }

    /** Returns the same sentence with another name for the limit. */
    public String describe(String name) {
        return "The " + name + " is " + HumanFormat.exactDuration(ms) + ", " + origin + ".";
    }
}
