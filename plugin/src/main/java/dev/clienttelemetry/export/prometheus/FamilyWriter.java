/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.expositionformats.internal.PrometheusProtobufWriterImpl;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Streams one scrape response through the Prometheus client's writers, which only accept complete responses. It passes
 * them a few series at a time, and removes the lines that must not repeat. Not thread-safe.
 */
final class FamilyWriter {
    /** Bounds the memory of a scrape, which holds fewer than twice this number of series at a time. */
    static final int MAX_SERIES = 128;

    /** The library loads this class by name. Without a reference, the build would remove it from the jar. */
    @SuppressWarnings("unused")
    private static final Class<?> PROTOBUF_ENCODER = PrometheusProtobufWriterImpl.class;

    private static final ExpositionFormatWriter PROTOBUF = new PrometheusProtobufWriter();
    private static final ExpositionFormatWriter OPEN_METRICS = OpenMetricsTextFormatWriter.create();
    private static final ExpositionFormatWriter TEXT = PrometheusTextFormatWriter.create();
    private static final byte[] EOF = "# EOF\n".getBytes(StandardCharsets.US_ASCII);

    private final ExpositionFormatWriter format;
    private final OutputStream out;
    private final List<MetricSnapshot> pending = new ArrayList<>();
    private int pendingSeries;

    FamilyWriter(ExpositionFormatWriter format, OutputStream out) {
        this.format = format;
        this.out = out;
    }

    /** Returns the format for the value of an Accept header. */
    static ExpositionFormatWriter format(String accept) {
        if (PROTOBUF.accepts(accept)) {
            return PROTOBUF;
        }
        return OPEN_METRICS.accepts(accept) ? OPEN_METRICS : TEXT;
    }

    /** Writes a complete family. Small families are batched, because each call of a writer allocates buffers. */
    void write(MetricSnapshot family) throws IOException {
        pending.add(family);
        pendingSeries += family.getDataPoints().size();
        if (pendingSeries >= MAX_SERIES) {
            writePending();
        }
    }

    /**
     * Writes a part of a large family. The parts of a family must be written consecutively. In protobuf each part is a
     * message.
     */
    void writePart(MetricSnapshot part, boolean first) throws IOException {
        encode(MetricSnapshots.of(part), first);
    }

    void finish() throws IOException {
        writePending();
        if (format.equals(OPEN_METRICS)) {
            out.write(EOF);
        }
    }

    private void writePending() throws IOException {
        encode(new MetricSnapshots(pending), true);
        pending.clear();
        pendingSeries = 0;
    }

    private void encode(MetricSnapshots families, boolean withMetadata) throws IOException {
        // The names need no escaping.
        format.write(format.equals(PROTOBUF) ? out : new LineFilter(withMetadata), families, EscapingScheme.ALLOW_UTF8);
    }

    /**
     * Removes the end marker and, optionally, the metadata lines. This is safe because line breaks in values are
     * escaped.
     */
    private final class LineFilter extends OutputStream {
        private final boolean withMetadata;
        private byte[] line = new byte[512];
        private int length;

        LineFilter(boolean withMetadata) {
            this.withMetadata = withMetadata;
        }

        @Override
        public void write(int b) throws IOException {
            if (length == line.length) {
                line = Arrays.copyOf(line, 2 * length);
            }
            line[length++] = (byte) b;
            if (b == '\n') {
                if (line[0] != '#' || (withMetadata && !Arrays.equals(line, 0, length, EOF, 0, EOF.length))) {
                    out.write(line, 0, length);
                }
                length = 0;
            }
        }
    }
}
