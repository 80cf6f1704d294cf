/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests two exporters that share the buffer. Neither may evict pushes that the other still needs within its share. */
class TwoExportersTest {
    private static final int PAYLOAD = 920;
    /** The bytes charged for a push. */
    private static final int COST = 2000;
    /** Converted pushes may use 7/8 of it: 14 pushes, 7 for each exporter. */
    private static final int MAX_BYTES = 16 * COST;

    private final ManualClock clock = new ManualClock();
    private final Pushes pushes = new Pushes(clock);
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ExportBuffer budget = new ExportBuffer(MAX_BYTES);

    private final SendQueue hung = budget.open(metrics.exporter("hung"), kind -> true);
    private final SendQueue lively = budget.open(metrics.exporter("lively"), kind -> kind == ExportItem.Kind.PUSH);
    private final Intake intake = new Intake(budget, metrics, 1, clock);
    private long received;

    private void push(int instance, int size) {
        metrics.counter(Instrument.PUSHES).increment();
        received++;
        if (Pushes.offer(intake, Pushes.received(size))) {
            intake.converted(intake.take(0), pushes.push(instance, size), clock.getAsLong());
        }
    }

    private Batch take(SendQueue queue, int pushCount) {
        Batch batch = new Batch();
        queue.takeBatch(batch, new BatchLimit(pushCount, 1 << 20, 1 << 20), 0, clock.getAsLong());
        queue.begin(batch, clock.getAsLong());
        return batch;
    }

    private void assertTheEquation() {
        for (SendQueue queue : new SendQueue[] {hung, lively}) {
            ExporterMetrics counted = queue.metrics();
            assertThat(counted.counter(Instrument.PUSHES_DELIVERED).total()
                            + counted.pushesDropped().total()
                            + metrics.counter(Instrument.PUSHES_EMPTY).total()
                            + intake.pushes()
                            + queue.pushes())
                    .isEqualTo(received);
        }
    }

    @Test
    void aPushIsChargedOnceUntilBothExportersHaveDeliveredIt() {
        push(1, PAYLOAD);
        assertThat(budget.bytes()).isEqualTo(COST);

        lively.done(take(lively, 1), null, 0);
        assertThat(budget.bytes()).isEqualTo(COST);
        hung.done(take(hung, 1), null, 0);

        assertThat(budget.bytes()).isZero();
        assertTheEquation();
    }

    @Test
    void aHangingExporterEvictsNothingFromAnExporterWithinItsShare() {
        take(hung, 3);
        push(0, PAYLOAD);
        push(1, PAYLOAD);
        push(2, PAYLOAD);
        Batch neverAnswered = take(hung, 3);
        assertThat(neverAnswered.itemCount()).isEqualTo(3);
        for (int i = 3; i < 100; i++) {
            push(i, PAYLOAD);
            // This exporter is behind too, but within its share.
            if (lively.pushes() == 7) {
                lively.done(take(lively, 4), null, 0);
            }
            assertTheEquation();
        }

        assertThat(lively.metrics().pushesDropped().total()).isZero();
        assertThat(lively.metrics().counter(Instrument.PUSHES_DELIVERED).total())
                .isGreaterThan(90);
        assertThat(hung.metrics().counter(Instrument.PUSHES_DELIVERED).total()).isZero();
        assertThat(hung.metrics().pushesDropped().total(PushDropReason.BUFFER_FULL))
                .isPositive();
        assertThat(hung.pushes()).as("it still uses what is left").isGreaterThanOrEqualTo(7);
        assertThat(budget.bytes()).isLessThanOrEqualTo(14 * COST);
    }

    @Test
    void aConversionBacklogEvictsNothingIfThatWouldFreeNoMemory() {
        for (int i = 0; i < 7; i++) {
            push(i, PAYLOAD);
        }
        take(hung, 7);
        assertThat(Pushes.offer(intake, Pushes.received(10 * COST))).isFalse();

        assertThat(lively.metrics().pushesDropped().total(PushDropReason.BUFFER_FULL))
                .isZero();
    }

    @Test
    void requestsInFlightOfOneExporterUseAtMostHalfOfItsShare() {
        assertThat(budget.inFlightMaxBytes()).isEqualTo(7 * COST / 2);
    }

    @Test
    void instanceEndsGoOnlyToExportersThatAcceptThemAndAreNotCountedAsPushes() {
        push(1, PAYLOAD);
        budget.add(OutgoingPush.endOf(pushes.instance(1), 0, 0), 0);

        Batch batch = take(hung, 10);
        assertThat(batch.entries)
                .extracting(entry -> entry.item.kind())
                .containsExactly(ExportItem.Kind.PUSH, ExportItem.Kind.INSTANCE_END);
        assertThat(take(lively, 10).itemCount()).isEqualTo(1);
        hung.done(batch, null, 0);
        assertThat(hung.metrics().counter(Instrument.PUSHES_DELIVERED).total()).isEqualTo(1);
        assertTheEquation();
    }

    /** For any order of operations, the bound holds and each exporter accounts for every push. */
    @Test
    void randomOperationsKeepBoundsAndCounts() {
        for (long seed = 0; seed < 50; seed++) {
            TwoExportersTest course = new TwoExportersTest();
            course.run(new Random(seed));
        }
    }

    private void run(Random random) {
        Deque<Batch> inFlight = new ArrayDeque<>();
        Deque<SendQueue> owners = new ArrayDeque<>();
        for (int i = 0; i < 1000; i++) {
            clock.advanceMillis(1);
            SendQueue queue = random.nextBoolean() ? hung : lively;
            switch (random.nextInt(5)) {
                case 0, 1 -> push(random.nextInt(5), 1 + random.nextInt(2000));
                case 2 -> {
                    Batch batch = take(queue, 1 + random.nextInt(4));
                    if (batch.itemCount() > 0) {
                        inFlight.add(batch);
                        owners.add(queue);
                    }
                }
                case 3 -> {
                    if (!inFlight.isEmpty()) {
                        boolean delivered = random.nextBoolean();
                        PushDropReason reason = delivered ? null : PushDropReason.REJECTED_BY_BACKEND;
                        owners.remove().done(inFlight.remove(), reason, clock.getAsLong());
                    }
                }
                default -> {
                    if (!inFlight.isEmpty()) {
                        Batch batch = inFlight.remove();
                        SendQueue owner = owners.remove();
                        owner.park(batch);
                        push(random.nextInt(5), 1 + random.nextInt(2000));
                        if (owner.unpark(batch)) {
                            inFlight.add(batch);
                            owners.add(owner);
                        }
                    }
                }
            }
            assertThat(budget.bytes()).isBetween(0L, (long) MAX_BYTES);
            assertTheEquation();
        }
        while (!inFlight.isEmpty()) {
            owners.remove().done(inFlight.remove(), null, clock.getAsLong());
        }
        hung.close();
        lively.close();
        assertThat(budget.bytes()).isZero();
        assertTheEquation();
    }
}
