/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import dev.clienttelemetry.cli.tls.PemFiles;
import dev.clienttelemetry.core.connection.ReloadedFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.KeyStore;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/** Serves the routes with Jetty, and enforces access control. It does not depend on the content of the routes. */
public final class WebServer implements AutoCloseable {
    private static final int MAX_THREADS = 32;
    private static final int MAX_CONNECTIONS = 1000;
    private static final int MAX_HEADER_BYTES = 32 * 1024;
    private static final Set<String> PROBES = Set.of("healthz", "readyz");
    private static final Pattern LOOPBACK_HOST =
            Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[(::|0:0:0:0:0:0:0:)1]");
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
                    "default-src 'none'; script-src 'self' " + TrailingSlash.POLICY_SOURCE + ";"
                            + " style-src 'self'; img-src 'self'; connect-src 'self';"
                            + " form-action 'self'; base-uri 'none'; frame-ancestors 'none';"
                            + " require-trusted-types-for 'script'",
            "X-Content-Type-Options", "nosniff",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer",
            "Cache-Control", "no-store");

    private final ServerSettings settings;
    private final Consumer<String> log;
    private final @Nullable BasicAuthentication users;
    private final @Nullable ReloadedFiles<KeyStore> pem;
    private final SslContextFactory.Server tls = new SslContextFactory.Server();
    private final Server server = new Server(new QueuedThreadPool(MAX_THREADS, 4));
    private final ServerConnector connector;

    /** Reads the files of the settings and binds the port. */
    public WebServer(ServerSettings settings, Consumer<String> log) throws IOException {
        this.settings = settings;
        this.log = log;
        users = settings.basicAuthFile() == null ? null : new BasicAuthentication(settings.basicAuthFile());
        pem = settings.certificate() == null || settings.key() == null
                ? null
                : new ReloadedFiles<>(
                        List.of(settings.certificate(), settings.key()),
                        new PemFiles(settings.certificate(), settings.key())::load,
                        e -> log.accept("The previous certificate stays in use: " + e.getMessage()));
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        // Otherwise Jetty reuses earlier credentials of the same connection if they differ only in case.
        http.setHeaderCacheCaseSensitive(true);
        if (pem != null) {
            tls.setKeyStore(pem.current());
            tls.setKeyStorePassword(PemFiles.PASSWORD);
            // SNI is not checked, because probes and scrapers connect to an IP address that the certificate does not
            // name.
            http.addCustomizer(new SecureRequestCustomizer(false));
        }
        HttpConnectionFactory connections = new HttpConnectionFactory(http);
        connections.addEventListener(new SlowConnections(server.getScheduler()));
        connector = new ServerConnector(
                server, 1, 1, AbstractConnectionFactory.getFactories(pem == null ? null : tls, connections));
        connector.setIdleTimeout(SlowConnections.PERIOD.toMillis());
        connector.setHost(settings.address().getAddress().getHostAddress());
        connector.setPort(settings.address().getPort());
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
        try {
            connector.open();
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + connector.getHost() + ", port " + connector.getPort() + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage() + "; check --bind and --port",
                    e);
        }
    }

    public void start(Function<Location, Reply> routes) {
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws IOException {
                send(reply(request, response, routes), request, response);
                callback.succeeded();
                return true;
            }
        });
        // Jetty's own error page would echo the request.
        server.setErrorHandler((request, response, callback) -> {
            HEADERS.forEach(response.getHeaders()::put);
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain");
            Content.Sink.write(response, true, HttpStatus.getMessage(response.getStatus()) + "\n", callback);
            return true;
        });
        LifeCycle.start(server);
        if (pem != null) {
            scheduleReload();
        }
    }

    /** Returns the address of the overview on this machine. */
    public URI address() {
        InetSocketAddress address = settings.address();
        String host = address.getAddress().isAnyLocalAddress() ? "localhost" : address.getHostString();
        return URI.create((pem == null ? "http://" : "https://") + HostPort.normalizeHost(host) + ":"
                + connector.getLocalPort() + settings.pathPrefix() + "/");
    }

    private Reply reply(Request request, Response response, Function<Location, Reply> routes) {
        if (!isExpectedHost(Request.getServerName(request))) {
            return Reply.text(403, "Unexpected Host header. Use localhost, or name this host in --external-url.");
        }
        if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD")) {
            response.getHeaders().put(HttpHeader.ALLOW, "GET, HEAD");
            return Reply.text(405, "The console is read-only.");
        }
        String root = settings.pathPrefix() + "/";
        String fullPath = request.getHttpURI().getCanonicalPath();
        if (!fullPath.startsWith(root)) {
            if (fullPath.equals("/") || fullPath.equals(settings.pathPrefix())) {
                response.getHeaders().put(HttpHeader.LOCATION, root);
                return Reply.text(302, root);
            }
            return Reply.text(404, "Not found.");
        }
        String path = fullPath.substring(root.length());
        if (users != null
                && !PROBES.contains(path)
                && !users.accepts(request.getHeaders().get(HttpHeader.AUTHORIZATION))) {
            response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Basic realm=\"client-metrics\", charset=\"UTF-8\"");
            return Reply.text(401, "Authentication required.");
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        Request.extractQueryParameters(request).forEach(field -> parameters.put(field.getName(), field.getValue()));
        return routes.apply(new Location(path, parameters));
    }

    /** Prevents DNS rebinding, by which a third-party web page could read a server on the loopback address. */
    private boolean isExpectedHost(String host) {
        return !settings.address().getAddress().isLoopbackAddress()
                || LOOPBACK_HOST.matcher(host).matches()
                || host.equalsIgnoreCase(settings.address().getHostString())
                || settings.isExternalHost(host);
    }

    private static void send(Reply reply, Request request, Response response) throws IOException {
        response.setStatus(reply.status());
        HEADERS.forEach(response.getHeaders()::put);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, reply.contentType());
        OutputStream out = new BufferedOutputStream(Content.Sink.asOutputStream(response));
        if (reply.compressible()) {
            response.getHeaders().put(HttpHeader.VARY, HttpHeader.ACCEPT_ENCODING.asString());
        }
        if (reply.compressible() && acceptsGzip(request)) {
            response.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
            out = new BufferedOutputStream(new GZIPOutputStream(out));
        }
        reply.body().writeTo(out);
        // Not closed after a failure, because that would end a truncated body as if it were complete.
        out.close();
    }

    private static boolean acceptsGzip(Request request) {
        // Jetty omits the encodings whose quality is 0.
        return request.getHeaders().getQualityCSV(HttpHeader.ACCEPT_ENCODING).stream()
                .anyMatch("gzip"::equalsIgnoreCase);
    }

    private void scheduleReload() {
        server.getScheduler()
                .schedule(
                        () -> {
                            reloadCertificate();
                            scheduleReload();
                        },
                        Duration.ofMinutes(1));
    }

    void reloadCertificate() {
        try {
            KeyStore latest = Objects.requireNonNull(pem).current();
            if (!latest.equals(tls.getKeyStore())) {
                tls.reload(factory -> factory.setKeyStore(latest));
            }
        } catch (Exception e) {
            log.accept("Cannot use the renewed certificate: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
        connector.close();
    }
}
