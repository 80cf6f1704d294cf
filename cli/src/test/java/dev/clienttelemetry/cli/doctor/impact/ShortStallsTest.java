/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.finding.Limits.DAY_MS;
import static dev.clienttelemetry.cli.finding.Limits.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.state.SavedConsumer.Interval;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShortStallsTest {
    private static final long START_MS = 100 * DAY_MS;

    private ShortStalls stalls = new ShortStalls(List.of());

    private void add(long lengthMs, long endMs, boolean unusual) {
        stalls.add(new Interval(lengthMs, endMs), unusual);
        stalls = new ShortStalls(stalls.save());
    }

    @Test
    void aDailyStallStaysNormalWhenALongerOneExpires() {
        add(110_000, START_MS, false);

        for (int day = 1; day <= 40; day++) {
            long nowMs = START_MS + day * DAY_MS;
            assertThat(stalls.normalMs(nowMs)).as("day %d", day).isEqualTo(day < 15 ? 110_000 : 100_000);
            add(100_000, nowMs, false);
        }
        assertThat(stalls.save()).hasSize(2);
    }

    @Test
    void theResultIsTheSameAsIfEveryStallWereKept() {
        Random random = new Random(1);
        List<Interval> all = new ArrayList<>();

        for (long timeMs = START_MS; all.size() < 1000; timeMs += random.nextInt(1, 100) * HOUR_MS) {
            long nowMs = timeMs;
            assertThat(stalls.normalMs(nowMs))
                    .isEqualTo(all.stream()
                            .filter(each -> nowMs - each.endMs() < 15 * DAY_MS)
                            .map(Interval::lengthMs)
                            .sorted(Comparator.reverseOrder())
                            .skip(1)
                            .findFirst()
                            .orElse(0L));
            boolean unusual = random.nextBoolean();
            long lengthMs = 15_000L * random.nextInt(1, 41);
            add(lengthMs, nowMs, unusual);
            all.addAll(Collections.nCopies(unusual ? 1 : 2, new Interval(lengthMs, nowMs)));
        }
    }
}
