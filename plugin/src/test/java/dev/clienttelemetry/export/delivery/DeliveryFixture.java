/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.OneExporter;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A delivery that is driven step by step, by a clock that the test sets. */
abstract class DeliveryFixture {
    static final int LINGER_MS = 500;
    static final int MAX_AGE_MS = 60_000;

    final ManualClock clock = new ManualClock();
    final Pushes pushes = new Pushes(clock);
    final TelemetryMetrics pluginMetrics = new TelemetryMetrics();
    final ExporterMetrics metrics = pluginMetrics.exporter("otlp");
    final OneExporter buffer = new OneExporter(1 << 20, pluginMetrics, clock);
    final Reachability reachability = new Reachability("http://backend", LoggerFactory.getLogger("test"), clock);
    final HeldRequests requests = new HeldRequests(reachability);
    DeliveryLoop exporter = exporter(100, 8);

    DeliveryLoop exporter(int batchMaxBytes, int inFlightMax) {
        return exporter(batchMaxBytes, inFlightMax, MAX_AGE_MS);
    }

    DeliveryLoop exporter(int batchMaxBytes, int inFlightMax, int maxAgeMs) {
        return exporter(new DeliverySettings(batchMaxBytes, LINGER_MS, maxAgeMs, inFlightMax), buffer, requests, clock);
    }

    DeliveryLoop exporter(Exporter destination, Logger log) {
        return exporter(settings(), buffer, destination, clock, log);
    }

    DeliveryLoop exporter(Exporter destination, LongSupplier brokenClock) {
        return exporter(settings(), buffer, destination, brokenClock);
    }

    static DeliverySettings settings() {
        return new DeliverySettings(100, LINGER_MS, MAX_AGE_MS, 8);
    }

    static DeliveryLoop exporter(
            DeliverySettings settings, OneExporter from, Exporter destination, LongSupplier nanoClock) {
        return exporter(settings, from, destination, nanoClock, LoggerFactory.getLogger(DeliveryLoop.class));
    }

    private static DeliveryLoop exporter(
            DeliverySettings settings, OneExporter from, Exporter destination, LongSupplier nanoClock, Logger log) {
        return new DeliveryLoop(settings, from.queue, destination, nanoClock, () -> 0.5, log);
    }

    void push(String... words) {
        for (String word : words) {
            push(buffer, word);
        }
    }

    void push(OneExporter to, String word) {
        assertThat(to.offer(Pushes.received(3))).isTrue();
        to.converted(to.take(), pushes.push(word));
    }

    ReceivedPush take() {
        return buffer.take();
    }

    void stepAfter(long millis) {
        clock.advanceMillis(millis);
        exporter.step();
    }

    @AfterEach
    void nothingKeepsTheQueueLocked() {
        assertThat(CompletableFuture.supplyAsync(buffer.queue::waiting).orTimeout(60, TimeUnit.SECONDS))
                .succeedsWithin(Duration.ofSeconds(60));
    }

    long dropped(PushDropReason reason) {
        return metrics.pushesDropped().total(reason);
    }

    void assertExported(long taken, Map<String, Integer> failed) {
        assertThat(metrics.counter(Instrument.POINTS_SENT).total()).as("taken").isEqualTo(taken);
        failed.forEach((type, points) ->
                assertThat(metrics.pointsFailed().of(type).total()).as(type).isEqualTo((long) points));
        assertThat(metrics.pointsFailed().total())
                .as("given up")
                .isEqualTo(
                        failed.values().stream().mapToLong(Integer::longValue).sum());
    }

    void assertOperations(long succeeded, long failed) {
        assertThat(metrics.deliveryTime().count()).as("delivered").isEqualTo(succeeded);
        assertThat(metrics.deliveryErrors().total()).as("not delivered").isEqualTo(failed);
    }

    void assertPause(long readyBytes, long millis) {
        assertThat(exporter.nextWait())
                .isEqualTo(new DeliveryLoop.Wait(readyBytes, TimeUnit.MILLISECONDS.toNanos(millis)));
    }
}
