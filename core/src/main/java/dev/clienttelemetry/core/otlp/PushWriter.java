/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/**
 * Encodes one {@link Push} as the {@code resource_metrics} fields of an {@code ExportMetricsServiceRequest}. A length
 * precedes its content, so all sizes are computed first, and the output is allocated once. Not thread-safe.
 */
public final class PushWriter {
    private static final int FIXED64_FIELD = 9;

    private final Push push;
    private final byte[] in;
    private final byte[] labels;
    private final byte[] out;
    private int at;
    private int points;

    /** Encodes a push, with the labels before the attributes of each resource. */
    public PushWriter(Push push, LabelBlock labels) {
        this.push = push;
        this.in = push.bytes;
        this.labels = labels.bytes;
        this.out = new byte[measureResources()];
        if (points > 0) {
            writeResources();
        }
    }

    /** Returns the output, which is empty if the push has no points. */
    public byte[] bytes() {
        return out;
    }

    /** Returns the number of points in the output. */
    public int points() {
        return points;
    }

    private int measureResources() {
        int total = 0;
        int scopeIndex = 0;
        int metricIndex = 0;
        for (int i = 0; i < push.resources.size(); i++) {
            Container resource = push.resources.at(i);
            int scopesSize = 0;
            while (scopeIndex < resource.childrenEnd) {
                Container scope = push.scopes.at(scopeIndex++);
                int metricsSize = 0;
                while (metricIndex < scope.childrenEnd) {
                    metricsSize += measureMetric(push.metrics.at(metricIndex++));
                }
                scopesSize += measureContainer(scope, scope.size(), metricsSize);
            }
            total += measureContainer(resource, labels.length + resource.size(), scopesSize);
        }
        return total;
    }

    private static int measureContainer(Container container, int ownSize, int childrenSize) {
        int suffixSize = container.suffixEnd - container.suffixStart;
        container.outputSize = childrenSize == 0 ? 0 : fieldSize(ownSize) + childrenSize + suffixSize;
        return fieldSize(container.outputSize);
    }

