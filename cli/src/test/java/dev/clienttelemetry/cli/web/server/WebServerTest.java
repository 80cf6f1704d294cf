/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.tls.PemFiles;
import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebServerTest {
    private static final InetSocketAddress LOOPBACK = ServerSettings.loopback(0).address();

    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private WebServer server;

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        if (server != null) {
            server.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:9999, 200",
        "127.0.0.1, 200",
        "[::1]:8080, 200",
        "ops.example.com, 200",
        "evil.example, 403",
        "localhost.evil.example, 403",
        "127.0.0.1.evil.example, 403"
    })
    void rejectsAnUnexpectedHostOnLoopback(String host, int status) throws IOException {
        start(new ServerSettings(LOOPBACK, "", URI.create("https://ops.example.com"), null, false, null, null));

        assertThat(send("GET /", "Host: " + host)).startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client_metrics:8080", "console.1234-ns:8080", "client_metrics", "[fd00::1]:8080"})
    void acceptsAnyHostThatABrowserDoesInTheExternalUrl(String host) throws IOException {
        start(new ServerSettings(LOOPBACK, "", URI.create("http://" + host + "/kafka"), null, false, null, null));

        assertThat(send("GET /", "Host: " + host)).startsWith("HTTP/1.1 200");
        assertThat(send("GET /", "Host: evil.example:8080")).startsWith("HTTP/1.1 403");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "console:8080",
                "ftp://a",
                "http:///a",
                "http://:80",
                "http://a:b",
                "http://a:0",
                "http://a:65536",
                "http://a_b:99999999999",
                "http://me@a_b",
                "http://a/?b"
            })
    void rejectsAnExternalUrlThatLinksCannotStartWith(String url) {
        assertThatThrownBy(() -> new ServerSettings(LOOPBACK, "", URI.create(url), null, false, null, null))
                .hasMessageStartingWith("--external-url must be a URL");
    }

    @Test
    void anotherAddressNeedsAuthenticationOrAProxy() {
        InetSocketAddress any = new InetSocketAddress(0);

        assertThatThrownBy(() -> new ServerSettings(any, "", null, null, false, null, null))
                .hasMessageContainingAll("--basic-auth-file", "--behind-proxy");
        assertThat(new ServerSettings(any, "", null, null, true, null, null).address())
                .isEqualTo(any);
    }

    @Test
    void onlyProbesWorkWithoutThePassword() throws IOException {
        Path users = Files.writeString(directory.resolve("users"), "# on call\nann:pä:ss\r\nbob:other\n");
        start(new ServerSettings(LOOPBACK, "", null, users, false, null, null));

        for (String path : List.of("/", "/metrics", "/api/v1/findings", "/healthz/../metrics", "/metrics?/healthz")) {
            assertThat(get(path)).startsWith("HTTP/1.1 401").contains("WWW-Authenticate: Basic");
        }
        assertThat(List.of(getAs("ann:other"), getAs("ann:"), getAs("")))
                .allMatch(reply -> reply.startsWith("HTTP/1.1 401"));
        assertThat(List.of(getAs("ann:pä:ss"), get("/healthz"), get("/readyz")))
                .allMatch(reply -> reply.startsWith("HTTP/1.1 200"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cret", "s3cret:", "ann:$2y$05$s3cret", "# s3cret"})
    void rejectsAnInvalidUserFileWithoutQuotingIt(String content) throws IOException {
        Path users = Files.writeString(directory.resolve("users"), content);

        assertThatThrownBy(() -> new BasicAuthentication(users))
                .hasMessageContaining("user:password")
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFFann:pass", "\uFEFF# on call\r\nann:pass"})
    void ignoresAByteOrderMarkInTheUserFile(String content) throws IOException {
        Path users = Files.writeString(directory.resolve("users"), content);
        start(new ServerSettings(LOOPBACK, "", null, users, false, null, null));

        assertThat(getAs("ann:pass")).startsWith("HTTP/1.1 200");
    }

    @Test
    void ignoresAByteOrderMarkInPemFiles() throws Exception {
        Certificates.Identity identity = new Certificates(directory).issue("console");
        for (Path file : List.of(identity.certificate(), identity.key())) {
            Files.writeString(file, "\uFEFF" + Files.readString(file));
        }

        assertThat(new PemFiles(identity.certificate(), identity.key())
                        .load(FileContent::of)
                        .size())
                .isOne();
    }

    @Test
    void servesUnderAPrefix() throws IOException {
        start(new ServerSettings(LOOPBACK, "/ops/kafka/", null, null, false, null, null));

        assertThat(get("/ops/kafka/topic?name=a%2F..%26b")).contains("topic {name=a/..&b}");
        assertThat(get("/ops/kafka")).startsWith("HTTP/1.1 302").contains("Location: /ops/kafka/");
        assertThat(get("/topic")).startsWith("HTTP/1.1 404");
    }

    @ParameterizedTest
    @CsvSource({"GET /, 200", "POST /, 405", "TRACE /, 405", "GET /?q=%zz<script>, 400", "GET /%2e%2e/<script>, 400"})
    void everyResponseHasThePolicyAndNoEcho(String request, int status) throws IOException {
        start(ServerSettings.loopback(0));

        assertThat(send(request, "Host: localhost"))
                .startsWith("HTTP/1.1 " + status)
                .contains("Content-Security-Policy: default-src 'none'", "nosniff")
                .doesNotContain("<script>", "unsafe-", "Jetty");
    }

    @Test
    void namesTheOptionIfThePortIsInUse() throws IOException {
        start(ServerSettings.loopback(0));

        assertThatThrownBy(() ->
                        new WebServer(ServerSettings.loopback(server.address().getPort()), log::add))
                .hasMessageContaining("--port");
    }

    @Test
    void usesARenewedCertificateOnceBothFilesAreReplaced() throws Exception {
        Certificates certificates = new Certificates(directory);
        Certificates.Identity first = certificates.issue("first");
        Certificates.Identity second = certificates.issue("second");
        start(new ServerSettings(LOOPBACK, "", null, null, false, first.certificate(), first.key()));

        Files.copy(second.certificate(), first.certificate(), StandardCopyOption.REPLACE_EXISTING);
        server.reloadCertificate();
        assertThat(subject(certificates)).contains("first");
        assertThat(log).singleElement().asString().contains("is not the key of");

        Files.copy(second.key(), first.key(), StandardCopyOption.REPLACE_EXISTING);
        server.reloadCertificate();
        assertThat(subject(certificates)).contains("second");
    }

    @Test
    void neverLogsAKeyThatIsInTheCertificateFile() throws Exception {
        Certificates.Identity files = new Certificates(directory).issue("first");
        start(new ServerSettings(LOOPBACK, "", null, null, false, files.certificate(), files.key()));
        String key = Files.readString(files.key());

        // A key that was copied from JSON is one line, which the JDK quotes as an illegal header.
        Files.writeString(files.certificate(), key.replace("\n", "\\n") + "\n" + Files.readString(files.certificate()));
        server.reloadCertificate();

        assertThat(log)
                .singleElement()
                .asString()
                .doesNotContain(key.lines().toList().get(1).substring(0, 16));
    }

    @Test
    @Tag("extended")
    void answersAgainAfterMoreConnectionsThanItsLimitHaveSentHeadersSlowly() throws Exception {
        start(ServerSettings.loopback(0));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            timer.scheduleWithFixedDelay(this::sendOneMoreByte, 0, 1, TimeUnit.SECONDS);
            connect(1005, "GET / HTTP/1.1\r\nHost: localhost\r\nSlow: ");

            assertHealthy();
        } finally {
            timer.shutdownNow();
        }
    }

    @Test
    @Tag("extended")
    void answersAgainAfterMoreClientsThanThreadsHaveStalled() throws Exception {
        CountDownLatch busy = new CountDownLatch(25);
        Reply endless = new Reply(200, "text/plain", out -> {
            busy.countDown();
            while (true) {
                out.write(new byte[8192]);
            }
        });
        server = new WebServer(ServerSettings.loopback(0), log::add);
        server.start(location -> location.path().equals("healthz") ? Reply.text(200, "ok") : endless);

        connect(35, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
        busy.await();

        assertHealthy();
    }

    private void connect(int count, String text) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket(LOOPBACK.getAddress(), server.address().getPort());
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            sockets.add(socket);
        }
    }

    private void sendOneMoreByte() {
        for (Socket socket : sockets) {
            try {
                socket.getOutputStream().write('a');
            } catch (IOException closedByTheServer) {
                sockets.remove(socket);
            }
        }
    }

    /** The deadline is below Jetty's default idle timeout. */
    private void assertHealthy() {
        await().atMost(Duration.ofSeconds(28)).ignoreExceptions().until(() -> get("/healthz")
                .startsWith("HTTP/1.1 200"));
    }

    private String subject(Certificates certificates) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(certificates.trustStore().toFile(), certificates.password()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(LOOPBACK.getAddress(), server.address().getPort())) {
            String subject = socket.getSession().getPeerPrincipal().getName();
            assertThat(exchange(socket, "GET /", "Host: localhost")).startsWith("HTTP/1.1 200");
            return subject;
        }
    }

    private void start(ServerSettings settings) throws IOException {
        server = new WebServer(settings, log::add);
        server.start(location -> Reply.text(200, location.path() + " " + location.parameters()));
    }

    private String get(String path) throws IOException {
        return send("GET " + path, "Host: localhost");
    }

    private String getAs(String credentials) throws IOException {
        String token = Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
        return send("GET /", "Host: localhost\r\nAuthorization: Basic " + token);
    }

    private String send(String request, String headers) throws IOException {
        try (Socket socket = new Socket(LOOPBACK.getAddress(), server.address().getPort())) {
            return exchange(socket, request, headers);
        }
    }

    private static String exchange(Socket socket, String request, String headers) throws IOException {
        String text = request + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
