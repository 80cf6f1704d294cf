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
import java.time.Duration;
import java.util.Collection;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Replaces the SDK's OTLP exporters when their certificates or keys change, because an exporter reads these files only
 * when it is created. It also replaces an exporter after a request without a response, because the SDK keeps using a dead
 * HTTP/2 connection until TCP gives up. An export therefore blocks the SDK's thread until its request has ended.
 * Thread-safe.
 */
final class RenewedExporters {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    /** The time that an exporter gets to report its result after its timeout. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private RenewedExporters() {}

    /** Returns an exporter of metrics that starts with {@code first} and uses the current files for each request. */
    static MetricExporter metrics(MetricExporter first, ConfigProperties config, SdkLog log) {
        return new Metrics(new Renewal<>(
                first,
                () -> otlp(ConfigurableMetricExporterProvider.class, ConfigurableMetricExporterProvider::getName)
                        .createExporter(config),
                MetricExporter::shutdown,
                new ExporterFiles(config, "metrics"),
                maxWaitMs(config, "metrics"),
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
                maxWaitMs(config, "logs"),
                log));
    }

    private static <P> P otlp(Class<P> type, Function<P, String> name) {
        return ServiceLoader.load(type, type.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> name.apply(provider).equals("otlp"))
                .findFirst()
                .orElseThrow();
    }

    /** Limits the wait for a request, because the SDK's timeout does not end a write that is blocked on a full socket. */
    private static long maxWaitMs(ConfigProperties config, String signal) {
        Duration timeout = config.getDuration(OtelSettings.keyInForce(config, signal, "timeout"), DEFAULT_TIMEOUT);
        return timeout.isZero() ? Long.MAX_VALUE : timeout.plus(GRACE).toMillis();
    }

    /** A result's exception has a cause only if the request has failed without a response. */
    private static boolean isUnanswered(CompletableResultCode result) {
        Throwable failure = result.getFailureThrowable();
        return failure != null && failure.getCause() != null && !isDiscardedResponse(failure.getCause());
    }

    /**
     * Returns whether a timeout came after a response. If the SDK is still waiting out a {@code Retry-After} at its timeout,
     * OkHttp discards the response. Only the place where OkHttp throws tells that case from a silent connection.
     */
    private static boolean isDiscardedResponse(Throwable timeout) {
        return Stream.ofNullable(timeout.getCause())
                .flatMap(cause -> Stream.of(cause.getStackTrace()).limit(1))
                .anyMatch(frame -> frame.getMethodName().startsWith("getResponseWithInterceptorChain"));
    }

    /** Holds the exporter that was created from the latest valid files. */
    private static final class Renewal<E> {
        private final Consumer<E> shutdown;
        private final ReloadedFiles<E> files;
        private final long maxWaitMs;
        private final SdkLog log;
        private volatile E exporter;

        Renewal(E first, Supplier<E> factory, Consumer<E> shutdown, ExporterFiles tls, long maxWaitMs, SdkLog log) {
            AtomicBoolean started = new AtomicBoolean();
            this.exporter = first;
            this.shutdown = shutdown;
            this.maxWaitMs = maxWaitMs;
            this.log = log;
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

        /** Sends a request and waits for it. If it has no response, the next request opens a new connection. */
        CompletableResultCode send(Function<E, CompletableResultCode> request) {
            CompletableResultCode result = request.apply(renewed()).join(maxWaitMs, TimeUnit.MILLISECONDS);
            if (!result.isDone()) {
                IOException failure =
                        new IOException("the request was still open after its timeout", new TimeoutException());
                log.warn("An export has failed, and the next one opens a new connection", failure);
                // The SDK would wait for an unfinished result before it exports again.
                result = CompletableResultCode.ofExceptionalFailure(failure);
            }
            if (isUnanswered(result)) {
                files.expire();
            }
            return result;
        }

        private synchronized E renewed() {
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
            return renewal.send(exporter -> exporter.export(metrics));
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
            // A load balancer may have forgotten the idle connection, and no later export repeats these records.
            CompletableResultCode first = renewal.send(exporter -> exporter.export(records));
            return isUnanswered(first) ? renewal.send(exporter -> exporter.export(records)) : first;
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
