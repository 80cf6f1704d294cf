/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import static dev.clienttelemetry.gateway.protocol.TestBroker.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Tests the rows of KIP-1313's table "Post-KIP-1313" for GetTelemetrySubscriptions v0, and the same cases for
 * PushTelemetry v0.
 */
class HeaderAndBodyIdTest {
    private static final Uuid ABSENT = Uuid.ZERO_UUID;
    private static final Uuid ID_R = Uuid.randomUuid();
    private static final Uuid ID_H = Uuid.randomUuid();

    private final TestBroker broker = new TestBroker();

    private GetTelemetrySubscriptionsResponseData get(Uuid headerId, Uuid requestId) {
        return broker.requests.subscribe(
                new GetTelemetrySubscriptionsRequestData().setClientInstanceId(requestId), headerId, CLIENT);
    }

    private Errors push(Uuid headerId, Uuid requestId) {
        return Errors.forCode(broker.requests
                .push(
                        new PushTelemetryRequestData()
                                .setClientInstanceId(requestId)
                                .setSubscriptionId(broker.subscriptionId(requestId)),
                        headerId,
                        CLIENT)
                .errorCode());
    }

    @Test
    @DisplayName("header not present or 0, request 0: response UUID-B, NONE")
    void initial() {
        GetTelemetrySubscriptionsResponseData response = get(ABSENT, ABSENT);

        assertThat(response.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(response.clientInstanceId()).isNotEqualTo(Uuid.ZERO_UUID);
    }

    @Test
    @DisplayName("header not present or 0, request UUID-R: the table says 0, released Java clients need UUID-R")
    void nonInitial() {
        GetTelemetrySubscriptionsResponseData response = get(ABSENT, ID_R);

        assertThat(response.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(response.clientInstanceId()).isEqualTo(ID_R);
    }

    @Test
    @DisplayName("header UUID-H, request UUID-H: response 0, NONE")
    void bothEqual() {
        GetTelemetrySubscriptionsResponseData response = get(ID_H, ID_H);

        assertThat(response.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(response.clientInstanceId()).isEqualTo(Uuid.ZERO_UUID);
    }

    @Test
    @DisplayName("header UUID-H, request 0 or UUID-R != UUID-H: INVALID_REQUEST, and no instance is remembered")
    void contradiction() {
        for (Uuid requestId : new Uuid[] {ABSENT, ID_R}) {
            assertThat(get(ID_H, requestId).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
            assertThat(push(ID_H, requestId)).isEqualTo(Errors.INVALID_REQUEST);
        }

        assertThat(broker.requests.instanceCount()).isZero();
    }

    @Test
    void theIdOfAPushMustMatchTheHeaderIdIfThereIsOne() {
        assertThat(push(ABSENT, ID_R)).isEqualTo(Errors.NONE);
        assertThat(push(ID_H, ID_H)).isEqualTo(Errors.NONE);
    }
}
