/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.Uuid;

/** Runs a {@link Pipeline} on a simulated clock, from one start of a broker to the next stop. */
final class SimulatedBroker {
    /** Small enough that a long outage of the backend evicts pushes, as it does in a large fleet. */
    private static final long BUFFER_BYTES = 2 * 1024 * 1024;

    private final Pipeline pipeline;
    private final ExporterMetrics otlp;

    /** Starts the pipeline without its threads. The backend must answer at once. */
    SimulatedBroker(String nodeId, Temporality temporality, HostClock clock, Exporter backend) {
        this(
                nodeId,
                Map.of(
                        "otel.exporter.otlp.metrics.temporality.preference",
                        temporality.name(),
                        "client.telemetry.buffer.max.bytes",
                        BUFFER_BYTES),
                clock,
                List.of(backend));
    }

    /** Starts the pipeline with the given settings. One of the backends must have the name {@code otlp}. */
    SimulatedBroker(String nodeId, Map<String, ?> settings, HostClock clock, List<Exporter> backends) {
        ClientTelemetryConfig config = new ClientTelemetryConfig(settings);
        Random jitter = new Random(clock.nanos());
        pipeline = Pipeline.create(config, false, (ignored, otel) -> backends, clock, jitter::nextDouble);
        pipeline.assemble(nodeId, "cluster");
        otlp = pipeline.metrics().exporter("otlp");
    }

    void accept(long id, Client client, int pushIntervalMs, boolean terminating, byte[] payload) {
        pipeline.accept(new TestPush(new Uuid(1, id), client, terminating, pushIntervalMs, ByteBuffer.wrap(payload)));
    }

    TelemetryMetrics metrics() {
        return pipeline.metrics();
    }

    /** Does all the work that is due. */
    void tick() {
        long requests;
        do {
            requests = otlp.counter(Instrument.REQUESTS).total();
            pipeline.step();
        } while (otlp.counter(Instrument.REQUESTS).total() > requests);
    }

    /** Closes the pipeline as a broker does, which needs its threads, and returns the exporter's final counts. */
    ExporterMetrics stop() {
        pipeline.startThreads();
        pipeline.close();
        return otlp;
    }
}
