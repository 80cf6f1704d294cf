/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.metrics.ConfigurableMetricExporterProvider;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcSenderConfig;
import io.opentelemetry.sdk.common.export.GrpcSenderProvider;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each batch to the OTLP endpoint as one request. OpenTelemetry's own exporter reads the configuration (protocol,
 * headers, TLS, compression, timeout). Thread-safe.
 */
public final class OtlpExporter implements Exporter {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpExporter.class);

    private final OtelProperties properties;
    private final OtlpSettings settings;
    private final Reachability reachability;
    private final OtlpTransport transport;

    private OtlpExporter(OtelProperties properties, OtlpSettings settings) {
        this.properties = properties;
        this.settings = settings;
        this.reachability = new Reachability("OTLP endpoint " + settings.shownEndpoint(), LOG, System::nanoTime);
        Senders senders = new Senders();
        exporter(senders);
        this.transport = senders.transport;
    }

    /**
     * Checks the configuration and prepares the connection without connecting.
     *
     * @param properties the configuration
     * @throws ConfigException naming the key, the value (unless it may be secret) and a valid value
     */
    public static OtlpExporter open(OtelProperties properties) {
        OtlpSettings settings = OtlpSettings.check(properties);
        settings.warnings().forEach(LOG::warn);
        return new OtlpExporter(properties, settings);
    }

    @Override
    public Descriptor descriptor() {
        HttpUrl url = transport.settings().url();
        return new Descriptor(
                "otlp", settings.description(), InetSocketAddress.createUnresolved(url.host(), url.port()), true, 0);
    }

    @Override
    public boolean accepts(ExportItem.Kind kind) {
        return kind != ExportItem.Kind.UNSELECTED_PUSH && kind != ExportItem.Kind.INSTANCE_END;
    }

    @Override
    public void export(Batch batch, Consumer<ExportResult> onResult) {
        transport.send(new Body(batch), batch.first().kind() == ExportItem.Kind.OWN_METRICS, onResult);
    }

    private record Body(Batch batch) implements MessageWriter {
        @Override
        public int getContentLength() {
            return batch.size();
        }

        @Override
        public void writeMessage(OutputStream out) throws IOException {
            batch.writeTo(out);
        }
    }

    /** Returns the state of the endpoint by the answers to all requests, also those with the plugin's own metrics. */
    @Override
    public Reachability reachability() {
        return reachability;
    }

    @Override
    public void close() {
        transport.close();
    }

    OtlpTransport transport() {
        return transport;
    }

    private MetricExporter exporter(Senders senders) {
        try {
            return provider().createExporter(new ExporterProperties(exporterValues(), senders));
        } catch (ConfigurationException | IllegalArgumentException | IllegalStateException e) {
            // Everything else was checked before with better messages; this is about certificates and keys.
            throw new ConfigException("Invalid otel.exporter.otlp.* configuration: " + Quoted.line(e.getMessage())
                    + (e.getCause() == null
                            ? ""
                            : " (" + Quoted.line(e.getCause().toString()) + ")"));
        }
    }

    private ConfigProperties exporterValues() {
        if (settings.endpoint() == null) {
            return properties.values();
        }
        return properties.values().withOverrides(Map.of(properties.keyOf("endpoint"), settings.endpoint()));
    }

    private static ConfigurableMetricExporterProvider provider() {
        for (ConfigurableMetricExporterProvider provider :
                ServiceLoader.load(ConfigurableMetricExporterProvider.class, OtlpExporter.class.getClassLoader())) {
            if (provider.getName().equals("otlp")) {
                return provider;
            }
        }
        throw new IllegalStateException("OpenTelemetry's OTLP exporter is missing in the jar");
    }

    private Headers extraHeaders() {
        String version = OtlpExporter.class.getPackage().getImplementationVersion();
        Headers.Builder extra = new Headers.Builder()
                .set("User-Agent", "kafka-client-telemetry" + (version == null ? "" : "/" + version));
        if (settings.credentials() != null) {
            extra.set("Authorization", settings.credentials());
        }
        return extra.build();
    }

    /** Receives the settings that OpenTelemetry's exporter passes to a sender, and builds the transport. That exporter never sends. */
    private final class Senders implements HttpSenderProvider, GrpcSenderProvider, ComponentLoader {
        private OtlpTransport transport;

        @Override
        public HttpSender createSender(HttpSenderConfig config) {
            HttpTransport http = new HttpTransport(
                    SenderSettings.of(config, settings.query()), extraHeaders(), reachability, Clock.systemUTC());
            transport = http;
            return unused(HttpSender.class);
        }

        @Override
        public GrpcSender createSender(GrpcSenderConfig config) {
            GrpcTransport grpc =
                    new GrpcTransport(SenderSettings.of(config), extraHeaders(), reachability, Clock.systemUTC());
            transport = grpc;
            return unused(GrpcSender.class);
        }

        @Override
        public <T> Iterable<T> load(Class<T> service) {
            return service.isInstance(this) ? List.of(service.cast(this)) : List.of();
        }
    }

    /** The settings for OpenTelemetry's exporter, which finds our senders through the component loader. */
    private record ExporterProperties(ConfigProperties values, ComponentLoader getComponentLoader)
            implements ConfigProperties {
        @Override
        public String getString(String name) {
            return values.getString(name);
        }

        @Override
        public Boolean getBoolean(String name) {
            return values.getBoolean(name);
        }

        @Override
        public Integer getInt(String name) {
            return values.getInt(name);
        }

        @Override
        public Long getLong(String name) {
            return values.getLong(name);
        }

        @Override
        public Double getDouble(String name) {
            return values.getDouble(name);
        }

        @Override
        public Duration getDuration(String name) {
            return values.getDuration(name);
        }

        @Override
        public List<String> getList(String name) {
            return values.getList(name);
        }

        @Override
        public Map<String, String> getMap(String name) {
            return values.getMap(name);
        }
    }

    private static <T> T unused(Class<T> sender) {
        return sender.cast(java.lang.reflect.Proxy.newProxyInstance(
                sender.getClassLoader(), new Class<?>[] {sender}, (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException();
                }));
    }
}
