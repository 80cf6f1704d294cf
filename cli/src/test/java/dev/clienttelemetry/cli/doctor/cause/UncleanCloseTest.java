/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class UncleanCloseTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"150, true, critical group-empty at 195 s", "20, true, ''", "150, false, ''"})
    void streamsThatClosesWithUncommittedRecordsHasFailed(int uncommitted, boolean streams, String expected) {
        story.group("app", steady().stoppingAt(ofSeconds(60))).leavesAt(ofSeconds(75));
        story.pushingMember("app")
                .position(second -> Math.min(10 * second, 600 + uncommitted))
                .with(Signal.THREAD_STATE, second -> streams ? Signal.THREAD_RUNNING : Double.NaN)
                .closesAt(ofSeconds(75));

        assertThat(story.runUntil(ofSeconds(1500)).timeline()).isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource
    void aCleanStopLeavesOnePollAndAMarkerUncommitted(int uncommitted, List<GroupMember> members, String expected) {
        story.orders().start(second -> 100);
        story.group("app", steady().stoppingAt(ofSeconds(60))).members(second -> members);
        story.client("app")
                .group("app", second -> "worker")
                .position(second -> 500 + uncommitted)
                .with(Signal.THREAD_STATE, second -> Signal.THREAD_RUNNING)
                .closesAt(ofSeconds(75));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(315)).verdicts())
                .isEqualTo(expected);
    }

    static Stream<Arguments> aCleanStopLeavesOnePollAndAMarkerUncommitted() {
        return Stream.of(
                arguments(21, List.of(), "advice group-empty"),
                arguments(22, List.of(), "warning group-empty"),
                arguments(22, List.of(member("new")), "advice lag-grows"));
    }
}
