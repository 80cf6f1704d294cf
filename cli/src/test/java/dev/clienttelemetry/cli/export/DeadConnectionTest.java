/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.testing.receiver.Certificates;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.exporter.otlp.internal.OtlpMetricExporterProvider;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.internal.data.ImmutableGaugeData;
import io.opentelemetry.sdk.metrics.internal.data.ImmutableLongPointData;
import io.opentelemetry.sdk.metrics.internal.data.ImmutableMetricData;
import io.opentelemetry.sdk.resources.Resource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Exports with the real SDK through a load balancer that forgets its connections. The tests wait for the SDK's default
 * timeout of ten seconds, because OkHttp itself gives up a connection if the timeout is longer.
 */
@Tag("extended")
class DeadConnectionTest {
    private static final URI URL = URI.create("http://console/");
    private static final Duration RECOVERY = Duration.ofMinutes(2);
    private static final String REJECTED = "rejected";
    private static final int EXCEEDS_SOCKET_BUFFERS = 8 << 20;

    private final Snapshot snapshot = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW)).snapshot(1000);
    private final Map<String, String> settings = new HashMap<>(Map.of("otel.blrp.schedule.delay", "50"));
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final List<String> findings = new CopyOnWriteArrayList<>();
    private final Set<String> httpVersions = ConcurrentHashMap.newKeySet();
    private final AtomicInteger metricRequests = new AtomicInteger();
    private volatile int rejection;
    private ForgetfulBalancer balancer;

    @TempDir
    private Path directory;

    enum Protocol {
        GRPC,
        HTTP_1,
        HTTP_2_OVER_TLS
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void noFindingIsLostAndMetricsResume(Protocol protocol) throws Exception {
        settings.put("otel.metric.export.interval", "200");
        OtlpExport export = export(protocol);
        export.observe(() -> new MetricPoints(snapshot, null, snapshot.coverage(), true, 0, URL, false));
        deliver(export, "before");
        await().atMost(RECOVERY).until(() -> metricRequests.get() > 0);

        balancer.forget();
        int requests = metricRequests.get();
        int connections = balancer.connections();
        emit(export, "first");
        deliver(export, "second");
        deliver(export, "third");

        // One request may have passed the balancer before it forgot the connection.
        await().atMost(RECOVERY).until(() -> metricRequests.get() > requests + 1);
        assertThat(findings.stream().distinct()).containsExactly("before", "first", "second", "third");
        assertThat(balancer.connections()).isGreaterThanOrEqualTo(connections + 2);
        if (protocol == Protocol.HTTP_2_OVER_TLS) {
            assertThat(httpVersions).containsExactly("HTTP/2.0");
        }
    }

    /** The SDK's timeout does not end an HTTP/2 request that is blocked in a write to the socket. */
    @Test
    void aRequestThatExceedsTheSocketBuffersIsSentAgain() throws Exception {
        settings.put("otel.metrics.exporter", "none");
        settings.put("otel.attribute.value.length.limit", Integer.toString(EXCEEDS_SOCKET_BUFFERS));
        OtlpExport export = export(Protocol.GRPC);
        deliver(export, "before");

        balancer.forget();
        emit(export, "large", "x".repeat(EXCEEDS_SOCKET_BUFFERS));

        await().atMost(RECOVERY).until(() -> findings.contains("large"));
    }

    /** The SDK would wait for an unfinished result, and export no metrics in the meantime. */
    @Test
    void metricsThatExceedTheSocketBuffersFailAndTheNextExportSucceeds() throws Exception {
        serve(Protocol.GRPC);
        ConfigProperties config = DefaultConfigProperties.createFromMap(settings);
        List<String> lines = new CopyOnWriteArrayList<>();
        SdkLog log = new SdkLog(lines::add);
        started.push(log::close);
        MetricExporter exporter =
                RenewedExporters.metrics(new OtlpMetricExporterProvider().createExporter(config), config, log);
        started.push(exporter::shutdown);
        assertThat(exporter.export(gauge("before")).isSuccess()).isTrue();

        balancer.forget();
        CompletableResultCode blocked = exporter.export(gauge("x".repeat(EXCEEDS_SOCKET_BUFFERS)));

        assertThat(blocked.isDone()).isTrue();
        assertThat(blocked.isSuccess()).isFalse();
        assertThat(lines).anyMatch(line -> line.contains("timeout"));
        assertThat(exporter.export(gauge("after")).isSuccess()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"HTTP_1, 400", "HTTP_2_OVER_TLS, 401", "HTTP_2_OVER_TLS, 429", "GRPC, 3", "GRPC, 16", "GRPC, 8"})
    void aRejectedRequestIsNotSentAgainAndKeepsItsConnection(Protocol protocol, int status) throws Exception {
        settings.put("otel.metrics.exporter", "none");
        settings.put("otel.exporter.otlp.timeout", "1h");
        settings.put("otel.java.exporter.otlp.retry.disabled", "true");
        rejection = status;
        OtlpExport export = export(protocol);

        deliver(export, REJECTED);
        deliver(export, "accepted");

        assertThat(findings).containsExactly(REJECTED, "accepted");
        assertThat(balancer.connections()).isOne();
    }

    /** The SDK waits until its timeout, and then reports that timeout instead of the response. */
    @Test
    void aRetryAfterThatExceedsTheTimeoutIsAResponse() throws Exception {
        settings.put("otel.metrics.exporter", "none");
        rejection = 429;
        OtlpExport export = export(Protocol.HTTP_1);

        deliver(export, REJECTED);
        deliver(export, "accepted");

        assertThat(findings).containsExactly(REJECTED, "accepted");
    }

    private void deliver(OtlpExport export, String id) {
        emit(export, id);
        await().atMost(RECOVERY).until(() -> findings.contains(id));
    }

    private void emit(OtlpExport export, String id) {
        emit(export, id, "");
    }

    private void emit(OtlpExport export, String id, String remedy) {
        Map<String, String> fields =
                Map.of("id", id, "rule", "partition-stuck", "subject", "group billing", "evidence", "", "remedy", "");
        Finding finding = Json.mapper()
                .convertValue(fields, Finding.class)
                .with(Severity.CRITICAL, null, null, null, null)
                .describedAs("", List.of(), remedy);
        export.emit(new Change(Change.Kind.FIRING, finding), URL, snapshot);
    }

    private static List<MetricData> gauge(String description) {
        return List.of(ImmutableMetricData.createLongGauge(
                Resource.empty(),
                InstrumentationScopeInfo.empty(),
                "gauge",
                description,
                "",
                ImmutableGaugeData.create(List.of(ImmutableLongPointData.create(0, 1, Attributes.empty(), 1)))));
    }

    /** Starts a backend, the balancer and the export. */
    private OtlpExport export(Protocol protocol) throws Exception {
        serve(protocol);
        OtlpExport export = new OtlpExport(settings, line -> {});
        started.push(export);
        return export;
    }

    private void serve(Protocol protocol) throws Exception {
        boolean tls = protocol == Protocol.HTTP_2_OVER_TLS;
        balancer = new ForgetfulBalancer(protocol == Protocol.GRPC ? serveGrpc() : serveHttp(tls));
        started.push(balancer);
        settings.put("otel.exporter.otlp.protocol", protocol == Protocol.GRPC ? "grpc" : "http/protobuf");
        settings.put("otel.exporter.otlp.endpoint", (tls ? "https" : "http") + "://127.0.0.1:" + balancer.port());
    }

    /** Notes the ids of the findings in a request, and returns whether the backend accepts the request. */
    private boolean receive(ExportLogsServiceRequest request) {
        List<String> ids = request.getResourceLogs(0).getScopeLogs(0).getLogRecordsList().stream()
                .flatMap(record -> record.getAttributesList().stream())
                .filter(attribute -> attribute.getKey().equals("finding_id"))
                .map(attribute -> attribute.getValue().getStringValue())
                .toList();
        findings.addAll(ids);
        return !ids.contains(REJECTED);
    }

    private int serveGrpc() throws IOException {
        io.grpc.Server server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .flowControlWindow(Integer.MAX_VALUE)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .addService(new LogsServiceGrpc.LogsServiceImplBase() {
                    @Override
                    public void export(
                            ExportLogsServiceRequest request, StreamObserver<ExportLogsServiceResponse> response) {
                        if (receive(request)) {
                            response.onNext(ExportLogsServiceResponse.getDefaultInstance());
                            response.onCompleted();
                        } else {
                            response.onError(Status.fromCodeValue(rejection).asRuntimeException());
                        }
                    }
                })
                .addService(new MetricsServiceGrpc.MetricsServiceImplBase() {
                    @Override
                    public void export(
                            ExportMetricsServiceRequest request,
                            StreamObserver<ExportMetricsServiceResponse> response) {
                        metricRequests.incrementAndGet();
                        response.onNext(ExportMetricsServiceResponse.getDefaultInstance());
                        response.onCompleted();
                    }
                })
                .build()
                .start();
        started.push(server::shutdownNow);
        return server.getPort();
    }

    private int serveHttp(boolean tls) throws Exception {
        Server server = new Server();
        ServerConnector connector;
        if (tls) {
            Certificates certificates = new Certificates(directory);
            settings.put(
                    "otel.exporter.otlp.certificate",
                    certificates.authorityPem().toString());
            SslContextFactory.Server keys = new SslContextFactory.Server();
            keys.setSslContext(certificates.serverTls().context());
            connector = new ServerConnector(
                    server,
                    keys,
                    new ALPNServerConnectionFactory("h2"),
                    new HTTP2ServerConnectionFactory(new HttpConfiguration()));
        } else {
            connector = new ServerConnector(server);
        }
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws IOException {
                httpVersions.add(request.getConnectionMetaData().getProtocol());
                byte[] body = Content.Source.asInputStream(request).readAllBytes();
                if (Request.getPathInContext(request).endsWith("metrics")) {
                    metricRequests.incrementAndGet();
                } else if (!receive(ExportLogsServiceRequest.parseFrom(body))) {
                    response.setStatus(rejection);
                    response.getHeaders().put("Retry-After", "3600");
                }
                callback.succeeded();
                return true;
            }
        });
        server.start();
        started.push(server::stop);
        return connector.getLocalPort();
    }
}
