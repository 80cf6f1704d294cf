/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates an expression into the names that a backend gives to metrics and labels.
 *
 * <p>An expression is PromQL in which a metric is an {@code @} with its OpenTelemetry name, without the prefix
 * {@code org.apache.kafka.} of clients' metrics, followed by its selector if there is one:
 * {@code @producer.record.send.total{client_id="x"}}. {@code #bucket}, {@code #sum} and {@code #count} after the name are
 * the series of a histogram. {@code @application.} selects an application metric. Labels have their OpenTelemetry names.
 */
enum Naming {
    /**
     * Prometheus' default translation, which VictoriaMetrics enables with {@code -opentelemetry.usePrometheusNaming}.
     */
    PROMETHEUS("prometheus") {
        @Override
        String metric(String name, String series, String selector) {
            String unit = UNITS.getOrDefault(name, "");
            String total = COUNTERS.contains(name) ? "_total" : "";
            String braces = selector.isEmpty() ? "" : "{" + selectedLabels(selector) + "}";
            return name.replace('.', '_') + unit + total + series + braces;
        }

        @Override
        String selectedLabels(String selector) {
            return groupedLabels(selector);
        }

        @Override
        String groupedLabels(String expression) {
            // Labels that differ only in dots and underscores become one label.
            return replace(expression, label -> label.replace('.', '_')).replaceAll("\\b(\\w+), \\1\\b", "$1");
        }
    },
    /** Names with dots and without suffixes, as VictoriaMetrics keeps them; MetricsQL escapes dots in lists of labels. */
    VICTORIAMETRICS("victoriametrics") {
        /**
         * MetricsQL's {@code rate} divides by the time between the first and the last sample. A client that moves to another
         * broker would therefore count in full on both brokers. A broker that stops exports the zero of a new counter and its
         * value within milliseconds, which would appear as a spike.
         */
        @Override
        String translate(String expression) {
            return super.translate(CLIENT_RATE.matcher(expression).replaceAll("increase($1) / \\$__rate_interval"));
        }

        @Override
        String groupedLabels(String expression) {
            return replace(expression, label -> label.replace(".", "\\."));
        }
    };

    static final Pattern METRIC = Pattern.compile("@([a-z0-9_.]+)(?:#([a-z]+))?(?:\\{([^}]*)})?");
    private static final Pattern DOTTED_LABEL = Pattern.compile(
            "(?<![\\w.])(error\\.type|client_telemetry\\.(?:reason|exporter|request)|node\\.id|kafka\\.(?:cluster|node)\\.id)(?![\\w.])");

    /** Matches the rates of {@link Promql#rate}. Each is an argument or an operand of {@code or}, so a quotient can replace it. */
    private static final Pattern CLIENT_RATE =
            Pattern.compile("\\brate[(](@(?:application|producer|consumer|stream)[^(\\[]*\\[[$]__rate_interval])[)]");

    private static final Pattern TEMPLATE_LABEL = Pattern.compile("\\$labels[.]([a-z_.]+)");

    /** Suffixes for the units of the plugin and the console; clients send no units. */
    private static final Map<String, String> UNITS = Map.ofEntries(
            Map.entry("kafka.consumer_group.lag", "_ratio"),
            Map.entry("kafka.partition.current_offset", "_ratio"),
            Map.entry("client_telemetry.backend.reachable", "_ratio"),
            Map.entry("client_telemetry.broker.throttle.time", "_milliseconds"),
            Map.entry("client_telemetry.buffer.limit", "_bytes"),
            Map.entry("client_telemetry.buffer.usage", "_bytes"),
            Map.entry("client_telemetry.oldest_push.age", "_seconds"),
            Map.entry("client_telemetry.plugin.export.duration", "_seconds"),
            Map.entry("client_telemetry.push.size", "_bytes"),
            Map.entry("client_telemetry.request.duration", "_seconds"),
            Map.entry("client_telemetry.state.limit", "_bytes"),
            Map.entry("client_telemetry.state.usage", "_bytes"),
            Map.entry("client_telemetry.subscription.last_error.time", "_seconds"),
            Map.entry("client_telemetry.subscription.last_success.time", "_seconds"));

    /** Counters whose name does not end in {@code total}. */
    private static final Set<String> COUNTERS = Set.of(
            "client_metrics.traffic.bytes",
            "client_telemetry.broker.produce.errors",
            "client_telemetry.broker.push.errors",
            "client_telemetry.broker.requests",
            "client_telemetry.data_point.dropped",
            "client_telemetry.plugin.errors",
            "client_telemetry.plugin.exports",
            "client_telemetry.push.delivered",
            "client_telemetry.push.dropped",
            "client_telemetry.push.received",
            "client_telemetry.push.size",
            "client_telemetry.snapshot.dropped",
            "client_telemetry.state.dropped",
            "otel.sdk.exporter.metric_data_point.exported");

    private final String directory;

    Naming(String directory) {
        this.directory = directory;
    }

    /** Returns the name of the directory that has the files of this naming. */
    String directory() {
        return directory;
    }

    /** Returns an expression with the names of the backend. */
    String translate(String expression) {
        StringBuilder translated = new StringBuilder();
        Matcher metric = METRIC.matcher(expression);
        int end = 0;
        while (metric.find()) {
            translated.append(groupedLabels(expression.substring(end, metric.start())));
            String series = metric.group(2) == null ? "" : "_" + metric.group(2);
            String selector = metric.group(3) == null ? "" : metric.group(3);
            translated.append(metric(fullName(metric.group(1)), series, selector));
            end = metric.end();
        }
        return translated.append(groupedLabels(expression.substring(end))).toString();
    }

    /** Returns the value of {@code __name__} for a metric without a selector. */
    String nameOf(String metric) {
        return translate(metric).replaceAll("[{\"}]", "");
    }

    private static String fullName(String name) {
        return name.replaceFirst("^(application[.])?(?=producer|consumer|stream)", "$1org.apache.kafka.")
                .replaceFirst("^application[.]", "kafka.application.");
    }

    /** Returns a text with Prometheus' templates, in which {@code $labels.x} is a label. */
    String labelTemplates(String text) {
        return TEMPLATE_LABEL.matcher(text).replaceAll(match -> {
            String label = match.group(1);
            String template = this == PROMETHEUS || !label.contains(".")
                    ? "$labels." + label.replace('.', '_')
                    : "index $labels \"" + label + "\"";
            return Matcher.quoteReplacement(template);
        });
    }

    /** Returns the text of a legend, which names labels in double braces. */
    String legend(String text) {
        return this == PROMETHEUS ? groupedLabels(text) : text;
    }

    String metric(String name, String series, String selector) {
        return "{\"" + name + series + "\"" + (selector.isEmpty() ? "" : "," + selectedLabels(selector)) + "}";
    }

    String selectedLabels(String selector) {
        return replace(selector, label -> '"' + label + '"');
    }

    abstract String groupedLabels(String expression);

    private static String replace(String text, UnaryOperator<String> replacement) {
        return DOTTED_LABEL
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(replacement.apply(match.group(1))));
    }
}
