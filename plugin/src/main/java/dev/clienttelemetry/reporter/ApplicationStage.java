/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.application.ApplicationMetrics;
import dev.clienttelemetry.application.ApplicationSender;
import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.export.Destination;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Assembles application metrics: their state, the conversion that fills it, and the sender. */
final class ApplicationStage {
    private final ApplicationConfig config;
    private final ApplicationMetrics applications;
    private ApplicationSender sender;

    ApplicationStage(
            ApplicationConfig config,
            ConversionSettings conversion,
            String version,
            TelemetryMetrics metrics,
            LongSupplier nanoClock) {
        this.config = config;
        this.applications = new ApplicationMetrics(
                config.applications(),
                conversion,
                version,
                conversion.temporality() != Temporality.CUMULATIVE,
                metrics,
                nanoClock,
                () -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        metrics.provide(Instrument.APPLICATIONS, applications::size);
        metrics.provide(Instrument.APPLICATION_SERIES, applications::series);
    }

    /** Returns the metrics, to be served to scrapes. */
    ApplicationMetrics applications() {
        return applications;
    }

    /**
     * Creates the conversion of one worker.
     *
     * @param converter null if no exporter takes pushes
     */
    Conversion conversion(ClientPushReader reader, PushConverter converter) {
        return new PushConversion(new ApplicationInput(applications, config.export()), reader, converter);
    }

    /** Starts to send to the destinations that take application metrics. */
    void start(List<Destination> destinations) {
        if (!config.applications().isEnabled()) {
            return;
        }
        List<MetricExporter> exporters = new ArrayList<>();
        for (Destination destination : destinations) {
            MetricExporter exporter = destination.applicationMetricsExporter();
            if (exporter != null) {
                exporters.add(exporter);
            }
        }
        sender = new ApplicationSender(
                applications, exporters, Duration.ofMillis(config.applications().intervalMs()), System::nanoTime);
        sender.start();
    }

    /** Sends the last values and stops. */
    void close(Duration timeout) {
        if (sender != null) {
            sender.close(timeout);
        }
    }
}
