/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Source;
import dev.clienttelemetry.cli.source.TopicStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FleetReaderTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final Duration LONG_INTERVAL = Duration.ofDays(1);
    private static final Observation STATUS = new TopicStatus(NOW_MS, 0, 0, null);

    /** Returns a reader whose source fails the test if the reader waits for more than the given observations. */
    private static FleetReader reader(Stream<Observation> observations) {
        Iterator<Observation> queue = observations.iterator();
        Source source = new Source() {
            @Override
            public List<Observation> poll(Duration timeout) {
                if (queue.hasNext()) {
                    return List.of(queue.next());
                }
                assertThat(timeout).as("the wait after the last observation").isZero();
                return List.of();
            }

            @Override
            public void close() {}
        };
        return new FleetReader(
                source,
                FleetSettings.of(FleetSettings.DEFAULT_WINDOW),
                Clock.fixed(Instant.ofEpochMilli(NOW_MS), ZoneOffset.UTC));
    }

    private static Observation sample(long ageMs, long end) {
        return new Samples()
                .topic("orders", "id", end)
                .group("billing", "orders", List.of("m"), 0)
                .at(NOW_MS - ageMs);
    }

    @Test
    void aSnapshotIsTakenAsSoonAsASampleArrives() throws InterruptedException {
        Snapshot snapshot = reader(Stream.of(STATUS, STATUS, sample(0, 7))).followUntilSample(LONG_INTERVAL);

        assertThat(snapshot.groups().get("billing").lag()).isEqualTo(7);
    }

    @Test
    void aFailedSampleIsAlsoReportedAtOnce() throws InterruptedException {
        Observation failed = ClusterSample.failed(NOW_MS, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "No answer."));

        assertThat(reader(Stream.of(failed))
                        .followUntilSample(LONG_INTERVAL)
                        .coverage()
                        .readFailed())
                .isTrue();
    }

    @Test
    void samplesThatQueuedUpDuringASlowEvaluationGiveOneSnapshot() throws InterruptedException {
        Snapshot snapshot =
                reader(Stream.of(sample(15_000, 7), STATUS, sample(0, 9))).followUntilSample(LONG_INTERVAL);

        assertThat(snapshot.groups().get("billing").lag()).isEqualTo(9);
    }

    @Test
    void aSnapshotIsTakenEvenIfNoSampleArrives() throws InterruptedException {
        Snapshot snapshot = reader(Stream.generate(() -> STATUS)).followUntilSample(Duration.ofMillis(1));

        assertThat(snapshot.coverage().admin().current()).isFalse();
    }
}
