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
 * Asks the upstream whether it serves a connection. A broker closes a connection that sends DescribeCluster before it is
 * authenticated; after a SaslHandshake it first answers ILLEGAL_SASL_STATE. So success or a missing permission proves that this
 * connection is served. Nothing else proves it: ApiVersions and the SASL requests are answered before authentication.
 */
final class AuthenticationProbe {
    /**
     * How long an answer may take. A broker answers the requests of a connection in turn, so this one waits for a consumer's
     * fetch ({@code fetch.max.wait.ms}). Kroxylicious closes a connection whose request takes 20 s; the worker needs the rest.
     */
    static final long TIMEOUT_MS = 14_000;

    private static final short VERSION = 0;

    private AuthenticationProbe() {}

    /**
     * Sends DescribeCluster. Called on the connection's event loop.
     *
     * @param context the connection's context
     * @param timer ends the wait
     * @return whether the upstream serves the connection and answered in time; completes on any thread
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
