/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import com.sun.net.httpserver.HttpServer;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives OTLP metrics over gRPC and over HTTP/protobuf on the loopback interface, with or without gzip. It does not
 * retain a request after it has called the listener and responded. Thread-safe; the listener is called on several
 * threads at once.
 *
 * <p>By default it rejects a whole request by the rules of {@link StrictBackend}. The listener does not get such a
 * request.
 */
public final class OtlpReceiver implements AutoCloseable {
    /** The largest message accepted over gRPC, in bytes: the default of collectors. */
    public static final int MAX_GRPC_MESSAGE_BYTES = 4 * 1024 * 1024;

    /** The largest body accepted over HTTP, decompressed, in bytes: the default of collectors. */
    public static final int MAX_HTTP_BODY_BYTES = 20 * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(OtlpReceiver.class);
    private static final long CLOSE_SECONDS = 5;

    private final ExecutorService threads;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Consumer<ReceivedRequest> listener;
    private final String scheme;
    private final Server grpc;
    private final HttpServer http;
    private final boolean strict;
    private final AtomicReference<String> firstRejection = new AtomicReference<>();
    private volatile boolean acceptsDeltas;
    private volatile Function<ReceivedRequest, Answer> answers = request -> Answer.ACCEPT;

    private OtlpReceiver(Builder builder) throws IOException {
        listener = builder.listener;
        strict = builder.strict;
        scheme = builder.tls == null ? "http" : "https";
        AtomicInteger number = new AtomicInteger();
        threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "otlp-receiver-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        grpc = NettyServerBuilder.forAddress(
                        new InetSocketAddress(builder.address, builder.grpcPort), credentials(builder.tls))
                .executor(threads)
                .maxInboundMessageSize(MAX_GRPC_MESSAGE_BYTES)
                .addService(ServerInterceptors.intercept(new GrpcMetricsService(this), new GrpcHeaders()))
                .build()
                .start();
        try {
            http = HttpMetricsHandler.serverAt(new InetSocketAddress(builder.address, builder.httpPort), builder.tls);
            http.createContext("/", new HttpMetricsHandler(this));
            http.setExecutor(threads);
            http.start();
        } catch (IOException e) {
            grpc.shutdownNow();
            throw e;
        }
    }

    /** Starts a strict receiver without TLS on free ports. */
    public static OtlpReceiver start(Consumer<ReceivedRequest> listener) throws IOException {
        return builder().listener(listener).start();
    }

    /** Returns a builder for a receiver. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the value of {@code otel.exporter.otlp.endpoint} for protocol {@code grpc}. */
    public URI grpcEndpoint() {
        return URI.create(scheme + "://127.0.0.1:" + grpcPort());
    }

    /** Returns the value of {@code otel.exporter.otlp.endpoint} for protocol {@code http/protobuf}. */
    public URI httpEndpoint() {
        return URI.create(scheme + "://127.0.0.1:" + httpPort());
    }

    /** Returns the port for gRPC. */
    public int grpcPort() {
        return grpc.getPort();
    }

    /** Returns the port for HTTP/protobuf. */
    public int httpPort() {
        return http.getAddress().getPort();
    }

    /**
     * Sets the function that chooses the response to each later request. It is called after the listener, on the
     * request's thread.
     */
    public void answerWith(Function<ReceivedRequest, Answer> decision) {
        answers = decision;
    }

    /** Accepts delta temporality from now on, like a backend that supports deltas. The other rules still apply. */
    public void acceptDeltas() {
        acceptsDeltas = true;
    }

    /** Returns the reason for the first rejection by the strict rules, if there was one. */
    public Optional<String> firstRejection() {
        return Optional.ofNullable(firstRejection.get());
    }

    /** Stops both servers, frees their ports and aborts stalled requests. The listener is not called afterwards. */
    @Override
    public void close() {
        closed.countDown();
        http.stop(0);
        grpc.shutdownNow();
        try {
            grpc.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            threads.shutdownNow();
            threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    Answer receive(ReceivedRequest request) {
        long now = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
        Optional<String> rejection =
                strict ? new StrictBackend(acceptsDeltas).rejection(request.message(), now) : Optional.empty();
        if (rejection.isPresent()) {
            if (firstRejection.compareAndSet(null, rejection.get())) {
                LOG.error("The receiver rejected a request: {}", rejection.get());
            }
            return request.transport() == Transport.GRPC
                    ? new Answer.Grpc(Status.INVALID_ARGUMENT.withDescription(rejection.get()), null)
                    : new Answer.Http(400, Map.of(), rejection.get());
        }
        listener.accept(request);
        return answers.apply(request);
    }

    void awaitClose() throws InterruptedException {
        closed.await();
    }

    private static ServerCredentials credentials(ReceiverTls tls) {
        if (tls == null) {
            return InsecureServerCredentials.create();
        }
        TlsServerCredentials.Builder credentials =
                TlsServerCredentials.newBuilder().keyManager(tls.keyManagers());
        if (tls.requiresClientCertificate()) {
            credentials.trustManager(tls.trustManagers()).clientAuth(TlsServerCredentials.ClientAuth.REQUIRE);
        }
        return credentials.build();
    }

    /** Configures a receiver. */
    public static final class Builder {
        private Consumer<ReceivedRequest> listener = request -> {};
        private ReceiverTls tls;
        private InetAddress address = InetAddress.getLoopbackAddress();
        private int grpcPort;
        private int httpPort;
        private boolean strict = true;

        private Builder() {}

        /** Sets the listener that gets every request before it is answered. There is none by default. */
        public Builder listener(Consumer<ReceivedRequest> listener) {
            this.listener = listener;
            return this;
        }

        /** Accepts every request that can be decoded, without the cost of checking it. */
        public Builder lenient() {
            this.strict = false;
            return this;
        }

        /** Enables TLS on both ports. It is disabled by default. */
        public Builder tls(ReceiverTls tls) {
            this.tls = tls;
            return this;
        }

        /** Listens on another loopback address. The endpoints still name 127.0.0.1. */
        public Builder address(InetAddress address) {
            this.address = address;
            return this;
        }

        /** Sets the port for gRPC. The default, 0, selects a free port. */
        public Builder grpcPort(int port) {
            this.grpcPort = port;
            return this;
        }

        /** Sets the port for HTTP/protobuf. The default, 0, selects a free port. */
        public Builder httpPort(int port) {
            this.httpPort = port;
            return this;
        }

        /**
         * Starts both servers.
         *
         * @throws IOException if a port cannot be allocated
         */
        public OtlpReceiver start() throws IOException {
            return new OtlpReceiver(this);
        }
    }
}
