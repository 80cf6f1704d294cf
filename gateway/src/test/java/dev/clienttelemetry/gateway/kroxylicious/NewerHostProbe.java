/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import io.kroxylicious.proxy.filter.FilterContext;
import io.kroxylicious.proxy.filter.RequestFilter;
import io.kroxylicious.proxy.filter.RequestFilterResult;
import io.kroxylicious.proxy.filter.ResponseFilter;
import io.kroxylicious.proxy.filter.ResponseFilterResult;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The program that {@link NewerHostTest} runs in a JVM with a newer Kroxylicious API and kafka-clients. It calls the
 * filter through the five-parameter method, as Kroxylicious 0.19 and later does, and prints the results.
 */
public final class NewerHostProbe {
    private NewerHostProbe() {}

    public static void main(String[] args) throws Exception {
        Method onRequest = RequestFilter.class.getMethod(
                "onRequest",
                ApiKeys.class,
                short.class,
                RequestHeaderData.class,
                ApiMessage.class,
                FilterContext.class);
        Method onResponse = ResponseFilter.class.getMethod(
                "onResponse",
                ApiKeys.class,
                short.class,
                ResponseHeaderData.class,
                ApiMessage.class,
                FilterContext.class);
        try (FilterHost host = new FilterHost(Path.of("").toAbsolutePath(), true, 1, 1 << 20)) {
            request(
                    onRequest,
                    host,
                    3,
                    new ApiVersionsRequestData().setClientSoftwareName("n").setClientSoftwareVersion("1"));
            ResponseFilterResult versions = (ResponseFilterResult) ((CompletionStage<?>) onResponse.invoke(
                            host.filter,
                            ApiKeys.API_VERSIONS,
                            (short) 3,
                            new ResponseHeaderData(),
                            FilterHost.apiVersions(),
                            FilterHost.context()))
                    .toCompletableFuture()
                    .get(2, TimeUnit.MINUTES);
            System.out.println("offered "
                    + ((ApiVersionsResponseData) versions.message()).apiKeys().size());
            GetTelemetrySubscriptionsResponseData subscription = (GetTelemetrySubscriptionsResponseData)
                    request(onRequest, host, 0, new GetTelemetrySubscriptionsRequestData())
                            .message();
            System.out.println("subscribed " + subscription.errorCode() + " " + subscription.requestedMetrics());
            PushTelemetryResponseData pushed = (PushTelemetryResponseData) request(
                            onRequest,
                            host,
                            0,
                            new PushTelemetryRequestData()
                                    .setClientInstanceId(subscription.clientInstanceId())
                                    .setSubscriptionId(subscription.subscriptionId())
                                    .setMetrics(FilterHost.payload()))
                    .message();
            System.out.println("pushed " + pushed.errorCode() + " " + host.pushes() + " of "
                    + host.labels().get("principal"));
            System.out.println("overrides "
                    + Stream.of(host.filter.getClass().getDeclaredMethods())
                            .filter(method -> method.getName().startsWith("on") && !method.isSynthetic())
                            .map(Method::getParameterCount)
                            .toList());
        }
    }

    private static RequestFilterResult request(Method onRequest, FilterHost host, int version, ApiMessage request)
            throws Exception {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        return (RequestFilterResult) ((CompletionStage<?>) onRequest.invoke(
                        host.filter,
                        api,
                        (short) version,
                        FilterHost.header(api, version),
                        request,
                        FilterHost.context()))
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES);
    }
}
