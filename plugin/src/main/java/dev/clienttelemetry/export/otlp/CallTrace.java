/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.KnownSecrets;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.metrics.ErrorTypes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.EventListener;
import okhttp3.Protocol;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Explains a failed request by the stage that it reached and the type of the exception. Thread-safe. */
final class CallTrace extends EventListener {
    /** The {@code error.type} of a timeout in the semantic conventions. */
    private static final String TIMEOUT = "timeout";

    private static final int MAX_CAUSES = 16;
    private static final String CHECK_CLIENT_CERTIFICATE =
            "; if the endpoint requires mutual TLS, check otel.exporter.otlp.client.certificate; also check that ";

    private enum Stage {
        CONNECTING("no connection"),
        HANDSHAKE("no response to the TLS handshake"),
        SENDING("the request could not be sent"),
        WAITING("no response"),
        READING("the response was incomplete");

        private final String timeout;

        Stage(String timeout) {
            this.timeout = timeout;
        }
    }

    private final OtlpSocketFactory sockets;
    private volatile Stage stage = Stage.CONNECTING;
    private volatile boolean newConnection;
    private volatile Proxy proxy = Proxy.NO_PROXY;
    private volatile @Nullable Connection connection;
    private volatile int status;

    /** Creates the trace of one request. If a socket is closed after a timeout, its other requests fail too. */
    CallTrace(OtlpSocketFactory sockets) {
        this.sockets = sockets;
    }

    @Override
    public void connectStart(Call call, InetSocketAddress address, Proxy proxy) {
        newConnection = true;
        this.proxy = proxy;
    }

    @Override
    public void secureConnectStart(Call call) {
        stage = Stage.HANDSHAKE;
    }

    @Override
    public void connectionAcquired(Call call, Connection acquired) {
        stage = Stage.SENDING;
        connection = acquired;
        proxy = acquired.route().proxy();
    }

    @Override
    public void requestBodyEnd(Call call, long bytes) {
        stage = Stage.WAITING;
    }

    @Override
    public void responseHeadersEnd(Call call, Response response) {
        stage = Stage.READING;
        status = response.code();
    }

    ExportResult failed(IOException failure, OtlpSettings settings, KnownSecrets secrets) {
        if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
            // OkHttp throws an exception if this status does not come from a proxy.
            return OtlpResponses.http(status, null, "", Instant.EPOCH);
        }
        Duration limit = stage == Stage.CONNECTING ? settings.connectTimeout() : settings.timeout();
        String within = " within " + limit.toMillis() + " ms";
        Connection used = connection;
        int port = used == null ? 0 : used.socket().getLocalPort();
        if (causes(failure).anyMatch(InterruptedIOException.class::isInstance)) {
            if (used != null) {
                sockets.timedOutPort = port;
            }
            String detail = stage.timeout + within + (lacksHttp2(settings) ? OtlpResponses.ENABLE_ALPN : "");
            return ExportResult.of(used == null ? Outcome.RETRY : Outcome.TIMEOUT, TIMEOUT, detail);
        }
        boolean stale = used != null && !newConnection && stage != Stage.READING;
        if (stale && port == sockets.timedOutPort) {
            return ExportResult.of(
                    Outcome.STALE_CONNECTION, TIMEOUT, "an earlier request on the connection got no response" + within);
        }
        return explain(stale ? Outcome.STALE_CONNECTION : Outcome.RETRY, failure, settings, secrets);
    }

    /**
     * Adds the proxy to the detail, because it may have caused the failure. If a direct connection could not be
     * established, it points out a proxy variable that has no effect.
     */
    ExportResult withProxyDetail(ExportResult result, OtlpSettings settings) {
        if (!(proxy.address() instanceof InetSocketAddress address)) {
            return settings.properties()
                    .proxyVariables()
                    .remedy(settings.url().isHttps())
                    .filter(remedy -> stage == Stage.CONNECTING)
                    .map(remedy -> result.withDetail(result.detail() + "; " + remedy))
                    .orElse(result);
        }
        String detail = status == HttpURLConnection.HTTP_PROXY_AUTH
                ? "HTTP 407; the plugin sends no credentials to a proxy"
                : result.detail();
        return result.withDetail("through the proxy " + Quoted.line(address.getHostString()) + ":" + address.getPort()
                + " (set in the JVM): " + detail);
    }

    private ExportResult explain(Outcome outcome, IOException failure, OtlpSettings settings, KnownSecrets secrets) {
        String reason = causes(failure)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner)
                // OkHttp quotes a response that it cannot parse.
                .map(secrets::hidden)
                .map(Quoted::line)
                .orElse(failure.getClass().getSimpleName());
        String cause = evidentCause(failure, reason, settings);
        if (cause != null) {
            return ExportResult.of(outcome, ErrorTypes.of(failure), cause);
        }
        if (isOpeningTunnel()) {
            return ExportResult.of(
                    outcome,
                    ExportResult.CONNECTION_CLOSED,
                    "the proxy did not connect to the endpoint: " + reason
                            + "; check the proxy, or add the endpoint's host to the JVM's http.nonProxyHosts");
        }
        if (lacksHttp2(settings)) {
            // The reason would only quote the HTTP/2 frames that OkHttp has tried to read as text.
            return ExportResult.of(
                    outcome,
                    ExportResult.CONNECTION_CLOSED,
                    "the connection broke before a response arrived" + OtlpResponses.ENABLE_ALPN);
        }
        // With TLS 1.3, a client learns only after its handshake that its certificate was rejected.
        String speaks = "the endpoint speaks " + settings.protocol().description();
        return ExportResult.of(
                outcome,
                ExportResult.CONNECTION_CLOSED,
                "the connection broke before a response arrived: " + reason
                        + (settings.url().isHttps()
                                ? CHECK_CLIENT_CERTIFICATE + speaks
                                : "; check that " + speaks + " without TLS"));
    }

    /** Returns null if a new connection broke before its first response, in which case the exception varies by chance. */
    private @Nullable String evidentCause(IOException failure, String reason, OtlpSettings settings) {
        if (failure instanceof UnknownHostException) {
            return "unknown host";
        }
        if (failure instanceof ConnectException || failure instanceof NoRouteToHostException) {
            return reason.toLowerCase(Locale.ROOT);
        }
        if (failure instanceof SSLPeerUnverifiedException) {
            return "TLS handshake failed: the endpoint's certificate is not for "
                    + settings.url().host();
        }
        if (causes(failure).anyMatch(CertificateException.class::isInstance)) {
            return "TLS handshake failed: " + reason + "; check otel.exporter.otlp.certificate";
        }
        if (stage == Stage.HANDSHAKE) {
            return "TLS handshake failed: " + reason + CHECK_CLIENT_CERTIFICATE + "the endpoint speaks TLS";
        }
        boolean tls = settings.url().isHttps();
        if (!newConnection || stage == Stage.READING || (tls && stage == Stage.CONNECTING && !isOpeningTunnel())) {
            return "the connection broke: " + reason;
        }
        return null;
    }

    /** OkHttp falls back to HTTP/1.1 if the TLS handshake does not select HTTP/2. Without TLS, gRPC has no fallback. */
    private boolean lacksHttp2(OtlpSettings settings) {
        Connection used = connection;
        return settings.protocol() == OtlpProtocol.GRPC && used != null && used.protocol() == Protocol.HTTP_1_1;
    }

    private boolean isOpeningTunnel() {
        return stage == Stage.CONNECTING && proxy.type() != Proxy.Type.DIRECT;
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
