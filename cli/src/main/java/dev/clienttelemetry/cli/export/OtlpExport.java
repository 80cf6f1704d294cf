/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.core.label.Label;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.ServiceInstanceIdResourceProvider;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Exports metrics and the changes of findings with OpenTelemetry's SDK, which reads its standard settings. Only the
 * SDK's threads wait for the backend. Thread-safe.
 */
public final class OtlpExport implements AutoCloseable {
    private static final String SERVICE_NAME = "client-metrics-console";
    private static final int MAX_TEXT_LENGTH = 4096;
    private static final int CLOSE_SECONDS = 3;

    private static final Map<String, String> DEFAULTS = Map.of(
            // With the longest labels and texts, these keep a request below the Collector's limit of 4 MiB.
            "otel.metric.export.max.batch.size", "1500",
            "otel.blrp.max.export.batch.size", "32",
            "otel.attribute.value.length.limit", Integer.toString(MAX_TEXT_LENGTH),
            // Otherwise the SDK keeps all points between exports, and changes those of a request that is still under
            // way.
            "otel.java.exporter.memory_mode", "immutable_data",
            // A random id would replace all series at each restart, and double their sums for some minutes.
            "otel.java.disabled.resource.providers", ServiceInstanceIdResourceProvider.class.getName());

    // Attribute keys are shared, because they would otherwise take half of the memory of an export. Label names come
    // only
    // from our code, so these maps are bounded.
    private final Map<String, AttributeKey<String>> stringKeys = new ConcurrentHashMap<>();
    private final Map<String, AttributeKey<Long>> longKeys = new ConcurrentHashMap<>();
    private final GaugeProducer gauges = new GaugeProducer(SERVICE_NAME, this::attributes);
    private final SdkLog sdkLog;
    private final OpenTelemetrySdk sdk;

    /**
     * Configures the SDK. It sends no signal for which neither an endpoint nor an exporter is set.
     *
     * @param settings properties of the SDK, which system properties and the environment override
     * @param log receives a line for the operator if an export fails
     * @throws IllegalArgumentException if a setting is invalid
     */
    public OtlpExport(Map<String, String> settings, Consumer<String> log) {
        sdkLog = new SdkLog(log);
        try {
            sdk = AutoConfiguredOpenTelemetrySdk.builder()
                    .addPropertiesCustomizer(config -> OtelSettings.normalized(
                            List.of(DEFAULTS, settings, System.getenv(), System.getProperties())))
                    .addPropertiesCustomizer(OtelSettings::basicAuthentication)
                    .addPropertiesCustomizer(this::overrides)
                    .addResourceCustomizer((resource, config) -> named(resource))
                    .addMeterProviderCustomizer((provider, config) -> provider.registerMetricProducer(gauges))
                    .addMetricExporterCustomizer((first, config) -> RenewedExporters.metrics(first, config, sdkLog))
                    .addLogRecordExporterCustomizer((first, config) -> RenewedExporters.logs(first, config, sdkLog))
                    .disableShutdownHook()
                    .build()
                    .getOpenTelemetrySdk();
        } catch (ConfigurationException | IllegalArgumentException e) {
            sdkLog.close();
            throw new IllegalArgumentException(
                    e.getCause() instanceof MalformedURLException
                            // That exception can quote the start of a password, which it has taken for a port.
                            ? sdkLog.text("An OTEL_* setting is invalid: " + e.getMessage(), null)
                                    + ". Percent-encode any password"
                            : sdkLog.text("An OTEL_* setting is invalid", e));
        }
    }

    private Map<String, String> overrides(ConfigProperties config) {
        sdkLog.use(config);
        Map<String, String> overrides = new HashMap<>();
        overrides.put("otel.traces.exporter", "none");
        // The model's memory budget bounds the series. The SDK's limit would merge them.
        overrides.put("otel.java.metrics.cardinality.limit", Integer.toString(Integer.MAX_VALUE));
        for (String signal : List.of("metrics", "logs")) {
            String exporter = "otel." + signal + ".exporter";
            if (config.getString(exporter) == null
                    && config.getString(OtelSettings.keyInForce(config, signal, "endpoint")) == null) {
                overrides.put(exporter, "none");
            } else if (config.getString(exporter, "otlp").contains("otlp")) {
                new ExporterFiles(config, signal).checkAtStart();
            }
        }
        return overrides;
    }

