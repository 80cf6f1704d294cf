/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class OfferedApisTest {
    private static final short GET = ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS.id;
    private static final short PUSH = ApiKeys.PUSH_TELEMETRY.id;

    private static final short DESCRIBE_CLUSTER = ApiKeys.DESCRIBE_CLUSTER.id;

    private final ApiVersionsResponseData response = new ApiVersionsResponseData();

    OfferedApisTest() {
        response.apiKeys().add(new ApiVersion().setApiKey(DESCRIBE_CLUSTER));
    }

    @Test
    void anUpstreamWithoutTelemetryIsGivenVersion0OfBoth() {
        assertThat(OfferedApis.offerTelemetry(response)).isTrue();

        assertThat(response.apiKeys())
                .containsExactlyInAnyOrder(
                        new ApiVersion().setApiKey(DESCRIBE_CLUSTER),
                        new ApiVersion().setApiKey(GET),
                        new ApiVersion().setApiKey(PUSH));
    }

    @Test
    void theUpstreamsTelemetryVersionsAreReplaced() {
        response.apiKeys()
                .add(new ApiVersion().setApiKey(GET).setMinVersion((short) 1).setMaxVersion((short) 3));

        OfferedApis.offerTelemetry(response);

        assertThat(response.apiKeys())
                .containsExactlyInAnyOrder(
                        new ApiVersion().setApiKey(DESCRIBE_CLUSTER),
                        new ApiVersion().setApiKey(GET),
                        new ApiVersion().setApiKey(PUSH));
    }

    @Test
    void anErrorResponseIsNotModified() {
        response.setErrorCode(Errors.UNSUPPORTED_VERSION.code());

        assertThat(OfferedApis.offerTelemetry(response)).isTrue();

        assertThat(response.apiKeys()).hasSize(1);
    }

    /**
     * Before 2.8, a broker closes the connection when the gateway sends DescribeCluster to check the authentication.
     */
    @Test
    void anUpstreamWithoutDescribeClusterOffersNoTelemetry() {
        ApiVersionsResponseData old = new ApiVersionsResponseData();
        old.apiKeys().add(new ApiVersion().setApiKey(ApiKeys.FETCH.id));

        assertThat(OfferedApis.offerTelemetry(old)).isFalse();

        assertThat(old.apiKeys()).extracting(ApiVersion::apiKey).containsExactly(ApiKeys.FETCH.id);
    }
}
