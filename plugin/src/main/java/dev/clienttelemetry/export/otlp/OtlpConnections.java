/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.core.connection.ReloadedFiles;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.export.Reachability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Dns;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the HTTP client for each request, and periodically renews its connections. A busy connection never closes by
 * itself, so it would never pick up a change in DNS or behind a load balancer. OkHttp has no maximum connection age, so
 * the whole pool is replaced, and requests in flight finish in the old pool. Thread-safe.
 */
final class OtlpConnections {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpConnections.class);

    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /**
     * The maximum age while the endpoint is failing. It is not zero, so that an overloaded endpoint does not get a TLS
     * handshake with each request.
     */
    private static final long FAILING_MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final OtlpSettings settings;
    private final Reachability reachability;
    private final LongSupplier nanoClock;
    private final ReloadedFiles<OkHttpClient> tlsFiles;
    private final OtlpSocketFactory sockets;

    /** Replaced only under this object's lock. */
    private volatile OkHttpClient client;

    @GuardedBy("this")
    private long poolCreatedNanos;

    @GuardedBy("this")
    private TlsFiles tls;

    OtlpConnections(OtlpSettings settings, Reachability reachability, Dns dns, LongSupplier nanoClock) {
        this.settings = settings;
        this.tls = settings.tls();
        this.reachability = reachability;
        this.nanoClock = nanoClock;
        this.sockets = new OtlpSocketFactory(settings.callTimeout());
        this.tlsFiles = new ReloadedFiles<>(settings.tls().watched(), this::useTls, this::keepTls);
        this.client = clientWithoutTls(settings).dns(dns).socketFactory(sockets).build();
        this.poolCreatedNanos = nanoClock.getAsLong();
    }

    /**
     * Configures the client without TLS for now. Otherwise OkHttp would load the JVM's default trust store here, and a
     * failure would prevent the host from starting.
     */
    private static OkHttpClient.Builder clientWithoutTls(OtlpSettings settings) {
        boolean cleartextGrpc =
                settings.protocol() == OtlpProtocol.GRPC && !settings.url().isHttps();
        return new OkHttpClient.Builder()
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .protocols(
                        cleartextGrpc
                                ? List.of(Protocol.H2_PRIOR_KNOWLEDGE)
                                : List.of(Protocol.HTTP_2, Protocol.HTTP_1_1))
                .callTimeout(settings.callTimeout())
                .connectTimeout(settings.connectTimeout())
                .readTimeout(settings.timeout())
                .writeTimeout(settings.timeout())
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .followSslRedirects(false)
                .connectionPool(newPool())
                .eventListenerFactory(call -> call.request().tag(CallTrace.class));
    }

    private static ConnectionPool newPool() {
        return new ConnectionPool(8, 1, TimeUnit.MINUTES);
    }

    /** Returns the client for one request, with the latest valid TLS files. The caller must {@link #release} it. */
    synchronized OkHttpClient acquire() throws IOException {
        if (settings.url().isHttps()) {
            tlsFiles.current();
        }
        long now = nanoClock.getAsLong();
        boolean failing = reachability.state() == Reachability.State.UNREACHABLE;
        if (now - poolCreatedNanos >= (failing ? FAILING_MAX_AGE_NANOS : MAX_AGE_NANOS)) {
            OkHttpClient old = client;
            client = old.newBuilder().connectionPool(newPool()).build();
            poolCreatedNanos = now;
            release(old);
        }
        return client;
    }

    private synchronized OkHttpClient useTls(Function<Path, FileContent> files) throws IOException {
        TlsFiles current = tls.rechecked(files);
        client = current.applyTo(client, files);
        if (!current.equals(tls)) {
            LOG.info("TLS files that were ignored have become valid. Now using {}", current.paths());
        }
        tls = current;
        return client;
    }

    private synchronized void keepTls(Exception cause) {
        LOG.warn(
                "Cannot load the changed TLS files {}, so the previous ones stay in use: {}",
                tls.paths(),
                ExceptionText.text(cause));
    }

    CallTrace newTrace() {
        return new CallTrace(sockets);
    }

    /** Closes a client's idle connections if its pool was replaced. */
    void release(OkHttpClient used) {
        if (used.connectionPool() != client.connectionPool()) {
            used.connectionPool().evictAll();
        }
    }

    /** Closes all connections, also those in use. */
    void closeAll() {
        sockets.closeAll();
        client.connectionPool().evictAll();
    }
}
