/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.label.Label;
import java.util.List;
import java.util.Set;

/**
 * What the configuration says of application metrics, every value checked.
 *
 * @param labels the labels whose values make an application; empty if there are no application metrics
 * @param serviceName a label's key, or {@code =} and a literal: what becomes {@code service.name}
 * @param attributes the attributes of resources and points that application series keep
 * @param histograms names, or prefixes of names, of gauges that become histograms
 * @param excluded prefixes of names that are left out
 * @param max the most applications at once
 * @param seriesMax the most series of one application
 * @param intervalMs how often application metrics are sent, in milliseconds
 */
public record ApplicationSettings(
        Set<Label> labels,
        String serviceName,
        List<String> attributes,
        List<String> histograms,
        List<String> excluded,
        int max,
        int seriesMax,
        long intervalMs) {
    /** Returns whether there are application metrics. */
    public boolean isEnabled() {
        return !labels.isEmpty();
    }
}
