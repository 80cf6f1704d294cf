/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DenialBackOffTest {
    private final DenialBackOff backOff = new DenialBackOff();

    /** Denies every attempt in a period, and returns the seconds of the attempts. */
    private List<Integer> denyBetween(int fromSecond, int toSecond) {
        List<Integer> attempts = new ArrayList<>();
        for (int second = fromSecond; second <= toSecond; second++) {
            if (!backOff.isWaiting(1000L * second)) {
                attempts.add(second);
                backOff.denied(1000L * second);
            }
        }
        return attempts;
    }

    @Test
    void theDelayDoublesUpToFortySeconds() {
        assertThat(denyBetween(0, 200)).containsExactly(0, 2, 6, 14, 30, 62, 102, 142, 182);
    }

    @Test
    void aLaterDenialStartsWithShortDelaysAgain() {
        denyBetween(0, 200);

        assertThat(denyBetween(300, 310)).containsExactly(300, 302, 306);
    }

    @Test
    void aClockThatStepsBackDoesNotExtendTheWait() {
        denyBetween(3600, 3800);

        assertThat(denyBetween(0, 100)).containsExactly(0, 40, 80);
    }
}
