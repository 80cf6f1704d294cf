/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientErrorsTest {
    private final Scene scene = new Scene();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PRODUCER_FAILED_AUTH=+1 | warning authentication-fails | 3 authentications failed within 3 min. | Renew",
                "PRODUCER_FAILED_REAUTH=+1 | warning authentication-fails | 3 authentications | Renew",
                "CONSUMER_FAILED_AUTH=0 0 1 2 | advice authentication-fails | 2 authentications | Renew",
                "CONSUMER_FAILED_REAUTH=0 1 | advice authentication-fails | 1 authentication failed | Renew",
                "SHARE_ACK_ERRORS=+2 | warning acknowledgements-fail | 6 acknowledgements | share.record.lock.duration.ms",
                "SHARE_ACK_ERRORS=0 2 | advice acknowledgements-fail | 2 acknowledgements | share.record.lock.duration.ms",
                "DROPPED_RECORDS=+2 | advice records-dropped | dropped 6 records | null key",
                "FAILED_THREADS=0 1; ALIVE_THREADS=2 1 | warning streams-thread-failed | 1 stream thread failed | uncaught",
                "FAILED_THREADS=0 1; ALIVE_THREADS=2 | advice streams-thread-failed | 1 stream thread failed | uncaught",
                "FAILED_THREADS=2; ALIVE_THREADS=0 | warning streams-thread-failed | 2 stream threads failed | uncaught"
            })
    void errorsAreAWarningWhileTheyContinue(String signals, String verdict, String evidence, String remedy) {
        scene.client("billing").pushes(4, signals);

        assertThat(scene.verdicts(180)).isEqualTo(verdict);
        assertThat(scene.only(180).evidence()).contains(evidence);
        assertThat(scene.only(180).remedy()).contains(remedy);
        assertThat(scene.only(600).severity()).isEqualTo(Severity.ADVICE);
    }

    @Test
    void theWarningAboutAFailedThreadResolvesWhenTheApplicationIsBack() {
        Story story = exitAfterAFailedThread();
        story.streamsAdmin("billing-admin", second -> 0, second -> 1).firstPushAt(ofMinutes(30));

        assertThat(warnings(story.runUntil(ofMinutes(30)))).containsExactly("streams-thread-failed");
        assertThat(warnings(story.runUntil(ofMinutes(33)))).isEmpty();
    }

    @Test
    void theWarningAboutAFailedThreadExpiresAfterADayWithoutPushes() {
        Story story = exitAfterAFailedThread().examinedEvery(ofMinutes(1));

        assertThat(warnings(story.runUntil(ofHours(24)))).containsExactly("streams-thread-failed");
        assertThat(warnings(story.runUntil(ofHours(24).plusMinutes(10)))).isEmpty();
    }

    private static Story exitAfterAFailedThread() {
        Story story = new Story();
        story.streamsAdmin("billing-admin", second -> 1, second -> 0).lastPushAt(ofMinutes(1));
        return story;
    }

    private static List<String> warnings(Story story) {
        return story.diagnosis().findings().stream()
                .filter(finding -> finding.severity() == Severity.WARNING)
                .map(Finding::rule)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PRODUCER_FAILED_AUTH=3; DROPPED_RECORDS=3",
                "FAILED_THREADS=3; ALIVE_THREADS=1",
                "FAILED_THREADS=0; ALIVE_THREADS=0"
            })
    void errorsBeforeTheWindowAreNotReported(String signals) {
        scene.client("billing").pushes(4, signals);

        assertThat(scene.verdicts(180)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "hidden, m, LAST_POLL=120, warning consumer-hung",
        "hidden, m, LAST_POLL=119, ''",
        "hidden, m, LAST_POLL=150; POLL_INTERVAL_MAX=200000, ''",
        "hidden, '', LAST_POLL=300, ''",
        "listed, m, LAST_POLL=300, ''",
        "patient, m, LAST_POLL=300, ''"
    })
    void pushesAloneShowAHungMemberOfAGroupThatIsNotListed(
            String group, String member, String signals, String expected) {
        scene.rules("overrides: [{group: patient, rules: {consumer-hung: {no-poll-seconds: 600}}}]");
        scene.sample(0, List.of(), List.of(Scene.group("listed", "orders", 0)));
        scene.client("billing").member(group, member).pushes(1, signals);

        assertThat(scene.verdicts(0)).isEqualTo(expected);
    }

    @Test
    void aHungConsumerKeepsItsWarningWhenItsPushesStop() {
        scene.client("billing").member("hidden", "m").pushes(4, "LAST_POLL=+60");

        Finding finding = scene.only(600);

        assertThat(finding)
                .extracting(Finding::severity, Finding::groupId, Finding::evidence)
                .containsExactly(
                        Severity.WARNING, "hidden", "At its last push, the consumer had not called poll() for 3 min.");
        assertThat(finding.remedy()).contains("thread dump");
    }

    @Test
    void aClosedClientHasNoFinding() {
        scene.client("billing").closing().pushes(4, "CONSUMER_FAILED_AUTH=+1; DROPPED_RECORDS=+1");

        assertThat(scene.verdicts(180)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"alice, billing, billing", "mallory, billing, ", "mallory, unlisted, unlisted"})
    void aPushedGroupIdCountsOnlyIfItsPrincipalIsTrustedForTheGroup(String user, String group, String expected) {
        scene.client("owner").as("alice").member("billing", "m").pushes(4, "LAST_POLL=0");
        scene.client("other").as(user).member(group, "x").pushes(4, "CONSUMER_FAILED_AUTH=+1");
        scene.sample(180, List.of(Scene.topic("orders", 0)), List.of(Scene.group("billing", "orders", 0, "m")));

        assertThat(scene.only(180).groupId()).isEqualTo(expected);
    }
}
