/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import io.kroxylicious.proxy.filter.FilterContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Checks that a connection is authenticated by sending DescribeCluster on it to the upstream broker. A broker closes a
 * connection that sends this request before authenticating (after a SaslHandshake, it first responds with
 * ILLEGAL_SASL_STATE). A successful response or an authorization error therefore proves that the broker serves this
 * connection. ApiVersions and the SASL requests prove nothing, because brokers respond to them before authentication.
 */
final class AuthenticationProbe {
    /**
     * How long to wait for the response. A broker handles a connection's requests in order, so the probe may have to
     * wait for a consumer's fetch ({@code fetch.max.wait.ms}). Kroxylicious closes a connection whose request takes 20
     * s, and the worker needs the remaining time.
     */
    static final long TIMEOUT_MS = 14_000;

    private static final short VERSION = 0;

    private AuthenticationProbe() {}

    /**
     * Sends DescribeCluster. Must be called on the connection's event loop.
     *
     * @param context the connection's context
     * @param timer schedules the timeout
     * @return whether the upstream serves the connection and responded in time; completes on any thread
     */
    static CompletionStage<Boolean> send(FilterContext context, ScheduledExecutorService timer) {
        CompletableFuture<Boolean> served = new CompletableFuture<>();
        ScheduledFuture<?> deadline = timer.schedule(() -> served.complete(false), TIMEOUT_MS, TimeUnit.MILLISECONDS);
        context.<DescribeClusterResponseData>sendRequest(
                        new RequestHeaderData()
                                .setRequestApiKey(ApiKeys.DESCRIBE_CLUSTER.id)
                                .setRequestApiVersion(VERSION),
                        new DescribeClusterRequestData())
                .whenComplete((answer, failure) -> {
                    deadline.cancel(false);
                    served.complete(failure == null && answer != null && isServed(answer));
                });
        return served;
    }

    private static boolean isServed(DescribeClusterResponseData answer) {
        return answer.errorCode() == Errors.NONE.code()
                || answer.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code();
    }
}
