/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Signal;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests groups that continue without a hidden topic. The topic may have been deleted together with its ACL, or it may
 * return with a grant, and the doctor cannot tell which.
 */
class RetiredHiddenTopicsTest {
    private static final long HIDDEN = 1500;
    private static final long GRANTED = HIDDEN + 3600;
    private static final Offsets STUCK = steady().stoppingAt(ofSeconds(900));

    private final Story story = new Story();

    /** How the group's consumer gets its partitions. */
    enum Api {
        SUBSCRIBE,
        ASSIGN
    }

    /** Adds a group whose member, if it has one, leaves {@code legacy} when that topic is hidden. */
    private Story.Consumers billing(Api api, Offsets orders, Offsets legacy) {
        Story.Consumers group = story.group("billing", orders).commits("legacy", 0, legacy);
        GroupMember worker = member("worker");
        return switch (api) {
            case SUBSCRIBE -> group.members(second -> List.of(second < HIDDEN ? worker : worker.assigned("orders", 0)));
            case ASSIGN -> group.withoutMembers();
        };
    }

    private void deleteLegacyWithItsAcl() {
        story.log("legacy", 0).deletedAt(ofSeconds(HIDDEN));
        story.hidden("legacy", second -> second >= HIDDEN);
    }

    private void hideUntil(String topic, long until) {
        story.hidden(topic, second -> second >= HIDDEN && second < until);
    }

    /** Returns the severity and the topic of each finding. */
    private List<String> findingsAt(long second) {
        return story.runUntil(ofSeconds(second)).findings().stream()
                .map(finding -> finding.severity() + " " + finding.topic())
                .toList();
    }

    private void assertStillPagesAt(long second) {
        assertThat(findingsAt(second)).containsExactly("critical legacy");
        assertThat(story.timeline()).doesNotContain("resolved");
    }

    @ParameterizedTest
    @EnumSource
    void thePageOfADeletedTopicResolvesAndALaterStallPagesAgain(Api api) {
        billing(api, steady().stoppingAt(ofSeconds(3000)), STUCK);
        deleteLegacyWithItsAcl();

        // The topic is retired after five minutes, and a finding resolves after 90 s of recovery.
        assertStillPagesAt(HIDDEN + 375);
        assertThat(findingsAt(HIDDEN + 390)).isEmpty();
        assertThat(findingsAt(3150)).containsExactly("critical orders");
    }

    @ParameterizedTest
    @EnumSource
    void aPageReturnsWithAGrantAfterAnHour(Api api) {
        billing(api, steady(), STUCK);
        hideUntil("legacy", GRANTED);

        assertThat(findingsAt(GRANTED - 15)).isEmpty();
        assertThat(findingsAt(GRANTED)).containsExactly("critical legacy");
    }

    @ParameterizedTest
    @EnumSource
    void aStallThatBeganWhileTheTopicWasHiddenPagesAfterTheGrant(Api api) {
        billing(api, steady(), steady().stoppingAt(ofSeconds(HIDDEN)));
        hideUntil("legacy", GRANTED);

        assertThat(findingsAt(GRANTED + 150)).containsExactly("critical legacy");
    }

    @ParameterizedTest
    @EnumSource
    void aHealthyGroupDoesNotAlertAfterAGrantAfterAnHour(Api api) {
        Story.Consumers group = billing(api, steady(), steady());
        if (api == Api.SUBSCRIBE) {
            GroupMember withoutLegacy = member("interim").assigned("orders", 0);
            group.members(second -> List.of(second >= HIDDEN && second < 3000 ? withoutLegacy : member("worker")));
        }
        hideUntil("legacy", GRANTED);

        assertThat(findingsAt(GRANTED + 900)).isEmpty();
        assertThat(story.timeline()).isEmpty();
    }

    @Test
    void aPushingConsumerWithoutMembershipHasNoFindingIfItsOnlyTopicIsHidden() {
        story.group("billing", steady()).withoutMembers();
        story.client("billing")
                .group("billing", second -> "")
                .position(steady())
                .with(Signal.RECORDS_CONSUMED, second -> 10 * second);
        hideUntil("orders", GRANTED);

        for (long second = HIDDEN; second <= GRANTED + 900; second += 15) {
            assertThat(findingsAt(second)).as("at %d s", second).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPageStaysIfItsTopicIsRepeatedlyHiddenForLessThanFiveMinutes(Api api) {
        billing(api, steady(), STUCK);
        story.hidden("legacy", second -> second >= HIDDEN && second % 300 < 240);

        assertStillPagesAt(3000);
    }

    @Test
    void aPageStaysWhileAMemberIsAssignedTheHiddenTopic() {
        story.group("billing", steady()).commits("legacy", 0, STUCK);
        hideUntil("legacy", GRANTED);

        assertStillPagesAt(GRANTED + 300);
    }

    @Test
    void thePageOfAnEmptyGroupStays() {
        story.orders().end(STUCK);
        story.group("billing", STUCK).commits("legacy", 0, STUCK).leavesAt(ofSeconds(900));
        deleteLegacyWithItsAcl();

        assertStillPagesAt(HIDDEN + 3600);
    }

    /** The new process retires the topic, because its last consumed record is more than an hour old. */
    @Test
    void aRetiredPartitionWithoutALeaderKeepsItsPage() throws IOException {
        billing(Api.SUBSCRIBE, steady(), STUCK);
        story.log("legacy", 0).offline(second -> second >= 6300);

        story.runUntil(ofSeconds(1800)).restartAt(ofSeconds(6000));

        assertStillPagesAt(7200);
    }
}
