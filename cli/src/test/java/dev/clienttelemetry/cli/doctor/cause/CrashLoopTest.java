/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashLoopTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"30, 150 warning crash-loop", "90, 450 warning crash-loop", "120, ''"})
    void fourShortLivedMembersAreAWarning(int life, String expected) {
        story.group("billing", until(NEVER)).members(second -> "m" + second / life);

        assertThat(String.join(";", story.to(900).changes())).isEqualTo(expected);
    }

    @Test
    void fewerShortLivedMembersAreAdviceAndRequestMoreSamples() {
        story.group("billing", until(NEVER)).members(second -> "m" + second / 30);

        assertThat(story.to(60).verdicts()).isEqualTo("advice crash-loop");
        assertThat(story.finding().evidence()).isEqualTo("1 member joined and left within 30 s, including billing.");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
    }

    @Test
    void theFindingResolvesWhenTheMembersStay() {
        story.group("billing", until(NEVER)).members(second -> "m" + Math.min(second, 300) / 30);

        assertThat(story.to(900).changes()).containsExactly("150 warning crash-loop", "480 resolved");
    }

    @ParameterizedTest
    @CsvSource({"45, ''", "75, warning crash-loop"})
    void aPeriodicJobThatLeavesItsGroupEmptyIsNotACrashLoop(int run, String expected) {
        story.group("job", until(NEVER)).members(second -> second % 90 < run ? "m" + second / 90 : "");

        assertThat(story.to(585).verdicts()).isEqualTo(expected);
    }

    @Test
    void threeRunsWithoutProgressAlertEarly() {
        story.group("job", until(0)).members(second -> second % 90 < 30 ? "m" + second / 90 : "");

        assertThat(story.to(400).changes()).containsExactly("300 critical crash-loop");
    }

    @ParameterizedTest
    @CsvSource({"3, critical crash-loop", "2, critical group-empty"})
    void aJobWithoutMembersShowsItsRestartsByTerminatingPushes(int restarts, String expected) {
        story.group("flink", until(900)).members(second -> "");
        IntStream.range(0, restarts).forEach(i -> story.client("flink")
                .group("flink", second -> "")
                .pushes(930 + 30 * i, NEVER, 60)
                .closesAt(930 + 30 * i));

        assertThat(story.to(1100).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"60, 0, warning crash-loop", "240, 0, ''", "60, 3, ''"})
    void theRebalancesOfAPeerShowTheTimeBeforeTheFirstSample(int every, int deployed, String expected) {
        story.group("billing", until(NEVER)).members(second -> "m " + (second < 615 ? "a=" : "b="));
        story.member("billing").with(Signal.REBALANCES, second -> second / every);
        IntStream.range(0, deployed).forEach(i -> story.client("billing")
                .group("billing", second -> "old")
                .closesAt(400));

        assertThat(story.startAt(600).to(630).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"task, false, warning crash-loop", "task%d, false, advice group-empty", "task, true, advice group-empty"
    })
    void pushesAloneWarnIfOneClientIdStartsThreeTimesWithoutProgress(
            String clientId, boolean earlier, String expected) {
        story.group("flink", until(10)).members(second -> "");
        IntStream.rangeClosed(1, 3).forEach(i -> story.client(clientId.formatted(i))
                .group("flink", second -> "")
                .with(Signal.START_TIME, second -> ms(earlier ? 0 : 30 * i))
                .pushes(30 * i, NEVER, 60)
                .closesAt(30 * i));

        assertThat(story.startAt(120).to(120).verdicts()).isEqualTo(expected);
    }

    @Test
    void membersThatStartTogetherCountOnce() {
        story.group("job", until(0)).members(second -> second >= 60 && second < 120 ? "a b= c= d=" : "");

        assertThat(story.to(180).changes()).isEmpty();
    }

    @Test
    void theAdviceEndsWhenTheMembersHaveStayedFor45Seconds() {
        story.group("billing", until(NEVER)).members(second -> "m" + Math.min(second, 60) / 30);

        assertThat(story.to(75).verdicts()).isEqualTo("advice crash-loop");
        assertThat(story.to(105).verdicts()).isEmpty();
        assertThat(story.to(120).needsSamples()).isFalse();
    }

    @Test
    void oneShortLivedMemberDoesNotExplainAnImpact() {
        story.group("billing", second -> second).members(second -> second == 660 ? "m brief=" : "m");

        assertThat(story.startAt(600).to(675).verdicts()).isEqualTo("warning lag-grows");
    }

    @ParameterizedTest
    @CsvSource({"m, 4, 0, true", "m, 3, 0, false", "forged, 4, 0, false", "m, 7, 1, true", "m, 6, 1, false"})
    void aPeerMustBeVerifiedAndSeeFourRebalancesThatNoNewMemberExplains(
            String memberId, int rebalances, int joined, boolean warns) {
        story.group("billing", until(NEVER)).members(second -> "m " + (second < 615 ? "a=" : "b="));
        story.client("billing")
                .group("billing", second -> memberId)
                .with(Signal.REBALANCES, second -> Math.min(second / 60, rebalances));
        IntStream.range(0, joined)
                .forEach(i ->
                        story.client("billing").group("billing", second -> "").pushes(300, NEVER, 60));

        assertThat(story.startAt(600).to(615).verdicts().equals("warning crash-loop"))
                .isEqualTo(warns);
    }

    @Test
    void earlierRebalancesOfAStableGroupAreNotReported() {
        story.group("billing", until(NEVER));
        story.member("billing").with(Signal.REBALANCES, second -> second / 60);

        assertThat(story.startAt(600).to(615).findings()).isEmpty();
    }
}
