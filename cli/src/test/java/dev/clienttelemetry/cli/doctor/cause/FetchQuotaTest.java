/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.core.label.Redaction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchQuotaTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({
        "5, 20, warning throttled-by-quota",
        "5, 0, warning lag-grows",
        "0, 1000, warning throttled-by-quota",
        "0, 999, advice throttled-by-quota"
    })
    void aPushedDelayExplainsTheLag(int rate, int delayMs, String expected) {
        story.group("billing", second -> rate * second);
        story.pushingMember("billing").with(Signal.FETCH_THROTTLE, second -> delayMs);

        assertThat(story.runUntil(ofSeconds(150)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "billing, false, 135, throttled-by-quota",
        "billing, true, 135, throttled-by-quota",
        "other, false, 135, lag-grows",
        "billing, false, 150, lag-grows"
    })
    void theBrokersMetricExplainsTheLagWithoutPushes(String clientId, boolean hashed, int second, String rule) {
        story.group("billing", each -> 5 * each);
        story.add(Records.ofBroker(1)
                .at(
                        ms(0),
                        PushBytes.cumulative(1, ms(0))
                                .gauge(
                                        "client_telemetry.broker.throttle.time",
                                        300,
                                        "client_telemetry.request",
                                        "Fetch",
                                        hashed ? "client_id_hash" : "client_id",
                                        hashed ? Redaction.hash(clientId) : clientId)
                                .bytes()));

        assertThat(story.runUntil(ofSeconds(second)).verdicts()).isEqualTo("warning " + rule);
    }

    @ParameterizedTest
    @CsvSource({"330, advice", "345, warning"})
    void aDelayOfASecondWarnsAfter45SecondsWithoutProgress(int now, String severity) {
        story.group("billing", steady().until(ofSeconds(100)));
        story.pushingMember("billing").with(Signal.FETCH_THROTTLE, second -> 1000);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(now)).verdicts())
                .isEqualTo(severity + " throttled-by-quota");
        assertThat(story.needsSamples()).isTrue();
    }
}
