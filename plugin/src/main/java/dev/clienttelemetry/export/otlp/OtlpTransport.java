/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.metrics.Instrument;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.ConnectionPool;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * Sends requests with OkHttp, without retries and without following redirects. The caller bounds the requests in
 * flight.
 */
abstract class OtlpTransport implements AutoCloseable {
    /** The maximum length of an answer that is read. */
    static final int MAX_ANSWER_BYTES = 256 * 1024;

    /**
     * Headers that the sender or the protocol sets, so that the configuration cannot: the encoding of body and answer,
     * and those of one connection (RFC 9110, 7.6.1), which HTTP/2 does not have.
     */
    private static final Set<String> OWN_HEADERS = Set.of(
            "accept-encoding",
            "connection",
            "content-encoding",
            "content-length",
            "content-type",
            "encoding",
            "grpc-accept-encoding",
            "grpc-encoding",
            "grpc-timeout",
            "keep-alive",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    private static final String OTEL_USER_AGENT = "OTel-OTLP-Exporter-Java/";

    private final OtlpProtocol protocol;
    private final SenderSettings settings;
    private final Reachability reachability;
    private final Headers headers;
    private final ConnectionPool connections = new ConnectionPool(8, 1, TimeUnit.MINUTES);
    private final OtlpSocketFactory sockets;
    private final OkHttpClient client;
    private final ExecutorService threads;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Connection> silent = new AtomicReference<>();
    private volatile boolean closed;

    OtlpTransport(
            OtlpProtocol protocol,
            List<Protocol> protocols,
            SenderSettings settings,
            Headers extraHeaders,
            Reachability reachability) {
        this.protocol = protocol;
        this.settings = settings;
        this.reachability = reachability;
        this.headers = headers(settings.headers(), extraHeaders);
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

    private static OkHttpClient client(
            List<Protocol> protocols, SenderSettings settings, ConnectionPool connections, OtlpSocketFactory sockets) {
        Duration timeout = settings.timeout();
        // Read and write time out shortly before the call does. Only a read or write timeout makes OkHttp check with a
        // ping whether an HTTP/2 connection is alive; after a call timeout a dead one would stay in the pool, and the
        // next request would hang. Only then does it read an answer that came before the whole body was written.
        long slack = Math.min(1_000, timeout.toMillis() / 10);
        Duration stall = timeout.minusMillis(slack);
        OkHttpClient.Builder builder = new OkHttpClient.Builder()
                .protocols(protocols)
                .callTimeout(timeout)
                .connectTimeout(min(stall, settings.connectTimeout()))
                .readTimeout(stall)
                .writeTimeout(stall)
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .followSslRedirects(false)
                .connectionPool(connections)
                .socketFactory(sockets)
                .eventListenerFactory(call -> call.request().tag(CallTrace.class));
        if (settings.sslContext() != null && settings.trustManager() != null) {
            builder.sslSocketFactory(settings.sslContext().getSocketFactory(), settings.trustManager());
        }
        return builder.build();
    }

    private static Headers headers(Map<String, List<String>> configured, Headers extra) {
        Headers.Builder builder = new Headers.Builder();
        configured.forEach((name, values) -> {
            if (!isOwnHeader(name)) {
                values.stream()
                        .filter(value -> !value.startsWith(OTEL_USER_AGENT))
                        .forEach(value -> builder.add(name, value));
            }
        });
        for (String name : extra.names()) {
            if (builder.get(name) == null) {
                builder.set(name, extra.get(name));
            }
        }
        return builder.build();
    }

    /** Returns whether a header of this name is not taken from the configuration. */
    static boolean isOwnHeader(String name) {
        return OWN_HEADERS.contains(name.toLowerCase(Locale.ROOT));
    }

    private static Duration min(Duration a, Duration b) {
        return b == null || b.isZero() || a.compareTo(b) < 0 ? a : b;
    }

    final SenderSettings settings() {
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
            threads.execute(() -> deliver(onResult, answer(message, ownMetrics)));
        } catch (RejectedExecutionException e) {
            onResult.accept(ExportResult.of(ExportResult.Outcome.CANCELLED, Instrument.CANCELLED, "closed"));
        } catch (OutOfMemoryError e) {
            // The process has as many threads as it may have.
            onResult.accept(ExportResult.unexpected(e));
        }
    }

    private static void deliver(Consumer<ExportResult> onResult, ExportResult answer) {
        try {
            onResult.accept(answer);
        } catch (Throwable t) {
            // Out of memory, or a logger that throws in OpenTelemetry's exporter. The JVM would print it to stderr if
            // it ended the thread.
            return;
        }
    }

    /** Sends a request and always returns an answer: without one the batch would stay in flight forever. */
    private ExportResult answer(MessageWriter message, boolean ownMetrics) {
        try {
            return exchange(message, ownMetrics);
        } catch (Throwable t) {
            // The JVM would print it to stderr if it ended the thread.
            return ExportResult.unexpected(t);
        }
    }

    private ExportResult exchange(MessageWriter message, boolean ownMetrics) {
        CallTrace trace = new CallTrace(silent);
        long processedBefore = reachability.processed();
        ExportResult answer;
        try {
            Request.Builder request = new Request.Builder()
                    .url(settings.url())
                    .headers(headers)
                    .tag(CallTrace.class, trace)
                    .post(body(message));
            addHeaders(request);
            answer = exchange(client.newCall(request.build()), trace);
            if (answer.outcome() != ExportResult.Outcome.ACCEPTED) {
                answer = trace.throughProxy(answer);
            }
        } catch (Throwable t) {
            // The endpoint's state must include it.
            answer = ExportResult.unexpected(t);
        }
        if (closed && answer.outcome() != ExportResult.Outcome.ACCEPTED) {
            return answer.withOutcome(ExportResult.Outcome.CANCELLED, "");
        }
        try {
            reachability.answered(answer, processedBefore, ownMetrics);
        } catch (RuntimeException | Error e) {
            // Its log failed. The batch still needs its answer.
            return answer;
        }
        return answer;
    }

    private ExportResult exchange(Call call, CallTrace trace) {
        calls.add(call);
        if (closed) {
            call.cancel();
        }
        try (Response response = call.execute()) {
            return answer(response);
        } catch (IOException e) {
            return trace.failed(e, protocol, settings.timeout().toMillis());
        } finally {
            calls.remove(call);
        }
    }

    /** Adds the headers that the protocol asks for. */
    abstract void addHeaders(Request.Builder request);

    /** Returns the body of the request. */
    abstract RequestBody body(MessageWriter message);

    /** Reads the answer. */
    abstract ExportResult answer(Response response) throws IOException;

    /**
     * Cancels the requests in flight and frees threads and sockets. Waits a moment for the threads to end. Repeatable.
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
