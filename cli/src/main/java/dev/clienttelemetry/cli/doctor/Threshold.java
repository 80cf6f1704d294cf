/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

/** A number that a rule compares with. Users can change it. Two thresholds are equal only if they are the same. */
public final class Threshold {
    private final String key;
    private final double value;
    private final String unit;
    private final String reason;

    /**
     * Creates a threshold.
     *
     * @param key its name in a file of rules
     * @param value its default
     * @param unit its unit, in a few words
     * @param reason why it has this value, and the source of that
     */
    Threshold(String key, double value, String unit, String reason) {
        this.key = key;
        this.value = value;
        this.unit = unit;
        this.reason = reason;
    }

    /** Returns its name in a file of rules. */
    public String key() {
        return key;
    }

    /** Returns its default. */
    public double value() {
        return value;
    }

    /** Returns its unit, in a few words. */
    public String unit() {
        return unit;
    }

    /** Returns why it has this value. */
    public String reason() {
        return reason;
    }
}
