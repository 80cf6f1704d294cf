/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerTest {
    @Test
    void aTaskRunsAgainAfterAnErrorAndTheLastTaskRunsAtTheEnd() {
        Timer timer = new Timer(System::nanoTime);
        AtomicInteger runs = new AtomicInteger();
        timer.every(Duration.ofMillis(1), () -> {
            runs.incrementAndGet();
            throw new OutOfMemoryError("test");
        });
        timer.start();
        await().until(() -> runs.get() > 1);
        AtomicBoolean last = new AtomicBoolean();

        timer.close(() -> last.set(true), Duration.ofMinutes(2));

        assertThat(last).isTrue();
    }

    /** A step of one second back resembles a wall clock that has drifted, so that the task wakes up just before its time. */
    @ParameterizedTest
    @ValueSource(longs = {0, -1, 1, -29, -31, 29, 31, -7215, 7215})
    void anAlignedTaskNeitherRepeatsNorPausesWhenTheWallClockSteps(long stepSeconds) {
        AtomicLong second = new AtomicLong(17);
        LongSupplier wallSecond = () -> second.get() + (second.get() < 200 ? 0 : stepSeconds);
        Timer timer = new Timer(() -> TimeUnit.SECONDS.toNanos(second.get()));
        List<Long> runs = new ArrayList<>();
        timer.aligned(Duration.ofMinutes(1), () -> 1000 * wallSecond.getAsLong(), () -> runs.add(second.get()));

        while (second.incrementAndGet() < 600) {
            timer.runDueTasks();
        }

        assertThat(runs).startsWith(60L, 120L, 180L, 240L);
        assertThat(runs.subList(4, runs.size())).hasSizeGreaterThan(3).allMatch(run -> (run + stepSeconds) % 60 == 0);
        for (int i = 1; i < runs.size(); i++) {
            assertThat(runs.get(i) - runs.get(i - 1)).isBetween(30L, 90L);
        }
    }
}
