/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.TopicStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Checks which time counts as time without progress. One consumer reads two partitions, and times are in seconds. */
class UnconsumedRecordsTest {
    private static final long START_MS = 1_800_000_000_000L;
    private static final int STEP = 15;
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private final FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
    private final ExaminationLoop loop = new ExaminationLoop(new Doctor(RuleSettings.defaults())).follow(fleet);
    private final Records records = Records.of(1, "billing").with("push_interval_ms", "60000");
    private final long[] end = {1000, 1000};
    private final long[] position = {1000, 1000};
    private final long[] committed = {1000, 1000};
    private boolean hasGroup = true;
    private int pushGap;
    private int now;

    @Test
    void aPartitionThatIsQueuedBehindABacklogIsNotStalled() {
        run(1200, this::keepUp);
        write(10_000);

        assertThat(run(300, () -> committed[0] += 400)).doesNotContain(Severity.CRITICAL);
    }

    @Test
    void idleTimeBehindTwoMarkersDoesNotEnterTheBaseline() {
        pushGap = 60;
        run(1200, this::keepUp);
        position[0] = end[0];
        position[1] = end[1];
        committed[0] = end[0] - 2;
        committed[1] = end[1] - 2;
        run(540, () -> {});
        run(120, this::keepUp);

        assertThat(run(240, () -> write(30))).contains(Severity.CRITICAL);
    }

    @Test
    void theSecondCycleIsLearnedAlsoIfTheFirstBeganBeforeTheFirstSample() {
        run(2 * 840 + 120, () -> readAndCommitEvery(840));

        assertThat(run(2 * 840, () -> readAndCommitEvery(840))).doesNotContain(Severity.CRITICAL);
    }

    @Test
    void aStuckPartitionOfADelayedConsumerAlertsAfterItsLimitAndTheDelay() {
        Runnable retries = () -> {
            end[0] += now % 300 == 0 ? 2 : 0;
            end[1] += now % 300 == 285 ? 2 : 0;
            committed[1] = now % 300 == 225 ? end[1] : committed[1];
        };
        run(3000 - STEP, () -> {
            retries.run();
            committed[0] = now % 300 == 240 ? end[0] : committed[0];
        });

        assertThat(run(3 * 240 + 60, retries)).contains(Severity.CRITICAL);
    }

    @Test
    void aHangBetweenRareCommitsAlertsWithinTwiceTheBaselinePlusAMinute() {
        pushGap = 60;
        run(1800 + 135, () -> readAndCommitEvery(300));

        assertThat(run(2 * 300 + 60, () -> write(30))).contains(Severity.CRITICAL);
    }

    @Test
    void aClosedConsumerWithRarePushesAlertsWithinTwiceTheBaselinePlusAMinute() {
        hasGroup = false;
        pushGap = 180;
        run(1800 - STEP, this::keepUp);
        records.with("terminating", "true");
        run(STEP, this::keepUp);
        pushGap = 0;

        assertThat(run(2 * 180 + 60, () -> write(30))).contains(Severity.CRITICAL);
    }

    @Test
    void aDelayWithinTheBaselineIsNotABacklog() {
        hasGroup = false;
        pushGap = 180;
        run(1800, this::keepUp);

        Set<Severity> severities = run(540, () -> {
            write(30);
            position[0] += 25;
            position[1] += 25;
        });

        assertThat(severities).doesNotContain(Severity.WARNING, Severity.CRITICAL);
    }

    private void write(int count) {
        end[0] += count;
        end[1] += count;
    }

    private void keepUp() {
        readAndCommitEvery(STEP);
    }

    private void readAndCommitEvery(int period) {
        write(30);
        for (int i = 0; i < end.length; i++) {
            position[i] = end[i] - 5;
            committed[i] = now % period == 0 ? position[i] : committed[i];
        }
    }

    /** Runs an action before each sample, and returns the severities of all findings in this time. */
    private Set<Severity> run(int seconds, Runnable action) {
        Set<Severity> severities = EnumSet.noneOf(Severity.class);
        for (int until = now + seconds; now < until; ) {
            now += STEP;
            long nowMs = START_MS + 1000L * now;
            action.run();
            if (pushGap > 0 && now % pushGap == 0) {
                fleet.add(records.at(nowMs, push(nowMs)));
            }
            fleet.add(new TopicStatus(nowMs, 0, 0, null));
            fleet.add(sample(nowMs));
            Diagnosis diagnosis = loop.examine(fleet.snapshot(nowMs));
            assertThat(diagnosis.errors()).isEmpty();
            diagnosis.findings().forEach(finding -> severities.add(finding.severity()));
        }
        return severities;
    }

    private byte[] push(long nowMs) {
        PushBytes push = PushBytes.cumulative(START_MS, nowMs).resource("group_id", "billing");
        if (hasGroup) {
            push.resource("group_member_id", "member");
        }
        for (int i = 0; i < end.length; i++) {
            push.with(Signal.LEAD, position[i], "topic", "orders", "partition", "" + i)
                    .with(Signal.LAG, 0, "topic", "orders", "partition", "" + i);
        }
        return push.bytes();
    }

    private ClusterSample sample(long nowMs) {
        ClusterSample topics = new Samples().topic("orders", "id", end).at(nowMs);
        GroupSample group = new GroupSample(
                "billing",
                GroupType.CLASSIC,
                GroupState.STABLE,
                List.of(new MemberSample("member", "", "billing", "127.0.0.1", List.of(FIRST, SECOND))),
                Map.of(FIRST, committed[0], SECOND, committed[1]));
        return hasGroup
                ? new ClusterSample(
                        nowMs,
                        Set.of("billing"),
                        List.of(group),
                        topics.topicNames(),
                        topics.topics(),
                        List.of(),
                        List.of(),
                        null)
                : topics;
    }
}
