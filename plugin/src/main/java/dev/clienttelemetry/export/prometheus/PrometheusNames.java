/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Translates names as Prometheus' OTLP receiver does by default (UnderscoreEscapingWithSuffixes), so that the same query
 * works for scraped and for pushed metrics.
 */
final class PrometheusNames {
    /** The units of the plugin's own metrics. Application metrics have none. */
    private static final Map<String, String> UNITS = Map.of("s", "_seconds", "ms", "_milliseconds", "By", "_bytes");

    private static final Pattern SEPARATORS = Pattern.compile("[^A-Za-z0-9]+");
    private static final String TOTAL = "_total";

    private PrometheusNames() {}

    /**
     * Returns the name of a family. Prometheus' writers add {@code _total} to that of a counter.
     *
     * @param name ASCII letters, digits and underscores, separated by dots
     */
    static String metric(String name, String unit, boolean counter, boolean gauge) {
        String base = name.replace('.', '_');
        if (counter && base.endsWith(TOTAL)) {
            base = base.substring(0, base.length() - TOTAL.length());
        }
        String suffix = gauge && unit.equals("1") ? "_ratio" : UNITS.getOrDefault(unit, "");
        return base.endsWith(suffix) ? base : base + suffix;
    }

    static String label(String key) {
        String name = SEPARATORS.matcher(key).replaceAll("_");
        return Character.isDigit(name.charAt(0)) ? "key_" + name : name;
    }
}