    private static Resource named(Resource resource) {
        AttributeKey<String> name = AttributeKey.stringKey("service.name");
        return Objects.equals(resource.getAttribute(name), Resource.getDefault().getAttribute(name))
                ? resource.toBuilder().put(name, SERVICE_NAME).build()
                : resource;
    }

    /** Exports the current metrics at each interval. A series that is missing from a reading is not exported. */
    public void observe(Supplier<MetricPoints> currentPoints) {
        gauges.observe(currentPoints);
        // Counters are instruments, so that the SDK applies the configured temporality.
        Meter meter = sdk.getMeter(SERVICE_NAME);
        for (Metric metric : Metric.ALL) {
            if (metric.counter()) {
                meter.counterBuilder(metric.name())
                        .ofDoubles()
                        .setDescription(metric.help())
                        .buildWithCallback(counter -> metric.points(currentPoints.get())
                                .forEach(point -> counter.record(point.value(), attributes(point))));
            }
        }
    }

    Attributes attributes(Point point) {
        AttributesBuilder attributes = Attributes.builder();
        point.labels().forEach((name, value) -> {
            if (value instanceof Number number) {
                attributes.put(longKeys.computeIfAbsent(name, AttributeKey::longKey), number.longValue());
            } else {
                attributes.put(stringKeys.computeIfAbsent(name, AttributeKey::stringKey), value.toString());
            }
        });
        return attributes.build();
    }

    /** Queues a log record. Never blocks: the SDK drops the record if its queue is full. */
    public void emit(Change change, URI link, Snapshot snapshot) {
        Finding finding = change.finding();
        Point labels = MetricPoints.labels(Point.EMPTY.with(Label.CLUSTER_ID.key(), snapshot.clusterId()), finding)
                .with("group_id", finding.groupId())
                .with("topic", finding.topic())
                .with("partition", finding.partition())
                .with("offset", finding.offset())
                .with("finding_id", finding.id())
                .with("change", change.kind().name().toLowerCase(Locale.ROOT));
        String text = change.text();
        Severity severity = severity(change);
        sdk.getLogsBridge()
                .get(SERVICE_NAME)
                .logRecordBuilder()
                .setEventName("client_metrics.finding")
                .setTimestamp(Instant.ofEpochMilli(snapshot.timeMs()))
                .setSeverity(severity)
                .setSeverityText(severity.name())
                .setBody(text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)))
                .setAllAttributes(attributes(labels))
                .setAttribute("evidence", finding.evidence())
                .setAttribute("remedy", finding.remedy())
                .setAttribute("url", link.toString())
                .emit();
    }

    private static Severity severity(Change change) {
        if (change.kind() == Change.Kind.RESOLVED) {
            return Severity.INFO;
        }
        return switch (change.finding().severity()) {
            case CRITICAL -> Severity.ERROR;
            case WARNING -> Severity.WARN;
            case ADVICE -> Severity.INFO;
        };
    }

    /** Exports pending data, but waits at most three seconds for the backend. */
    @Override
    public void close() {
        // The SDK would block on the metrics first, and only then export the log records.
        CompletableResultCode logs = sdk.getSdkLoggerProvider().shutdown();
        CompletableResultCode metrics = new CompletableResultCode();
        Thread closer = new Thread(() -> sdk.getSdkMeterProvider().shutdown().whenComplete(metrics::succeed), "otlp");
        closer.setDaemon(true);
        closer.start();
        CompletableResultCode.ofAll(List.of(logs, metrics)).join(CLOSE_SECONDS, TimeUnit.SECONDS);
        sdkLog.close();
    }
}
