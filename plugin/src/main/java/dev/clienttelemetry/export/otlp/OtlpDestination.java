/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.Answer;
import dev.clienttelemetry.export.Destination;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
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
import io.opentelemetry.sdk.common.export.RetryPolicy;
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
public final class OtlpDestination implements Destination {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpDestination.class);

    private final OtelProperties properties;
    private final OtlpSettings settings;
    private final Reachability reachability;
    private final OtlpTransport transport;

    private OtlpDestination(OtelProperties properties, OtlpSettings settings) {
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
    public static OtlpDestination open(OtelProperties properties) {
        OtlpSettings settings = OtlpSettings.check(properties);
        settings.warnings().forEach(LOG::warn);
        return new OtlpDestination(properties, settings);
    }

    @Override
    public String name() {
        return "otlp";
    }

    /**
     * Returns endpoint (over HTTP the URL that is posted to), protocol, names of headers, and whether compression and a
     * TLS client certificate are used.
     */
    @Override
    public String description() {
        return settings.description();
    }

    @Override
    public InetSocketAddress serverAddress() {
        HttpUrl url = transport.settings().url();
        return InetSocketAddress.createUnresolved(url.host(), url.port());
    }

    @Override
    public RetryPolicy retryPolicy() {
        return transport.settings().retryPolicy();
    }

    @Override
    public void send(Batch batch, Consumer<Answer> onAnswer) {
        transport.send(new Body(batch), false, onAnswer);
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

    @Override
    public void cancel() {
        transport.close();
    }

    /** Returns the state of the endpoint by the answers to all requests, also those with the plugin's own metrics. */
    @Override
    public Reachability reachability() {
        return reachability;
    }

    /** Creates an exporter with the same settings and a transport of its own. */
    @Override
    public MetricExporter ownMetricsExporter() {
        return exporter(new Senders());
    }

    @Override
    public MetricExporter applicationMetricsExporter() {
        return ownMetricsExporter();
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
                ServiceLoader.load(ConfigurableMetricExporterProvider.class, OtlpDestination.class.getClassLoader())) {
            if (provider.getName().equals("otlp")) {
                return provider;
            }
        }
        throw new IllegalStateException("OpenTelemetry's OTLP exporter is missing in the jar");
    }

    private Headers extraHeaders() {
        String version = OtlpDestination.class.getPackage().getImplementationVersion();
        Headers.Builder extra = new Headers.Builder()
                .set("User-Agent", "kafka-client-telemetry" + (version == null ? "" : "/" + version));
        if (settings.credentials() != null) {
            extra.set("Authorization", settings.credentials());
        }
        return extra.build();
    }

    /** Receives the settings that OpenTelemetry's exporter passes to a sender, and returns our own sender. */
    private final class Senders implements HttpSenderProvider, GrpcSenderProvider, ComponentLoader {
        private OtlpTransport transport;

        @Override
        public HttpSender createSender(HttpSenderConfig config) {
            HttpTransport http = new HttpTransport(
                    SenderSettings.of(config, settings.query()), extraHeaders(), reachability, Clock.systemUTC());
            transport = http;
            return new OwnMetricsSender.Http(http, new RateLimitedLog(LOG, System::nanoTime));
        }

        @Override
        public GrpcSender createSender(GrpcSenderConfig config) {
            GrpcTransport grpc =
                    new GrpcTransport(SenderSettings.of(config), extraHeaders(), reachability, Clock.systemUTC());
            transport = grpc;
            return new OwnMetricsSender.Grpc(grpc, new RateLimitedLog(LOG, System::nanoTime));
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
}
