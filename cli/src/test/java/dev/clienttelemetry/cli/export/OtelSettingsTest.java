/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.OtelVariables;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the {@code OTEL_*} variables mean to the console, with the real SDK and a real receiver. */
class OtelSettingsTest {
    private static final String ENDPOINT = "OTEL_EXPORTER_OTLP_ENDPOINT";
    private static final String PROTOCOL = "OTEL_EXPORTER_OTLP_PROTOCOL";
    private static final String INTERVAL = "OTEL_METRIC_EXPORT_INTERVAL";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<ReceivedRequest> received = new CopyOnWriteArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<JavaProcess> processes = new ArrayList<>();
    private OtlpReceiver receiver;

    @TempDir
    private Path directory;

    @BeforeEach
    void start() throws IOException {
        receiver = OtlpReceiver.start(received::add);
    }

    @AfterEach
    void stop() {
        processes.forEach(JavaProcess::kill);
        receiver.close();
    }

    @ParameterizedTest
    @MethodSource("dev.clienttelemetry.testing.receiver.OtelVariables#all")
    void aVariableMeansTheSameAsInThePlugin(OtelVariables variables) {
        // Closing exports the metrics.
        Export.start(variables.environment(receiver), log::add).close();

        variables.expectation().accept(firstRequest());
    }

    @Test
    void theNameOfAnExporterMayBeInUpperCase() {
        Export.start(
                        Map.of(
                                ENDPOINT,
                                receiver.grpcEndpoint().toString(),
                                "OTEL_METRICS_EXPORTER",
                                "OTLP",
                                "OTEL_LOGS_EXPORTER",
                                "NONE"),
                        log::add)
                .close();

        assertThat(firstRequest().points()).isNotEmpty();
    }

    @Test
    void eachSignalHasOnlyTheCredentialsOfItsOwnEndpoint() {
        Map<String, String> settings = Map.of(
                "otel.exporter.otlp.endpoint", "http://a:b@collector:4317",
                "otel.exporter.otlp.metrics.endpoint", "http://backend/metrics@home",
                "otel.exporter.otlp.logs.headers", "tenant=a");

        assertThat(OtelSettings.basicAuthentication(DefaultConfigProperties.createFromMap(settings)))
                .isEqualTo(Map.of("otel.exporter.otlp.logs.headers", "tenant=a,authorization=Basic%20YTpi"));
    }

    @Test
    @Tag("extended")
    void theCredentialsOfTheEndpointAreHiddenInAResponse() throws Exception {
        receiver.answerWith(request -> new Answer.Http(
                401, Map.of(), "no such user: " + request.headers().get("authorization") + " is me:hunter2"));

        JavaProcess export = startProcess(Map.of(
                ENDPOINT, "http://me:hunter2@" + receiver.httpEndpoint().getAuthority(), PROTOCOL, "http/protobuf"));

        assertThat(awaitOutput(export, "no such user")).doesNotContain("hunter2", "bWU6aHVudGVyMg");
        assertThat(firstRequest().headers()).containsEntry("authorization", "Basic bWU6aHVudGVyMg==");
    }

    @Test
    @Tag("extended")
    void aSystemPropertyOverridesAVariableUnlessItIsEmpty() throws IOException {
        startProcess(
                Map.of(
                        ENDPOINT,
                        receiver.httpEndpoint().toString(),
                        PROTOCOL,
                        "grpc",
                        "OTEL_EXPORTER_OTLP_HEADERS",
                        "api-key=ab+cd",
                        "OTEL_EXPORTER_OTLP_COMPRESSION",
                        "",
                        "OTEL_JAVA_DISABLED_RESOURCE_PROVIDERS",
                        ""),
                "-Dotel.exporter.otlp.protocol=HTTP/PROTOBUF",
                "-Dotel.exporter.otlp.headers=",
                "-Dotel.service.name=");

        assertThat(firstRequest().headers()).containsEntry("api-key", "ab+cd");
        assertThat(firstRequest().points().get(0).resource())
                .containsEntry("service.name", "client-metrics-console")
                .doesNotContainKey("service.instance.id");
    }

    @Test
    @Tag("extended")
    void anInvalidFileIsNamedByTheSettingInForce() throws Exception {
        JavaProcess export = startProcess(
                Map.of(
                        ENDPOINT,
                        "https://localhost:1",
                        "OTEL_EXPORTER_OTLP_CERTIFICATE",
                        "overridden.pem",
                        "OTEL_EXPORTER_OTLP_METRICS_CERTIFICATE",
                        ""),
                "-Dotel.exporter.otlp.certificate=missing.pem");

        await().atMost(PATIENCE).until(() -> !export.isAlive());
        assertThat(export.err()).contains("files in -Dotel.exporter.otlp.certificate: ", "missing.pem");
    }

