/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import dev.clienttelemetry.gateway.Gateway;
import io.kroxylicious.proxy.authentication.Subject;
import io.kroxylicious.proxy.authentication.User;
import io.kroxylicious.proxy.filter.FilterContext;
import io.kroxylicious.proxy.filter.FilterDispatchExecutor;
import io.kroxylicious.proxy.filter.RequestFilterResult;
import io.kroxylicious.proxy.filter.ResponseFilterResult;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The filter for Kroxylicious 0.19 and later, which also provides the authenticated user. */
final class FiveParameterFilter extends ClientTelemetryFilter {
    FiveParameterFilter(Gateway gateway, GatewayMeters meters, FilterDispatchExecutor eventLoop) {
        super(gateway, meters, eventLoop);
    }

    @Override
    public CompletionStage<RequestFilterResult> onRequest(
            ApiKeys api, short version, RequestHeaderData header, ApiMessage request, FilterContext context) {
        return request(api, version, header, request, principal(context), context);
    }

    private static @Nullable String principal(FilterContext context) {
        Subject subject = context.authenticatedSubject();
        return subject == null || subject.isAnonymous()
                ? null
                : subject.uniquePrincipalOfType(User.class).map(User::name).orElse(null);
    }

    @Override
    public CompletionStage<ResponseFilterResult> onResponse(
            ApiKeys api, short version, ResponseHeaderData header, ApiMessage response, FilterContext context) {
        return response(header, response, context);
    }
}
