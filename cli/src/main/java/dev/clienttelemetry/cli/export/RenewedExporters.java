/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import dev.clienttelemetry.core.connection.ReloadedFiles;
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
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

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
                new ExporterFiles(config, "metrics"),
                log));
    }

    /** Returns an exporter of log records that starts with {@code first} and uses the current files for each request. */
    static LogRecordExporter logs(LogRecordExporter first, ConfigProperties config, SdkLog log) {
        return new Logs(new Renewal<>(
                first,
                () -> otlp(ConfigurableLogRecordExporterProvider.class, ConfigurableLogRecordExporterProvider::getName)
                        .createExporter(config),
                LogRecordExporter::shutdown,
                new ExporterFiles(config, "logs"),
                log));
    }

    private static <P> P otlp(Class<P> type, Function<P, String> name) {
        return ServiceLoader.load(type, type.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> name.apply(provider).equals("otlp"))
                .findFirst()
                .orElseThrow();
    }

    /** Holds the exporter that was created from the latest valid files. */
    private static final class Renewal<E> {
        private final Consumer<E> shutdown;
        private final ReloadedFiles<E> files;
        private volatile E exporter;

        Renewal(E first, Supplier<E> factory, Consumer<E> shutdown, ExporterFiles tls, SdkLog log) {
            AtomicBoolean started = new AtomicBoolean();
            this.exporter = first;
            this.shutdown = shutdown;
            this.files = new ReloadedFiles<>(
                    tls.paths(),
                    contents -> {
                        if (!started.getAndSet(true)) {
                            return first;
                        }
                        tls.check(contents);
                        return factory.get();
                    },
                    e -> log.warn("A replaced certificate or key is invalid, so the previous files stay in use", e));
            renewed();
        }

        synchronized E renewed() {
            E previous = exporter;
            try {
                exporter = files.current();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (!exporter.equals(previous)) {
                shutdown.accept(previous);
            }
            return exporter;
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
