/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Encodes synthetic pushes for a warm-up, in the forms that Java clients and librdkafka use. */
public final class SyntheticPush {
    private static final int METRICS = 50;
    private static final long FIRST_EPOCH_NANOS = TimeUnit.DAYS.toNanos(20_000);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final byte[] DELTA_AND_MONOTONIC = {Tag.TEMPORALITY, 1, Tag.MONOTONIC, 1};
    private static final byte[] NOTHING = {};

    private SyntheticPush() {}

    /**
     * Returns a push like a Java client's, with a resource for each metric, double values, and no units or
     * descriptions.
     *
     * @param number the zero-based number of the push, which determines its timestamp
     */
    public static byte[] ofJava(int number) {
        ByteArrayOutputStream push = new ByteArrayOutputStream(16 * 1024);
        for (int metric = 0; metric < METRICS; metric++) {
            ByteArrayOutputStream scopeMetrics = new ByteArrayOutputStream();
            FieldWriter.bytes(scopeMetrics, Tag.SCOPE, NOTHING);
            FieldWriter.bytes(scopeMetrics, Tag.METRICS, metric(metric, number, true, ""));
            ByteArrayOutputStream resourceMetrics = new ByteArrayOutputStream();
            FieldWriter.bytes(resourceMetrics, Tag.RESOURCE, NOTHING);
            FieldWriter.bytes(resourceMetrics, Tag.SCOPE_METRICS, scopeMetrics.toByteArray());
            FieldWriter.bytes(push, Tag.RESOURCE_METRICS, resourceMetrics.toByteArray());
        }
        return push.toByteArray();
    }

    /**
     * Returns a push like librdkafka's, with one scope for all metrics, integer values and descriptions.
     *
     * @param number the zero-based number of the push, which determines its timestamp
     */
    public static byte[] ofLibrdkafka(int number) {
        ByteArrayOutputStream scope = new ByteArrayOutputStream();
        text(scope, Tag.SCOPE_NAME, "producer");
        text(scope, Tag.SCOPE_VERSION, "1.0");
        ByteArrayOutputStream scopeMetrics = new ByteArrayOutputStream(8 * 1024);
        FieldWriter.bytes(scopeMetrics, Tag.SCOPE, scope.toByteArray());
        for (int metric = 0; metric < METRICS; metric++) {
            FieldWriter.bytes(scopeMetrics, Tag.METRICS, metric(metric, number, false, "A synthetic metric."));
        }
        ByteArrayOutputStream resourceMetrics = new ByteArrayOutputStream(8 * 1024);
        FieldWriter.bytes(resourceMetrics, Tag.SCOPE_METRICS, scopeMetrics.toByteArray());
        ByteArrayOutputStream push = new ByteArrayOutputStream(8 * 1024);
        FieldWriter.bytes(push, Tag.RESOURCE_METRICS, resourceMetrics.toByteArray());
        return push.toByteArray();
    }

    /** Returns the time of a push. */
    private static long epochNanos(int number) {
        return FIRST_EPOCH_NANOS + number * INTERVAL_NANOS;
    }

    private static byte[] metric(int metric, int number, boolean isDouble, String description) {
        boolean isSum = metric % 2 == 0;
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        FieldWriter.bytes(data, Tag.DATA_POINTS, point(metric, number, isDouble, true));
        if (metric % 5 == 0) {
            FieldWriter.bytes(data, Tag.DATA_POINTS, point(metric, number, isDouble, false));
        }
        if (isSum) {
            data.writeBytes(DELTA_AND_MONOTONIC);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        text(out, Tag.NAME, "org.apache.kafka.warm.up.metric." + metric);
        if (!description.isEmpty()) {
            text(out, Tag.DESCRIPTION, description);
        }
        FieldWriter.bytes(out, isSum ? Tag.SUM : Tag.GAUGE, data.toByteArray());
        return out.toByteArray();
    }

    private static byte[] point(int metric, int number, boolean isDouble, boolean hasAttribute) {
        long time = epochNanos(number);
        ByteArrayOutputStream point = new ByteArrayOutputStream();
        FieldWriter.fixed64(point, Tag.START_TIME, time - INTERVAL_NANOS);
        FieldWriter.fixed64(point, Tag.TIME, time);
        if (isDouble) {
            // Some gauges of a real client are NaN until they are measured, and many deltas are zero.
            double value = metric % 4 == 1 ? Double.NaN : metric % 3;
            FieldWriter.fixed64(point, Tag.DOUBLE_VALUE, Double.doubleToRawLongBits(value));
        } else {
            FieldWriter.fixed64(point, Tag.INT_VALUE, metric % 3);
        }
        if (hasAttribute) {
            ByteArrayOutputStream attribute = new ByteArrayOutputStream();
            text(attribute, Tag.KEY, "node-id");
            ByteArrayOutputStream value = new ByteArrayOutputStream();
            text(value, Tag.STRING_VALUE, "node-" + metric % 5);
            FieldWriter.bytes(attribute, Tag.VALUE, value.toByteArray());
            FieldWriter.bytes(point, Tag.POINT_ATTRIBUTES, attribute.toByteArray());
        }
        return point.toByteArray();
    }

    private static void text(ByteArrayOutputStream out, byte tag, String text) {
        FieldWriter.bytes(out, tag, text.getBytes(StandardCharsets.UTF_8));
    }
}
