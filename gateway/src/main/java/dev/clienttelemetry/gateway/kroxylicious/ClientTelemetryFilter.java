/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.gateway.Gateway;
import dev.clienttelemetry.gateway.PendingPayloads;
import dev.clienttelemetry.gateway.Workers;
import dev.clienttelemetry.gateway.protocol.ClientInstanceIdHeader;
import dev.clienttelemetry.gateway.protocol.ConnectionClientInstanceId;
import dev.clienttelemetry.gateway.protocol.ConnectionInstances;
import dev.clienttelemetry.gateway.protocol.InvalidHeaderException;
import dev.clienttelemetry.gateway.protocol.OfferedApis;
import io.kroxylicious.proxy.filter.FilterContext;
import io.kroxylicious.proxy.filter.FilterDispatchExecutor;
import io.kroxylicious.proxy.filter.RequestFilter;
import io.kroxylicious.proxy.filter.RequestFilterResult;
import io.kroxylicious.proxy.filter.ResponseFilter;
import io.kroxylicious.proxy.filter.ResponseFilterResult;
import java.lang.reflect.Constructor;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Filters one connection. It advertises the telemetry APIs, responds to their requests, and applies KIP-1313's header
 * rule if that is enabled.
 *
 * <p>The gateway cannot tell by itself which clients are authenticated, so it responds to a telemetry request only
 * after the upstream broker has responded to an {@link AuthenticationProbe} on the same connection.
 *
 * <p>The filter runs on the connection's event loop and handles one request at a time. While a response is pending,
 * Kroxylicious holds back the connection's later requests, which preserves their order.
 *
 * <p>{@code onRequest} and {@code onResponse} have four parameters up to Kroxylicious 0.18, and five from 0.19 on. The
 * newer versions warn about filters that override the old methods, so there is a subclass for each signature.
 */
abstract class ClientTelemetryFilter implements RequestFilter, ResponseFilter {
    private static final Constructor<? extends ClientTelemetryFilter> CONSTRUCTOR = constructor();
    private static final short FIRST_API_VERSIONS_WITH_SOFTWARE = 3;
    private static final ByteBuffer NO_PAYLOAD = ByteBuffer.allocate(0);

    private final Gateway gateway;
    private final GatewayMeters meters;
    private final FilterDispatchExecutor eventLoop;
    private final boolean headerRule;
    private final ConnectionClientInstanceId connectionId;
    private final ConnectionInstances instances = new ConnectionInstances();
    private final Workers.Lane lane = new Workers.Lane();
    /**
     * The connection's client. Its strings are truncated, because even an unauthenticated client can send names of up
     * to 32 KiB.
     */
    private Client client =
            Client.of(null, ClientInformation.EMPTY.softwareName(), ClientInformation.EMPTY.softwareVersion());

    ClientTelemetryFilter(Gateway gateway, GatewayMeters meters, FilterDispatchExecutor eventLoop) {
        this.gateway = gateway;
        this.meters = meters;
        this.eventLoop = eventLoop;
        this.headerRule = gateway.settings().headerRule();
        this.connectionId = new ConnectionClientInstanceId(gateway.settings().headerIdMayBeOmitted());
    }

    /** Creates the filter for a connection, using the subclass that matches this version of Kroxylicious. */
    static ClientTelemetryFilter of(Gateway gateway, GatewayMeters meters, FilterDispatchExecutor eventLoop) {
        try {
            return CONSTRUCTOR.newInstance(gateway, meters, eventLoop);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create the filter", e);
        }
    }

