/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs the arrival of the first push that contains a data point. If no push, or only empty pushes, arrive within ten
 * minutes, it warns once and lists the likely causes, because nothing else shows whether clients push at all on a new
 * installation. Workers may call {@link #received} concurrently; one thread calls {@link #check}.
 */
final class FirstPush {
    private static final long WARN_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Logger log;
    private final LongSupplier nanoClock;
    private final TelemetryMetrics metrics;
    private final long startNanos;
    private final AtomicBoolean arrived = new AtomicBoolean();
    private boolean warnedOfNone;
    private boolean warnedOfEmpty;
    private long notEmptyNanos;

    /**
     * Starts the ten-minute timer.
     *
     * @param metrics counts the pushes that do not reach {@link #received}, such as empty ones
     */
    FirstPush(Logger log, LongSupplier nanoClock, TelemetryMetrics metrics) {
        this.log = log;
        this.nanoClock = nanoClock;
        this.metrics = metrics;
        this.startNanos = nanoClock.getAsLong();
        this.notEmptyNanos = startNanos;
    }

    void received(ReceivedPush push) {
        if (arrived.get() || !arrived.compareAndSet(false, true)) {
            return;
        }
        Client client = push.client();
        log.info(
                "The first push of client metrics has arrived: client id {}, software {} {}, {} bytes",
                Quoted.orUnknown(client.clientId()),
                Quoted.orUnknown(client.softwareName()),
                Quoted.orUnknown(client.softwareVersion()),
                push.size());
    }

    /** Warns if no push has arrived in time. Call this about once a second. */
    void check() {
        if (arrived.get()) {
            return;
        }
        long now = nanoClock.getAsLong();
        long empty = metrics.counter(Instrument.PUSHES_EMPTY).total();
        if (empty == 0) {
            notEmptyNanos = now;
            // Pushes that were rejected or dropped are logged elsewhere.
            if (!metrics.hasReceivedPush() && !warnedOfNone && now - startNanos >= WARN_AFTER_NANOS) {
                warnedOfNone = true;
                log.warn("No client has pushed metrics to this broker within ten minutes. Likely causes: (1) No"
                        + " subscription matches; list them with kafka-client-metrics.sh --bootstrap-server"
                        + " ... --describe. (2) The clients cannot push: Java before 3.7, librdkafka before"
                        + " 2.5, or enable.metrics.push=false. (3) Java clients that connected before the"
                        + " plugin was installed do not push until they are restarted. (4) The clients are"
                        + " connected to other brokers, or through a proxy that hides the telemetry requests");
            }
        } else if (!warnedOfEmpty && now - notEmptyNanos >= WARN_AFTER_NANOS) {
            warnedOfEmpty = true;
            log.warn(
                    "Clients push, but for ten minutes every push was empty: {} pushes. Likely causes: (1) The subscriptions"
                            + " match no metric, for example because of a misspelt prefix; list them with kafka-client-metrics.sh"
                            + " --bootstrap-server ... --describe. (2) Another telemetry plugin runs first and consumes the payload;"
                            + " put dev.clienttelemetry.reporter.ClientTelemetryReceiverReporter first in metric.reporters, instead"
                            + " of ClientTelemetryReporter",
                    empty);
        }
    }
}