    @Test
    void aPasswordThatBreaksTheUrlIsNotQuoted() {
        assertThatThrownBy(() -> new OtlpExport(
                        Map.of("otel.exporter.otlp.endpoint", "http://u:zq/xyzzy@localhost:1"), line -> {}))
                .hasMessageContaining("Percent-encode")
                .message()
                .doesNotContain("zq", "xyzzy");
        new OtlpExport(Map.of("otel.exporter.otlp.endpoint", "http://u:zq%2Fxyzzy@localhost:1"), line -> {}).close();
    }

    @Test
    @Tag("extended")
    void theHintForAProxyAppliesToTheEndpointInForceAndWorks() throws Exception {
        Map<String, String> environment = Map.of(
                "HTTP_PROXY",
                receiver.httpEndpoint().toString(),
                ENDPOINT,
                "https://logs.invalid",
                PROTOCOL,
                "http/protobuf",
                "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT",
                "http://metrics.invalid/v1/metrics",
                "OTEL_JAVA_EXPORTER_OTLP_RETRY_DISABLED",
                "true");
        assertThat(awaitOutput(startProcess(environment), "CLIENT_METRICS_OPTS"))
                .contains("-Dhttp.proxyHost and -Dhttp.proxyPort");

        startProcess(environment, "-Dhttp.proxyHost=127.0.0.1", "-Dhttp.proxyPort=" + receiver.httpPort());

        assertThat(firstRequest().headers()).containsEntry("host", "metrics.invalid");
    }

    /** Holds the warning in console.md. If a new SDK fails this test, delete both. */
    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303})
    @SuppressWarnings("try")
    void aRedirectLosesTheDataWithoutAWarningAndPassesOnTheHeaders(int status) throws IOException {
        List<String> redirected = new CopyOnWriteArrayList<>();
        HttpServer target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        target.createContext("/", exchange -> {
            try (exchange) {
                redirected.add(exchange.getRequestMethod() + " "
                        + exchange.getRequestBody().readAllBytes().length + " "
                        + exchange.getRequestHeaders().getFirst("api-key"));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        target.start();
        receiver.answerWith(request -> new Answer.Http(
                status,
                Map.of("Location", "http://127.0.0.1:" + target.getAddress().getPort()),
                ""));
        Map<String, String> settings = Map.of(
                ENDPOINT,
                receiver.httpEndpoint().toString(),
                PROTOCOL,
                "http/protobuf",
                INTERVAL,
                "50",
                "OTEL_EXPORTER_OTLP_HEADERS",
                "api-key=secret");

        try (OtlpExport export = Export.start(settings, log::add)) {
            // The second export begins only after the first has ended.
            await().until(() -> redirected.size() >= 2);
        } finally {
            target.stop(0);
        }

        assertThat(redirected).containsOnly("GET 0 secret");
        assertThat(log).noneMatch(line -> line.contains("status code"));
    }

    private ReceivedRequest firstRequest() {
        await().atMost(PATIENCE).until(() -> !received.isEmpty());
        return received.get(0);
    }

    private JavaProcess startProcess(Map<String, String> environment, String... options) throws IOException {
        List<String> command = JavaProcess.shortLived(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Export.class.getName()));
        JavaProcess process = JavaProcess.start(directory, "export-" + processes.size(), command, environment);
        processes.add(process);
        return process;
    }

    private static String awaitOutput(JavaProcess process, String text) throws InterruptedException {
        assertThat(process.awaitOutput(text, PATIENCE))
                .as(process.out() + process.err())
                .isTrue();
        return process.out();
    }

    /** Exports the metrics of an empty fleet. As a process, it has its own environment and system properties. */
    static final class Export {
        private Export() {}

        public static void main(String[] arguments) throws InterruptedException {
            start(Map.of(INTERVAL, "200"), System.out::println);
            Thread.currentThread().join();
        }

        static OtlpExport start(Map<String, String> settings, Consumer<String> log) {
            Snapshot snapshot = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW)).snapshot(1000);
            OtlpExport export = new OtlpExport(settings, log);
            export.observe(() -> new MetricPoints(
                    snapshot, null, snapshot.coverage(), true, 0, URI.create("http://console/"), false));
            return export;
        }
    }
}
