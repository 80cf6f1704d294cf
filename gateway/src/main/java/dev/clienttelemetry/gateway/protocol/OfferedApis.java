/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import java.util.Collection;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Advertises version 0 of the two telemetry APIs to clients, regardless of what the upstream broker supports. */
public final class OfferedApis {
    private OfferedApis() {}

    /**
     * Adds the telemetry APIs to the upstream broker's ApiVersions response. An error response lists no APIs and is
     * left unchanged.
     *
     * @param response changed in place
     * @return false if telemetry cannot be offered, because the upstream lacks DescribeCluster and would close every
     *     connection on which the gateway sends that request
     */
    public static boolean offerTelemetry(ApiVersionsResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            return true;
        }
        if (response.apiKeys().find(ApiKeys.DESCRIBE_CLUSTER.id) == null) {
            return false;
        }
        offer(response.apiKeys(), ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS);
        offer(response.apiKeys(), ApiKeys.PUSH_TELEMETRY);
        return true;
    }

    private static void offer(ApiVersionCollection apis, ApiKeys api) {
        ApiVersion offered = apis.find(api.id);
        if (offered == null) {
            offered = new ApiVersion().setApiKey(api.id);
            // ApiVersionCollection's own add takes a type that has moved between Kafka's releases.
            ((Collection<ApiVersion>) apis).add(offered);
        }
        offered.setMinVersion((short) 0).setMaxVersion((short) 0);
    }
}