    private static Constructor<? extends ClientTelemetryFilter> constructor() {
        boolean fiveParameters = Stream.of(RequestFilter.class.getMethods())
                .anyMatch(method -> method.getName().equals("onRequest") && method.getParameterCount() == 5);
        // Load the subclass by name, because FiveParameterFilter is compiled after this class, against the newer API.
        String name = fiveParameters ? "FiveParameterFilter" : "FourParameterFilter";
        try {
            return Class.forName(ClientTelemetryFilter.class.getPackageName() + '.' + name)
                    .asSubclass(ClientTelemetryFilter.class)
                    .getDeclaredConstructor(Gateway.class, GatewayMeters.class, FilterDispatchExecutor.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the jar has no class " + name, e);
        }
    }

    @Override
    public boolean shouldHandleRequest(ApiKeys api, short version) {
        return api == ApiKeys.API_VERSIONS
                || api == ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS
                || api == ApiKeys.PUSH_TELEMETRY
                || (headerRule && ConnectionClientInstanceId.appliesTo(api.requestHeaderVersion(version)));
    }

    @Override
    public boolean shouldHandleResponse(ApiKeys api, short version) {
        return api == ApiKeys.API_VERSIONS;
    }

    /**
     * Handles a request.
     *
     * @param principal the name of the authenticated user
     */
    final CompletionStage<RequestFilterResult> request(
            ApiKeys api,
            short version,
            RequestHeaderData header,
            ApiMessage request,
            @Nullable String principal,
            FilterContext context) {
        if (client.clientId() == null) {
            // Remember the client id, because later requests may omit it (KIP-1313).
            client = Client.of(header.clientId(), client.softwareName(), client.softwareVersion());
        }
        Uuid headerId;
        try {
            headerId = headerRule ? headerId(api.requestHeaderVersion(version), header) : Uuid.ZERO_UUID;
        } catch (InvalidHeaderException e) {
            return violation(e, api, version, header, request, context);
        }
        return switch (api) {
            case API_VERSIONS -> {
                readSoftware(version, (ApiVersionsRequestData) request);
                yield context.forwardRequest(header, request);
            }
            case GET_TELEMETRY_SUBSCRIPTIONS ->
                subscribe(
                        version, headerId, (GetTelemetrySubscriptionsRequestData) request, client(principal), context);
            case PUSH_TELEMETRY ->
                push(version, headerId, (PushTelemetryRequestData) request, client(principal), context);
            default -> context.forwardRequest(header, request);
        };
    }

    private Uuid headerId(short headerVersion, RequestHeaderData header) throws InvalidHeaderException {
        Uuid id = connectionId.check(headerVersion, ClientInstanceIdHeader.read(header));
        // Remove the id, because a broker with the same rule would reject the requests that the proxy and the gateway
        // send without one.
        ClientInstanceIdHeader.remove(header);
        return id;
    }

    /** Remembers the client's software unless a broker would reject its name or version (KIP-511). */
    private void readSoftware(short version, ApiVersionsRequestData request) {
        if (version >= FIRST_API_VERSIONS_WITH_SOFTWARE
                && new ApiVersionsRequest(request, FIRST_API_VERSIONS_WITH_SOFTWARE).isValid()) {
            client = Client.of(client.clientId(), request.clientSoftwareName(), request.clientSoftwareVersion());
        }
    }

    private Client client(@Nullable String principal) {
        return client.withPrincipal(principal == null ? null : KafkaPrincipal.USER_TYPE + ":" + principal);
    }

    private CompletionStage<RequestFilterResult> subscribe(
            short version,
            Uuid headerId,
            GetTelemetrySubscriptionsRequestData request,
            Client client,
            FilterContext context) {
        return respondIfServed(
                version,
                request.clientInstanceId(),
                NO_PAYLOAD,
                none -> gateway.requests().subscribe(request, headerId, client),
                error -> new GetTelemetrySubscriptionsResponseData().setErrorCode(error.code()),
                context);
    }

    private CompletionStage<RequestFilterResult> push(
            short version, Uuid headerId, PushTelemetryRequestData request, Client client, FilterContext context) {
        ByteBuffer payload = request.metrics() == null ? NO_PAYLOAD : request.metrics();
        // The size error is reported only after the other checks, but those do not need the bytes of an oversized
        // payload.
        boolean tooLarge = payload.remaining() > gateway.settings().telemetryMaxBytes();
        // The request must not retain the payload during the authentication probe; see PendingPayloads.
        request.setMetrics(null);
        return respondIfServed(
                version,
                request.clientInstanceId(),
                tooLarge ? NO_PAYLOAD : payload,
                kept -> gateway.requests()
                        .push(request.setMetrics(tooLarge ? gateway.tooLargePayload() : kept), headerId, client),
                error -> new PushTelemetryResponseData().setErrorCode(error.code()),
                context);
    }

    /**
     * Responds to a telemetry request if the upstream broker serves this connection, and closes the connection
     * otherwise.
     *
     * @param answer creates the response from the payload; called on a worker
     * @param errorResponse creates an error response
     */
    private CompletionStage<RequestFilterResult> respondIfServed(
            short version,
            Uuid instanceId,
            ByteBuffer payload,
            Function<ByteBuffer, ApiMessage> answer,
            Function<Errors, ApiMessage> errorResponse,
            FilterContext context) {
        long start = System.nanoTime();
        if (!instances.admits(instanceId)) {
            meters.instanceRejected();
            return respond(errorResponse.apply(Errors.THROTTLING_QUOTA_EXCEEDED), context);
        }
        PendingPayloads.Pending pending = gateway.pendingPayloads().add(payload);
        CompletionStage<RequestFilterResult> result = eventLoop
                .completeOnFilterDispatchThread(AuthenticationProbe.send(context, gateway.deadlines()))
                .thenCompose(served -> {
                    long back = System.nanoTime();
                    Optional<ByteBuffer> kept = pending.take();
                    CompletionStage<RequestFilterResult> next;
                    if (!served) {
                        next = notServed(context);
                    } else if (version != 0) {
                        next = respond(errorResponse.apply(Errors.UNSUPPORTED_VERSION), context);
                    } else if (kept.isEmpty()) {
                        next = respond(errorResponse.apply(Errors.THROTTLING_QUOTA_EXCEEDED), context);
                    } else {
                        next = work(kept.get(), answer, errorResponse, context);
                    }
                    meters.eventLoopTime(System.nanoTime() - back);
                    return next;
                });
        meters.eventLoopTime(System.nanoTime() - start);
        return result;
    }

    private CompletionStage<RequestFilterResult> work(
            ByteBuffer payload,
            Function<ByteBuffer, ApiMessage> answer,
            Function<Errors, ApiMessage> errorResponse,
            FilterContext context) {
        // Throttled clients retry after a push interval. After any other error they stop or retry at once.
        Supplier<ApiMessage> throttled = () -> errorResponse.apply(Errors.THROTTLING_QUOTA_EXCEEDED);
        Optional<CompletionStage<ApiMessage>> working =
                gateway.workers().submit(lane, payload.remaining(), () -> answer.apply(payload), throttled);
        if (working.isEmpty()) {
            return respond(throttled.get(), context);
        }
        return eventLoop.completeOnFilterDispatchThread(working.get()).thenCompose(response -> {
            long back = System.nanoTime();
            if (response instanceof GetTelemetrySubscriptionsResponseData subscription) {
                instances.register(subscription.clientInstanceId());
            }
            CompletionStage<RequestFilterResult> result = respond(response, context);
            meters.eventLoopTime(System.nanoTime() - back);
            return result;
        });
    }

    private static CompletionStage<RequestFilterResult> respond(ApiMessage response, FilterContext context) {
        return context.requestFilterResultBuilder()
                .shortCircuitResponse(response)
                .completed();
    }

    private CompletionStage<RequestFilterResult> notServed(FilterContext context) {
        meters.notServed();
        return context.requestFilterResultBuilder().withCloseConnection().completed();
    }

    /**
     * Responds with INVALID_REQUEST if the proxy can, and closes the connection, because for some APIs Kafka's own
     * error response carries no error code.
     */
    private CompletionStage<RequestFilterResult> violation(
            InvalidHeaderException violation,
            ApiKeys api,
            short version,
            RequestHeaderData header,
            ApiMessage request,
            FilterContext context) {
        meters.violation();
        gateway.log()
                .warn(
                        "header",
                        () -> "Closed the connection of client "
                                + (client.clientId() == null ? "" : Quoted.text(client.clientId()))
                                + ", because a request breaks KIP-1313's rule for client instance ids in headers: "
                                + api.name + " version " + version + " has " + violation.getMessage());
        try {
            return context.requestFilterResultBuilder()
                    .errorResponse(header, request, Errors.INVALID_REQUEST.exception())
                    .withCloseConnection()
                    .completed();
        } catch (RuntimeException e) {
            // The host has no error response for this request.
            return context.requestFilterResultBuilder().withCloseConnection().completed();
        }
    }

    /** Handles a response. */
    final CompletionStage<ResponseFilterResult> response(
            ResponseHeaderData header, ApiMessage response, FilterContext context) {
        if (response instanceof ApiVersionsResponseData apiVersions && !OfferedApis.offerTelemetry(apiVersions)) {
            gateway.log()
                    .warn(
                            "upstream",
                            "Clients are not offered telemetry, because the upstream does not support DescribeCluster (Kafka 2.8"
                                    + " and later). The gateway needs it to check that a client is authenticated");
        }
        return context.forwardResponse(header, response);
    }
}
