/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.gateway.Gateway;
import dev.clienttelemetry.gateway.GatewaySettings;
import dev.clienttelemetry.gateway.PushedGauge;
import dev.clienttelemetry.gateway.Workers;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.kroxylicious.proxy.filter.FilterContext;
import io.kroxylicious.proxy.filter.FilterDispatchExecutor;
import io.kroxylicious.proxy.filter.RequestFilterResult;
import io.kroxylicious.proxy.filter.RequestFilterResultBuilder;
import io.kroxylicious.proxy.filter.filterresultbuilder.CloseOrTerminalStage;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestAndSize;

/**
 * Calls the filter of one connection in the same way as Kroxylicious. It only uses the API's interfaces, so that it
 * works with every version.
 */
final class FilterHost implements AutoCloseable {
    private static final String GAUGE = "org.apache.kafka.gauge";

    private final Queue<ReceivedPoint> points = new ConcurrentLinkedQueue<>();
    private final OtlpReceiver receiver = OtlpReceiver.start(request -> points.addAll(request.points()));
    final Gateway gateway;
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final GatewayMeters meters;
    final ClientTelemetryFilter filter;
    /** The upstream's response to the filter's own request. */
    volatile CompletionStage<? extends ApiMessage> upstream =
            CompletableFuture.completedFuture(new DescribeClusterResponseData());

    private int correlationId;

    FilterHost(Path directory, boolean headerRule, int workers, long waitingMaxBytes) throws IOException {
        this(directory, headerRule, workers, waitingMaxBytes, Map.of());
    }

    FilterHost(Path directory, boolean headerRule, int workers, long waitingMaxBytes, Map<String, String> more)
            throws IOException {
        Map<String, String> exporterConfig = new HashMap<>(more);
        exporterConfig.put(
                "otel.exporter.otlp.endpoint", receiver.grpcEndpoint().toString());
        exporterConfig.put("client.telemetry.batch.linger.ms", "50");
        Path subscriptions = directory.resolve("subscriptions.yaml");
        Files.writeString(subscriptions, "subscriptions:\n- name: all\n  metrics: ['*']\n  interval: 1m\n");
        gateway = Gateway.start(new GatewaySettings(
                UUID.randomUUID().toString(),
                exporterConfig,
                new GatewaySettings.Subscriptions(
                        "dev.clienttelemetry.subscription.ClientMetricsConfigProvider",
                        Map.of(),
                        subscriptions.toString(),
                        30_000),
                1000,
                100,
                headerRule,
                false,
                workers,
                waitingMaxBytes,
                null,
                null));
        meters = new GatewayMeters(registry, gateway);
        filter = connection();
    }

    /** Returns the filter of another connection. */
    ClientTelemetryFilter connection() {
        return ClientTelemetryFilter.of(gateway, meters, eventLoop());
    }

    /** Returns a valid payload. */
    static ByteBuffer payload() {
        return PushedGauge.of(GAUGE);
    }

    /** Returns how many pushes the plugin got. */
    long pushes() {
        return gateway.pipeline().metrics().exportTime().count();
    }

