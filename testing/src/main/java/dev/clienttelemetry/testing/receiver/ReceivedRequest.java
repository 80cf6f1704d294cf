/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.util.List;
import java.util.Map;

/**
 * One request as it arrived.
 *
 * @param transport the protocol over which it arrived
 * @param headers its headers; names in lower case, several values of one name joined by a comma and a space
 * @param message the decompressed message
 */
public record ReceivedRequest(Transport transport, Map<String, String> headers, ExportMetricsServiceRequest message) {

    /** Returns the request's data points of gauges and sums, in wire order. */
    public List<ReceivedPoint> points() {
        return ReceivedPoint.of(message);
    }
}
