/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateRestorationTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"1000, 300, advice lag-grows", "1000, 700, critical lag-grows", "0, 345, warning partition-stuck"})
    void restoringStateExplainsAStallButDoesNotLowerItsSeverity(int rate, int last, String expected) {
        story.group("app", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("app")
                .position(steady().stoppingAt(ofSeconds(0)))
                .with(Signal.RESTORED_RECORDS, second -> rate * second);

        assertThat(story.runUntil(ofSeconds(last)).verdicts()).isEqualTo(expected);
    }
}
