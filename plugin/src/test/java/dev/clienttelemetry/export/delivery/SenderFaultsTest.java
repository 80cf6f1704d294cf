/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.OneExporter;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Checks that an unexpected exception may lose pushes, but never leaks their memory. */
class SenderFaultsTest {
    private static final int MAX_AGE_MS = 60_000;

    private enum Place {
        CLOCK,
        DESTINATION
    }

    /** A fixed scenario of pushes and responses, in which one chosen call throws an exception. */
    private static final class Course {
        private final Place place;
        private final int faultAt;
        private int calls;
        private boolean ready;
        private boolean failed;

        private final Random random = new Random(7);
        private final ManualClock clock = new ManualClock();
        private final Pushes pushes = new Pushes(clock);
        private final TelemetryMetrics metrics = new TelemetryMetrics();
        private final OneExporter buffer = new OneExporter(1 << 20, metrics, clock);
        private final HeldRequests requests =
                new HeldRequests(new Reachability("http://backend", LoggerFactory.getLogger("test"), clock));
        private final DeliveryLoop exporter;
        private long offered;

        Course(Place place, int faultAt) {
            this.place = place;
            this.faultAt = faultAt;
            LongSupplier failing = () -> {
                call(Place.CLOCK);
                return clock.getAsLong();
            };
            Exporter destination = requests.behind((batch, onResult) -> {
                call(Place.DESTINATION);
                requests.export(batch, onResult);
            });
            this.exporter =
                    DeliveryFixture.exporter(new DeliverySettings(12, 0, MAX_AGE_MS, 3), buffer, destination, failing);
            ready = true;
        }

        private void call(Place here) {
            if (ready && place == here && ++calls == faultAt) {
                failed = true;
                throw new IllegalStateException("for the test");
            }
        }

        void run() {
            for (int round = 0; round < 30; round++) {
                for (char client = 'a'; client < 'e'; client++) {
                    if (random.nextBoolean()) {
                        assertThat(buffer.offer(Pushes.received(10))).isTrue();
                        buffer.converted(buffer.take(), pushes.push(client + "1"));
                        offered++;
                    }
                }
                clock.advanceMillis(700);
                step();
                while (!requests.open.isEmpty() && random.nextInt(4) > 0) {
                    requests.next().answer(ExportResult.Outcome.values()[random.nextInt(5)]);
                }
                step();
            }
            for (int round = 0; round < 100 && buffer.pushes() > 0; round++) {
                requests.answerAll(any -> true, ExportResult.Outcome.ACCEPTED);
                step();
                clock.advanceMillis(1000);
            }
        }

        private void step() {
            try {
                exporter.step();
            } catch (IllegalStateException e) {
                assertThat(e).hasMessage("for the test");
            }
        }

        void check() {
            String where = place + " " + faultAt;
            assertThat(buffer.pushes()).as(where).isZero();
            assertThat(buffer.bytes()).as(where).isZero();
            assertThat(buffer.queue.waiting()).as(where).isZero();
            assertThat(buffer.queue.pointsInFlight()).as(where).isZero();
            assertThat(exporter.requestsInFlight()).as(where).isZero();
            assertThat(metrics.exporter("otlp")
                                    .counter(Instrument.PUSHES_DELIVERED)
                                    .total()
                            + metrics.exporter("otlp").pushesDropped().total())
                    .as(where)
                    .isEqualTo(offered);
        }
    }

    @ParameterizedTest
    @EnumSource(Place.class)
    @Tag("extended")
    void anUnexpectedExceptionLeaksNoMemory(Place place) {
        int faultAt = 0;
        Course course;
        do {
            faultAt++;
            course = new Course(place, faultAt);
            course.run();
            course.check();
        } while (course.failed);
        assertThat(faultAt).as("calls that failed").isGreaterThan(30);
    }
}
