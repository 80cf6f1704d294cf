/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.message.Causes;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.metrics.Instrument;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.ConnectionPool;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.slf4j.LoggerFactory;

/**
 * Sends requests with OkHttp, without retries and without following redirects. The caller bounds the requests in
 * flight.
 */
abstract class OtlpTransport implements AutoCloseable {
    /** The maximum length of a response that is read. */
    static final int MAX_RESPONSE_BYTES = 256 * 1024;

    private static final long MAX_CONNECT_MILLIS = 10_000;

    private final RateLimitedLog limitedLog =
            new RateLimitedLog(LoggerFactory.getLogger(OtlpTransport.class), System::nanoTime);
    private final OtlpSettings settings;
    private final Reachability reachability;
    private final Headers headers;
    private final ConnectionPool connections = new ConnectionPool(8, 1, TimeUnit.MINUTES);
    private final OtlpSocketFactory sockets;
    private final ExecutorService threads;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Connection> timedOut = new AtomicReference<>();
    private volatile boolean closed;

    @GuardedBy("this")
    private OkHttpClient client;

    @GuardedBy("this")
    private String tlsVersion = "";

    OtlpTransport(List<Protocol> protocols, OtlpSettings settings, Reachability reachability) {
        this.settings = settings;
        this.reachability = reachability;
        this.headers = withUserAgent(settings.headers());
        this.sockets = new OtlpSocketFactory(settings.timeout());
        this.client = client(protocols, settings, connections, sockets);
        AtomicInteger number = new AtomicInteger();
        this.threads =
                new ThreadPoolExecutor(0, Integer.MAX_VALUE, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), r -> {
                    Thread thread = new Thread(r, "client-telemetry-send-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
    }

    static OtlpTransport create(OtlpSettings settings, Reachability reachability) {
        return settings.protocol() == OtlpProtocol.GRPC
                ? new GrpcTransport(settings, reachability, Clock.systemUTC())
                : new HttpTransport(settings, reachability, Clock.systemUTC());
    }

    private static OkHttpClient client(
            List<Protocol> protocols, OtlpSettings settings, ConnectionPool connections, OtlpSocketFactory sockets) {
        Duration timeout = settings.timeout();
        // Read and write time out shortly before the call does. Only a read or write timeout makes OkHttp check with a
        // ping whether an HTTP/2 connection is alive; after a call timeout a dead one would stay in the pool, and the
        // next request would hang. Only then does it read a response that came before the whole body was written.
        long slack = Math.min(1_000, timeout.toMillis() / 10);
        Duration stall = timeout.minusMillis(slack);
        return new OkHttpClient.Builder()
                .protocols(protocols)
                .callTimeout(timeout)
                .connectTimeout(Math.min(stall.toMillis(), MAX_CONNECT_MILLIS), TimeUnit.MILLISECONDS)
                .readTimeout(stall)
                .writeTimeout(stall)
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .followSslRedirects(false)
                .connectionPool(connections)
                .socketFactory(sockets)
                .eventListenerFactory(call -> call.request().tag(CallTrace.class))
                .build();
    }

    private static Headers withUserAgent(Headers configured) {
        String version = OtlpTransport.class.getPackage().getImplementationVersion();
        String name = "kafka-client-telemetry" + (version == null ? "" : "/" + version);
        return configured.get("User-Agent") != null
                ? configured
                : configured.newBuilder().set("User-Agent", name).build();
    }

    /** Returns a client with the latest valid TLS files. */
    private synchronized OkHttpClient currentClient() throws IOException, GeneralSecurityException {
        try {
            String version = settings.tls().version();
            if (!version.equals(tlsVersion)) {
                client = settings.tls().applyTo(client);
                tlsVersion = version;
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            if (tlsVersion.isEmpty()) {
                // The JVM's default trust must not replace the configured one.
                throw e;
            }
            limitedLog.warn(
                    "tls",
                    "Cannot load the changed TLS files " + settings.tls().paths()
                            + ", so the previous ones stay in use: " + Causes.text(e));
        }
        return client;
    }

    /** Writes the compressed message. Leaves the stream open, because OkHttp closes it. */
    static void gzip(MessageWriter message, OutputStream out) throws IOException {
        try (GZIPOutputStream compressed = new GZIPOutputStream(out) {
            @Override
            public void close() {
                def.end();
            }
        }) {
            message.writeMessage(compressed);
            compressed.finish();
        }
    }

    final OtlpSettings settings() {
        return settings;
    }

    /**
     * Sends a request, once. Returns at once and never throws.
     *
     * @param message an {@code ExportMetricsServiceRequest}
     * @param ownMetrics whether it has the plugin's own metrics instead of pushes
     * @param onResult called once, on another thread unless this is closed
     */
    final void send(MessageWriter message, boolean ownMetrics, Consumer<ExportResult> onResult) {
        try {
            threads.execute(() -> deliver(onResult, exchangeOrFail(message, ownMetrics)));
        } catch (RejectedExecutionException e) {
            onResult.accept(ExportResult.of(ExportResult.Outcome.CANCELLED, Instrument.CANCELLED, "closed"));
        } catch (OutOfMemoryError e) {
            // The process has as many threads as it may have.
            onResult.accept(ExportResult.unexpected(e));
        }
    }

    private static void deliver(Consumer<ExportResult> onResult, ExportResult result) {
        try {
            onResult.accept(result);
        } catch (Throwable t) {
            // The JVM would print it to stderr if it ended the thread.
            return;
        }
    }

    /** Sends a request and always returns a result: without one the batch would stay in flight forever. */
    private ExportResult exchangeOrFail(MessageWriter message, boolean ownMetrics) {
        try {
            return exchange(message, ownMetrics);
        } catch (Throwable t) {
            // The JVM would print it to stderr if it ended the thread.
            return ExportResult.unexpected(t);
        }
    }

    private ExportResult exchange(MessageWriter message, boolean ownMetrics) {
        CallTrace trace = new CallTrace(timedOut);
        long processedBefore = reachability.processed();
        ExportResult result;
        try {
            Request.Builder request = new Request.Builder()
                    .url(settings.url())
                    .headers(headers)
                    .tag(CallTrace.class, trace)
                    .post(body(message));
            prepare(request);
            result = exchange(currentClient().newCall(request.build()), trace);
            if (result.outcome() != ExportResult.Outcome.ACCEPTED) {
                result = trace.throughProxy(result);
            }
        } catch (Throwable t) {
            // The endpoint's state must include it.
            result = ExportResult.unexpected(t);
        }
        if (closed && result.outcome() != ExportResult.Outcome.ACCEPTED) {
            return result.withOutcome(ExportResult.Outcome.CANCELLED, "");
        }
        try {
            reachability.answered(result, processedBefore, ownMetrics);
        } catch (RuntimeException | Error e) {
            // Its log failed. The batch still needs its result.
            return result;
        }
        return result;
    }

    private ExportResult exchange(Call call, CallTrace trace) {
        calls.add(call);
        if (closed) {
            call.cancel();
        }
        try (Response response = call.execute()) {
            return interpret(response);
        } catch (IOException e) {
            return trace.failed(e, settings);
        } finally {
            calls.remove(call);
        }
    }

    /** Adds what the protocol requires. */
    abstract void prepare(Request.Builder request);

    /** Returns the body of the request. */
    abstract RequestBody body(MessageWriter message);

    /** Interprets the response. */
    abstract ExportResult interpret(Response response) throws IOException;

    /**
     * Cancels the requests in flight and frees threads and sockets. Waits a moment for the threads to end. Idempotent.
     */
    @Override
    public final void close() {
        closed = true;
        threads.shutdown();
        calls.forEach(Call::cancel);
        try {
            if (!threads.awaitTermination(500, TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
        connections.evictAll();
        sockets.closeAll();
    }
}
