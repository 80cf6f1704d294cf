/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Streams the metrics in Prometheus' text format. Prometheus' own library needs all points in memory, and a few slow
 * scrapers of a large cluster would exhaust the heap.
 */
public final class Scrape {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private Scrape() {}

    /** Writes all metrics that have points. The stream should be buffered. */
    public static void write(MetricPoints metricPoints, OutputStream out) throws IOException {
        StringBuilder buffer = new StringBuilder();
        try {
            for (Metric metric : Metric.ALL) {
                if (metric.points(metricPoints).findAny().isPresent()) {
                    writeLine(out, "# HELP " + metric.scrapedName() + " " + metric.help());
                    writeLine(out, "# TYPE " + metric.scrapedName() + (metric.counter() ? " counter" : " gauge"));
                    metric.points(metricPoints).forEach(point -> writeLine(out, line(buffer, metric, point)));
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String line(StringBuilder buffer, Metric metric, Point point) {
        buffer.setLength(0);
        buffer.append(metric.scrapedName());
        char separator = '{';
        for (Map.Entry<String, Object> label : point.labels().entrySet()) {
            buffer.append(separator).append(Metric.scrapedLabel(label.getKey())).append("=\"");
            buffer.append(escaped(label.getValue().toString())).append('"');
            separator = ',';
        }
        return buffer.append(point.labels().isEmpty() ? " " : "} ")
                .append(point.value())
                .toString();
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private static void writeLine(OutputStream out, String line) {
        try {
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