    /** Waits for a {@link #payload} at the backend and returns the labels of its client. */
    Map<String, String> labels() {
        return await().until(
                        () -> points.stream()
                                .filter(point -> point.name().equals(GAUGE))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .resource();
    }

    /** Returns all points at the backend. */
    List<ReceivedPoint> points() {
        return List.copyOf(points);
    }

    /** Keeps a worker busy until the latch is released. */
    void occupyWorker(CountDownLatch until) {
        assertThat(gateway.workers().submit(new Workers.Lane(), 0, () -> awaited(until), () -> false))
                .isPresent();
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static RequestHeaderData header(ApiKeys api, int version) {
        return new RequestHeaderData()
                .setRequestApiKey(api.id)
                .setRequestApiVersion((short) version)
                .setClientId("client-1");
    }

    /** Returns an upstream's ApiVersions response with the one API that the gateway needs. */
    static ApiVersionsResponseData apiVersions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        ((Collection<ApiVersion>) response.apiKeys()).add(new ApiVersion().setApiKey(ApiKeys.DESCRIBE_CLUSTER.id));
        return response;
    }

    /** Hands a request to the filter as Kroxylicious up to 0.18 does. */
    CompletableFuture<RequestFilterResult> request(RequestHeaderData header, ApiMessage request) {
        return request(filter, header, request);
    }

    /** Passes a request to the filter of another connection. */
    CompletableFuture<RequestFilterResult> request(
            ClientTelemetryFilter connection, RequestHeaderData header, ApiMessage request) {
        header.setCorrelationId(++correlationId);
        return connection
                .onRequest(ApiKeys.forId(request.apiKey()), header, request, context(() -> upstream))
                .toCompletableFuture();
    }

    /** Returns a context that builds results in the same way as Kroxylicious. */
    static FilterContext context() {
        return context(() -> CompletableFuture.completedFuture(new DescribeClusterResponseData()));
    }

    private static FilterContext context(Supplier<CompletionStage<? extends ApiMessage>> upstream) {
        return proxy(FilterContext.class, (self, method, arguments) -> switch (method.getName()) {
            case "sendRequest" -> {
                assertThat(((ApiMessage) arguments[1]).apiKey()).isEqualTo(ApiKeys.DESCRIBE_CLUSTER.id);
                assertThat(((RequestHeaderData) arguments[0]).requestApiVersion())
                        .isZero();
                yield upstream.get();
            }
            case "authenticatedSubject" -> subject();
            case "forwardRequest" ->
                CompletableFuture.completedFuture(
                        result((ApiMessage) arguments[0], (ApiMessage) arguments[1], false, false));
            case "forwardResponse" ->
                CompletableFuture.completedFuture(proxy(
                        io.kroxylicious.proxy.filter.ResponseFilterResult.class,
                        results((ResponseHeaderData) arguments[0], (ApiMessage) arguments[1], false, false)));
            case "requestFilterResultBuilder" -> builder();
            default -> throw new UnsupportedOperationException(method.toString());
        });
    }

    private static RequestFilterResultBuilder builder() {
        return proxy(RequestFilterResultBuilder.class, (self, method, arguments) -> switch (method.getName()) {
            case "errorResponse" -> stage(errorResponse((RequestHeaderData) arguments[0], (ApiMessage) arguments[1]));
            case "shortCircuitResponse" -> stage(result(null, (ApiMessage) arguments[0], true, false));
            case "withCloseConnection" -> stage(result(null, null, false, true));
            default -> throw new UnsupportedOperationException(method.toString());
        });
    }

    /** Builds Kafka's own error response, as Kroxylicious does. This throws for some requests. */
    private static RequestFilterResult errorResponse(RequestHeaderData header, ApiMessage request) {
        short version = header.requestApiVersion();
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer.allocate(request.size(cache, version));
        request.write(new ByteBufferAccessor(bytes), cache, version);
        bytes.flip();
        ApiMessage response = parse(ApiKeys.forId(request.apiKey()), version, bytes)
                .getErrorResponse(0, Errors.INVALID_REQUEST.exception())
                .data();
        return result(null, response, true, false);
    }

    /** The method has a different signature in Kafka 4.1. */
    private static AbstractRequest parse(ApiKeys api, short version, ByteBuffer bytes) {
        try {
            for (Method method : AbstractRequest.class.getMethods()) {
                if (method.getName().equals("parseRequest")) {
                    Class<?> body = method.getParameterTypes()[2];
                    Object readable = body == ByteBuffer.class ? bytes : new ByteBufferAccessor(bytes);
                    return ((RequestAndSize) method.invoke(null, api, version, readable)).request;
                }
            }
            throw new IllegalStateException("no parseRequest");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a subject of the newer API, which this class is not compiled against. */
    private static Object subject() throws ReflectiveOperationException {
        Class<?> principal = Class.forName("io.kroxylicious.proxy.authentication.Principal");
        Object user = Class.forName("io.kroxylicious.proxy.authentication.User")
                .getConstructor(String.class)
                .newInstance("alice");
        return Class.forName("io.kroxylicious.proxy.authentication.Subject")
                .getConstructor(Set.class)
                .newInstance(Set.of(principal.cast(user)));
    }

    private static Object stage(RequestFilterResult result) {
        return proxy(CloseOrTerminalStage.class, (self, method, arguments) -> switch (method.getName()) {
            case "withCloseConnection" -> stage(result(null, result.message(), result.shortCircuitResponse(), true));
            case "build" -> result;
            case "completed" -> CompletableFuture.completedFuture(result);
            default -> throw new UnsupportedOperationException(method.toString());
        });
    }

    private static RequestFilterResult result(
            ApiMessage header, ApiMessage message, boolean shortCircuit, boolean close) {
        return proxy(RequestFilterResult.class, results(header, message, shortCircuit, close));
    }

    private static InvocationHandler results(
            ApiMessage header, ApiMessage message, boolean shortCircuit, boolean close) {
        return (self, method, arguments) -> switch (method.getName()) {
            case "header" -> header;
            case "message" -> message;
            case "errorResponse" -> stage(errorResponse((RequestHeaderData) arguments[0], (ApiMessage) arguments[1]));
            case "shortCircuitResponse" -> shortCircuit;
            case "closeConnection" -> close;
            case "drop" -> false;
            case "toString" -> "header=" + header + " message=" + message + " close=" + close;
            default -> throw new UnsupportedOperationException(method.toString());
        };
    }

    private static FilterDispatchExecutor eventLoop() {
        return proxy(FilterDispatchExecutor.class, (self, method, arguments) -> {
            if (method.getName().equals("completeOnFilterDispatchThread")) {
                return ((CompletionStage<?>) arguments[0]).thenApply(value -> value);
            }
            throw new UnsupportedOperationException(method.toString());
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            try {
                return handler.invoke(self, method, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    @Override
    public void close() {
        meters.close();
        gateway.close();
        receiver.close();
    }
}
