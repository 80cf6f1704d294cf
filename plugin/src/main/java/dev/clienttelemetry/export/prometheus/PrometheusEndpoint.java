/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.metrics.ServiceIdentity;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.resources.Resource;
import io.prometheus.metrics.config.PrometheusProperties;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.exporter.httpserver.HttpErrorHandlingPolicy;
import io.prometheus.metrics.expositionformats.internal.PrometheusProtobufWriterImpl;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves metrics to Prometheus at {@value #PATH}: as protobuf with created timestamps and native histograms, as OpenMetrics text,
 * or as Prometheus text, whichever the scraper asks for.
 *
 * <p>Prometheus' Java client serves, on the JDK's HTTP server. {@link ScrapeThreads} and a bound on connections limit what slow or
 * hostile scrapers take of the broker.
 */
public final class PrometheusEndpoint implements AutoCloseable {
    /** The path that is scraped. */
    public static final String PATH = "/metrics";

    private static final Logger LOG = LoggerFactory.getLogger(PrometheusEndpoint.class);
    private static final String MAX_CONNECTIONS = "jdk.httpserver.maxConnections";
    /** Named, because the library looks it up by its name, and the packaged jar has only classes that others refer to. */
    private static final Class<?> PROTOBUF_WRITER = PrometheusProtobufWriterImpl.class;

    private final InetAddress host;
    private final HTTPServer server;

    static {
        // Each takes a file descriptor of the broker. The server has this limit as a system property only.
        if (System.getProperty(MAX_CONNECTIONS) == null) {
            System.setProperty(MAX_CONNECTIONS, "100");
        }
    }

    /** The configured address cannot be listened at. The message says what to change. */
    public static final class CannotListenException extends RuntimeException {
        private static final long serialVersionUID = 1;

        CannotListenException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private PrometheusEndpoint(InetAddress host, HTTPServer server) {
        this.host = host;
        this.server = server;
    }

    /**
     * Listens until {@link #close}.
     *
     * @param settings the address
     * @param identity describes the plugin's own metrics; becomes {@code target_info}
     * @param own collects the plugin's own metrics, cumulative; called by several threads
     * @param applications collects application metrics, cumulative; attributes of their resources become labels; called by several
     *     threads
     * @throws CannotListenException if the address cannot be listened at
     */
    public static PrometheusEndpoint open(
            PrometheusSettings settings,
            ServiceIdentity identity,
            Supplier<Collection<MetricData>> own,
            Supplier<Collection<MetricData>> applications) {
        RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register((MultiCollector) () -> collect(identity.resource(), own, applications, limitedLog));
        ExecutorService threads = new ScrapeThreads();
        try {
            InetAddress host = InetAddress.getByName(settings.host());
            // The default configuration, not that of the environment, which is meant for an agent.
            HTTPServer server = HTTPServer.builder(
                            PrometheusProperties.builder().build())
                    .inetAddress(host)
                    .port(settings.port())
                    .registry(registry)
                    .executorService(threads)
                    .registerHealthHandler(false)
                    .errorHandlingPolicy(HttpErrorHandlingPolicy.builder()
                            .errorReporter(failure -> log(failure, limitedLog))
                            .build())
                    .buildAndStart();
            PrometheusEndpoint endpoint = new PrometheusEndpoint(host, server);
            LOG.info("Prometheus can scrape application metrics and the plugin's own at {}", endpoint.url());
            return endpoint;
        } catch (IOException | SecurityException e) {
            threads.shutdown();
            throw new CannotListenException(
                    "Prometheus cannot scrape this broker, because listening at " + settings.host() + ", port "
                            + settings.port() + " failed: " + e.getMessage() + ". Set " + PrometheusSettings.PORT_KEY
                            + " to a free port and " + PrometheusSettings.HOST_KEY
                            + " to a name or an address of this host."
                            + " An OpenTelemetry agent takes port 9464 by default, too",
                    e);
        }
    }

    private static MetricSnapshots collect(
            Resource resource,
            Supplier<Collection<MetricData>> own,
            Supplier<Collection<MetricData>> applications,
            RateLimitedLog limitedLog) {
        MetricFamilies families = new MetricFamilies(limitedLog);
        families.addTarget(resource);
        families.add(own.get());
        families.addWithResourceLabels(applications.get());
        return families.snapshots();
    }

    private static void log(Exception failure, RateLimitedLog limitedLog) {
        if (failure instanceof IOException) {
            LOG.debug("A scraper closed its connection", failure);
        } else {
            limitedLog.error("A scrape failed", failure);
        }
    }

    /** Returns where metrics are served, such as {@code http://127.0.0.1:9464/metrics}. */
    public String url() {
        String address = host.getHostAddress();
        return "http://" + (address.contains(":") ? '[' + address + ']' : address) + ':' + server.getPort() + PATH;
    }

    /** Stops listening and closes all connections; does not wait for a collection. Repeatable. */
    @Override
    public void close() {
        server.close();
    }
}
