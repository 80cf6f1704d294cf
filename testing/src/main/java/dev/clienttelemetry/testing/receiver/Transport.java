/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

/** The protocol over which a request arrived. */
public enum Transport {
    GRPC,
    HTTP_PROTOBUF
}
