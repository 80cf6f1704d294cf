/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Group;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The group stops consuming {@code orders} at second 900, and always has a lag of 20 in {@code returns}. */
class DroppedTopicsTest {
    private final Story story = new Story();
    private final Story.Consumers shop =
            story.group("shop", until(900)).commits("returns", 0, second -> Math.max(0, 10 * second - 20));

    private Group at(long second) {
        return story.to(second).snapshot().groups().get("shop");
    }

    @Test
    void aDroppedTopicLeavesTheTotalsOnceTheDoctorHasRecognizedTheDeployment() throws IOException {
        shop.members(second -> second <= 900 ? "old" : "new=returns-0");

        assertThat(at(960).lag()).isEqualTo(620);
        assertThat(at(1200).lag()).isEqualTo(20);
        assertThat(at(1200).lagSeconds()).isLessThan(15);
        assertThat(story.finding().remedy()).contains("--delete-offsets");
        story.restartAt(1260);
        assertThat(at(1260).lag()).isEqualTo(20);
    }

    @Test
    void aDroppedTopicStaysOutOfTheTotalsWhileTheGroupHasNoMembers() {
        shop.members(second -> second <= 900 ? "old" : second <= 1200 ? "new=returns-0" : "");

        assertThat(at(1260).lag()).isEqualTo(20);
    }

    @Test
    void aRollbackBringsTheLagBackWithTheFirstAssignment() {
        shop.members(second -> second <= 900 ? "old" : second <= 1200 ? "new=returns-0" : "old-again");

        assertThat(at(1200).lag()).isEqualTo(20);
        assertThat(at(1215).lag()).isEqualTo(3170);
    }

    @Test
    void aTopicWhoseConsumerHasCrashedStaysInTheTotals() {
        shop.members(second -> second <= 900 ? "a=orders-0 b=returns-0" : "b=returns-0");

        assertThat(at(1500).lag()).isEqualTo(6020);
    }

    @Test
    void aGroupThatWasReplacedKeepsItsWholeLag() {
        story.group("blue", until(900)).clientId("billing").leavesAt(900);
        story.group("green", until(NEVER)).clientId("billing").exists(second -> second > 900);

        assertThat(story.to(1500).snapshot().groups().get("blue").lag()).isEqualTo(6000);
    }
}
