/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import java.util.List;

/**
 * One thing that can be wrong with clients. A rule whose metrics are absent has no evidence; it never says that a client is
 * healthy. Stateless.
 */
public abstract class Rule {
    private final String name;
    private final String title;
    private final String remedy;
    private final List<String> metrics;
    private final List<Threshold> thresholds;

    /**
     * Creates a rule.
     *
     * @param name its name in options, in files and in JSON
     * @param title what is wrong, in one sentence
     * @param remedy which setting to change, in a few sentences
     * @param metrics the metrics that it reads
     * @param thresholds its thresholds
     */
    Rule(String name, String title, String remedy, List<String> metrics, List<Threshold> thresholds) {
        this.name = name;
        this.title = title;
        this.remedy = remedy;
        this.metrics = metrics;
        this.thresholds = thresholds;
    }

    /** Examines all clients, and adds what it says of each. */
    abstract void examine(Observations observations, Examination examination);

    /** Returns the name in options, in files and in JSON. */
    public final String name() {
        return name;
    }

    /** Returns what is wrong, in one sentence. */
    public final String title() {
        return title;
    }

    /** Returns which setting to change, in a few sentences. */
    public final String remedy() {
        return remedy;
    }

    /** Returns the names of the metrics that it reads. */
    public final List<String> metrics() {
        return metrics;
    }

    /** Returns its thresholds. */
    public final List<Threshold> thresholds() {
        return thresholds;
    }
}
