/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class PropertyTest {
    @Test
    void aFailureNamesTheSeedThatRepeatsIt() {
        List<Long> values = new ArrayList<>();

        assertThatThrownBy(() -> PropertyRuns.run("SomeTest#holds", 1, 100, random -> {
                    values.add(random.nextLong());
                    assertThat(values.size()).as("runs").isLessThan(7);
                }))
                .hasMessageStartingWith(
                        "Seed 7 fails. Repeat it with -Dtest=SomeTest#holds -Dfuzz.seed=7 -Dfuzz.runs=1")
                .hasMessageContaining("[runs]");

        assertThat(values).hasSize(7).doesNotHaveDuplicates();
        PropertyRuns.run("SomeTest#holds", 7, 1, random -> values.add(random.nextLong()));
        assertThat(values.get(7)).isEqualTo(values.get(6));
    }

    @Test
    void rangesIncludeBothEnds() {
        Generator random = new Generator(1);

        assertThat(random.list(200, 200, () -> random.between(-1, 2))).containsOnly(-1, 0, 1, 2);
        assertThat(random.list(200, 200, () -> random.list(1, 3, () -> "").size()))
                .containsOnly(1, 2, 3);
        assertThat(random.list(200, 200, () -> random.weighted(0, 3, 0, 1))).containsOnly(1, 3);
    }

    @Nested
    class Annotation {
        private final AtomicInteger runs = new AtomicInteger();

        @Property(runs = 41)
        void runsOnceForEachSeed(Generator random) {
            runs.incrementAndGet();
        }

        @AfterEach
        void countRuns() {
            assertThat(runs).hasValue(Integer.getInteger("fuzz.runs", System.getProperty("extended") == null ? 5 : 41));
        }
    }
}
