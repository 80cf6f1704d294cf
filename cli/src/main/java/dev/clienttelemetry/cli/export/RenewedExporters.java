/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.logs.ConfigurableLogRecordExporterProvider;
import io.opentelemetry.sdk.autoconfigure.spi.metrics.ConfigurableMetricExporterProvider;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Replaces the SDK's OTLP exporters when their certificates or keys change, because an exporter reads these files only
 * when it is created. Thread-safe.
 */
final class RenewedExporters {
    private RenewedExporters() {}

    /** Returns an exporter of metrics that starts with {@code first} and uses the current files for each request. */
    static MetricExporter metrics(MetricExporter first, ConfigProperties config, SdkLog log) {
        return new Metrics(new Renewal<>(
                first,
                () -> otlp(ConfigurableMetricExporterProvider.class, ConfigurableMetricExporterProvider::getName)
                        .createExporter(config),
                MetricExporter::shutdown,
                tlsFiles(config, "metrics"),
                log));
    }

    /** Returns an exporter of log records that starts with {@code first} and uses the current files for each request. */
    static LogRecordExporter logs(LogRecordExporter first, ConfigProperties config, SdkLog log) {
        return new Logs(new Renewal<>(
                first,
                () -> otlp(ConfigurableLogRecordExporterProvider.class, ConfigurableLogRecordExporterProvider::getName)
                        .createExporter(config),
                LogRecordExporter::shutdown,
                tlsFiles(config, "logs"),
                log));
    }

    private static <P> P otlp(Class<P> type, Function<P, String> name) {
        return ServiceLoader.load(type, type.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> name.apply(provider).equals("otlp"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> tlsFiles(ConfigProperties config, String signal) {
        return Stream.of("certificate", "client.certificate", "client.key")
                .flatMap(key -> Stream.of("otel.exporter.otlp." + key, "otel.exporter.otlp." + signal + "." + key))
                .map(config::getString)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Holds an exporter and the content of the files from which it was created. */
    private static final class Renewal<E> {
        private final Supplier<E> factory;
        private final Consumer<E> shutdown;
        private final List<String> files;
        private final SdkLog log;
        private volatile E exporter;
        private List<ByteBuffer> contents;

        Renewal(E first, Supplier<E> factory, Consumer<E> shutdown, List<String> files, SdkLog log) {
            this.exporter = first;
            this.factory = factory;
            this.shutdown = shutdown;
            this.files = files;
            this.log = log;
            this.contents = read(files);
        }

        /** Returns an exporter with the current files, or the previous exporter while they are invalid. */
        synchronized E renewed() {
            List<ByteBuffer> latest = read(files);
            if (!latest.equals(contents)) {
                try {
                    E previous = exporter;
                    exporter = factory.get();
                    contents = latest;
                    shutdown.accept(previous);
                } catch (RuntimeException e) {
                    log.warn("A replaced certificate or key is invalid, so the previous files stay in use", e);
                }
            }
            return exporter;
        }

        private static List<ByteBuffer> read(List<String> files) {
            return files.stream().map(Renewal::content).toList();
        }

        private static ByteBuffer content(String file) {
            try {
                return ByteBuffer.wrap(Files.readAllBytes(Path.of(file)));
            } catch (IOException | InvalidPathException e) {
                // The SDK reports the reason when it reads the file.
                return ByteBuffer.allocate(0);
            }
        }
    }

    private record Metrics(Renewal<MetricExporter> renewal) implements MetricExporter {
        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            return renewal.renewed().export(metrics);
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return renewal.exporter.getAggregationTemporality(type);
        }

        @Override
        public Aggregation getDefaultAggregation(InstrumentType type) {
            return renewal.exporter.getDefaultAggregation(type);
        }

        @Override
        public MemoryMode getMemoryMode() {
            return renewal.exporter.getMemoryMode();
        }

        @Override
        public CompletableResultCode flush() {
            return renewal.exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return renewal.exporter.shutdown();
        }
    }

    private record Logs(Renewal<LogRecordExporter> renewal) implements LogRecordExporter {
        @Override
        public CompletableResultCode export(Collection<LogRecordData> records) {
            return renewal.renewed().export(records);
        }

        @Override
        public CompletableResultCode flush() {
            return renewal.exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return renewal.exporter.shutdown();
        }
    }
}
