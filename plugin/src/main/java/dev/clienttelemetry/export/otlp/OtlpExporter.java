/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import okhttp3.Dns;
import okhttp3.HttpUrl;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends each batch to the OTLP endpoint as one request. Thread-safe. */
public final class OtlpExporter implements Exporter {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpExporter.class);

    private final OtlpSettings settings;
    private final Reachability reachability;
    private final OtlpTransport transport;

    private OtlpExporter(OtlpSettings settings) {
        this.settings = settings;
        this.reachability =
                new Reachability("OTLP endpoint " + OtlpSettings.shown(settings.url()), LOG, System::nanoTime);
        this.transport = OtlpTransport.create(settings, reachability, Dns.SYSTEM, System::nanoTime);
        transport.loadHeaders();
    }

    /** Opens an exporter that has no file with headers. */
    public static OtlpExporter open(OtelProperties properties) {
        return open(properties, null);
    }

    /**
     * Checks the configuration and prepares the connection without connecting.
     *
     * @param headersPath a file with further headers, which may change at any time, or null. If the file is missing or
     *     invalid, that is only logged
     * @throws ConfigException if a setting is invalid
     */
    public static OtlpExporter open(OtelProperties properties, @Nullable Path headersPath) {
        return new OtlpExporter(OtlpSettings.parse(properties).withHeadersPath(headersPath));
    }

    @Override
    public Descriptor descriptor() {
        HttpUrl url = settings.url();
        return new Descriptor(
                "otlp", settings.toString(), InetSocketAddress.createUnresolved(url.host(), url.port()), true, 0);
    }

    @Override
    public Optional<Duration> requestTimeout() {
        return Optional.of(settings.timeout());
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
}