    private int measureMetric(PushedMetric metric) {
        if (metric.intact) {
            points += metric.lastPoint - metric.firstPoint + 1;
            return metric.end - metric.fieldStart;
        }
        int size = 0;
        for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
            points++;
            size += fieldSize(pointSize(point));
            if (point.zeroTime != 0) {
                points++;
                size += fieldSize(zeroSize(point));
            }
        }
        metric.pointsSize = size;
        return size == 0 ? 0 : fieldSize(metricSize(metric));
    }

    private static int metricSize(PushedMetric metric) {
        return metric.dataStart - metric.start + fieldSize(dataSize(metric)) + metric.end - metric.dataEnd;
    }

    private static int dataSize(PushedMetric metric) {
        return metric.pointsSize + metric.dataEnd - metric.suffixStart;
    }

    private static int pointSize(PushedPoint point) {
        return point.size() + (gainsStartTime(point) ? FIXED64_FIELD : 0);
    }

    private static boolean gainsStartTime(PushedPoint point) {
        return point.startTimeAt < 0 && point.startTime != 0;
    }

    private static int zeroSize(PushedPoint point) {
        return 3 * FIXED64_FIELD + point.attributesEnd - point.attributesStart;
    }

    /** Returns the size of a length-delimited field. An empty one is not written. */
    private static int fieldSize(int contentSize) {
        return contentSize == 0 ? 0 : 1 + Wire.varintSize(contentSize) + contentSize;
    }

    private void writeResources() {
        int scopeIndex = 0;
        int metricIndex = 0;
        for (int i = 0; i < push.resources.size(); i++) {
            Container resource = push.resources.at(i);
            openContainer(Tag.RESOURCE_METRICS, resource, labels.length);
            while (scopeIndex < resource.childrenEnd) {
                Container scope = push.scopes.at(scopeIndex++);
                openContainer(Tag.SCOPE_METRICS, scope, 0);
                while (metricIndex < scope.childrenEnd) {
                    PushedMetric metric = push.metrics.at(metricIndex);
                    if (metric.intact) {
                        metricIndex = copyIntactMetrics(metricIndex, scope.childrenEnd);
                    } else {
                        writeMetric(metric);
                        metricIndex++;
                    }
                }
                closeContainer(scope);
            }
            closeContainer(resource);
        }
    }

    private void openContainer(byte tag, Container container, int labelsSize) {
        if (container.outputSize > 0) {
            header(tag, container.outputSize);
            // A scope has the same field number as a resource.
            header(Tag.RESOURCE, labelsSize + container.size());
            System.arraycopy(labels, 0, out, at, labelsSize);
            at += labelsSize;
            copy(container.start, container.attributesEnd);
            copy(container.tailStart, container.end);
        }
    }

    private void closeContainer(Container container) {
        if (container.outputSize > 0) {
            copy(container.suffixStart, container.suffixEnd);
        }
    }

    /**
     * Copies a run of adjacent intact metrics in one operation and patches their points. Returns the index of the next
     * metric.
     */
    private int copyIntactMetrics(int first, int limit) {
        int start = push.metrics.at(first).fieldStart;
        int end = start;
        int next = first;
        while (next != limit) {
            PushedMetric metric = push.metrics.at(next);
            if (metric.fieldStart != end || !metric.intact) {
                break;
            }
            end = metric.end;
            next++;
        }
        int shift = at - start;
        copy(start, end);
        for (int i = first; i < next; i++) {
            PushedMetric metric = push.metrics.at(i);
            for (int point = metric.firstPoint; point <= metric.lastPoint; point++) {
                patch(push.points.at(point), shift);
            }
            if (metric.dataTag == Tag.SUM) {
                patchTemporality(metric, metric.suffixStart + shift);
            }
        }
        return next;
    }

    private void writeMetric(PushedMetric metric) {
        if (metric.pointsSize == 0) {
            return;
        }
        header(Tag.METRICS, metricSize(metric));
        copy(metric.start, metric.dataStart);
        header(metric.dataTag, dataSize(metric));
        for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
            if (point.zeroTime != 0) {
                writeZero(point);
            }
            writePoint(point);
        }
        int suffix = at;
        copy(metric.suffixStart, metric.end);
        if (metric.dataTag == Tag.SUM) {
            patchTemporality(metric, suffix);
        }
    }

    /** The temporality of a sum is the first field after its points, and its value is one byte. */
    private void patchTemporality(PushedMetric metric, int suffix) {
        out[suffix + 1] = metric.temporality;
    }

    private void writeZero(PushedPoint point) {
        header(Tag.DATA_POINTS, zeroSize(point));
        at = putField(at, Tag.START_TIME, point.startTime);
        at = putField(at, Tag.TIME, point.zeroTime);
        at = putField(at, valueTag(point), 0);
        copy(point.attributesStart, point.attributesEnd);
    }

    private void writePoint(PushedPoint point) {
        header(Tag.DATA_POINTS, pointSize(point));
        if (gainsStartTime(point)) {
            at = putField(at, Tag.START_TIME, point.startTime);
        }
        int headShift = at - point.start;
        copy(point.start, point.attributesEnd);
        int tailShift = at - point.tailStart;
        copy(point.tailStart, point.end);
        // The times follow the attributes only in an exponential histogram.
        patch(point, point.timeAt < point.attributesStart ? headShift : tailShift);
    }

    /** Overwrites the times and the value of a copied point; {@code shift} maps positions in the payload to the output. */
    private void patch(PushedPoint point, int shift) {
        if (point.startTimeAt >= 0) {
            Wire.putFixed64(out, point.startTimeAt + shift + 1, point.startTime);
        }
        Wire.putFixed64(out, point.timeAt + shift + 1, point.time);
        if (point.valueChanged) {
            putField(point.valueAt + shift, valueTag(point), point.value);
        }
    }

    private static byte valueTag(PushedPoint point) {
        return point.isDouble ? Tag.DOUBLE_VALUE : Tag.INT_VALUE;
    }

    private int putField(int position, byte tag, long value) {
        out[position] = tag;
        Wire.putFixed64(out, position + 1, value);
        return position + FIXED64_FIELD;
    }

    private void header(byte tag, int contentSize) {
        if (contentSize > 0) {
            out[at] = tag;
            at = Wire.putVarint(out, at + 1, contentSize);
        }
    }

    private void copy(int start, int end) {
        if (start != end) {
            System.arraycopy(in, start, out, at, end - start);
            at += end - start;
        }
    }
}
