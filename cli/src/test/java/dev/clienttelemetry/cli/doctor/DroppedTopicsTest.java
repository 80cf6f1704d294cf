/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Group;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The group stops consuming {@code orders} at second 900, and always has a lag of 20 in {@code returns}. */
class DroppedTopicsTest {
    private final Story story = new Story();
    private final Story.Consumers shop = story.group("shop", steady().stoppingAt(ofSeconds(900)))
            .commits("returns", 0, second -> Math.max(0, 10 * second - 20));

    private Group at(long second) {
        return story.runUntil(ofSeconds(second)).snapshot().groups().get("shop");
    }

    @Test
    void aDroppedTopicLeavesTheTotalsOnceTheDoctorHasRecognizedTheDeployment() throws IOException {
        shop.members(second ->
                second <= 900 ? List.of(member("old")) : List.of(member("new").assigned("returns", 0)));

        assertThat(at(960).lag()).isEqualTo(620);
        assertThat(at(1200).lag()).isEqualTo(20);
        assertThat(at(1200).lagSeconds()).isLessThan(15);
        assertThat(story.finding().remedy()).contains("--delete-offsets");
        story.restartAt(ofSeconds(1260));
        assertThat(at(1260).lag()).isEqualTo(20);
    }

    @Test
    void aDroppedTopicStaysOutOfTheTotalsWhileTheGroupHasNoMembers() {
        shop.members(second -> second <= 900
                ? List.of(member("old"))
                : second <= 1200 ? List.of(member("new").assigned("returns", 0)) : List.of());

        assertThat(at(1260).lag()).isEqualTo(20);
    }

    @Test
    void aRollbackBringsTheLagBackWithTheFirstAssignment() {
        shop.members(second -> second <= 900
                ? List.of(member("old"))
                : second <= 1200 ? List.of(member("new").assigned("returns", 0)) : List.of(member("old-again")));

        assertThat(at(1200).lag()).isEqualTo(20);
        assertThat(at(1215).lag()).isEqualTo(3170);
    }

    @Test
    void aTopicWhoseConsumerHasCrashedStaysInTheTotals() {
        shop.members(second -> second <= 900
                ? List.of(member("a").assigned("orders", 0), member("b").assigned("returns", 0))
                : List.of(member("b").assigned("returns", 0)));

        assertThat(at(1500).lag()).isEqualTo(6020);
    }

    @Test
    void aGroupThatWasReplacedKeepsItsWholeLag() {
        story.group("blue", steady().stoppingAt(ofSeconds(900)))
                .clientId("billing")
                .leavesAt(ofSeconds(900));
        story.group("green", steady()).clientId("billing").exists(second -> second > 900);

        assertThat(story.runUntil(ofSeconds(1500))
                        .snapshot()
                        .groups()
                        .get("blue")
                        .lag())
                .isEqualTo(6000);
    }
}
