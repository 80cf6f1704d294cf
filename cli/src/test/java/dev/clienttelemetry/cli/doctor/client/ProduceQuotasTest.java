/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.core.label.Redaction;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProduceQuotasTest {
    private final Scene scene = new Scene();

    private void delay(String request, String values, String... quota) {
        String[] attributes = Stream.concat(Stream.of("client_telemetry.request", request), Stream.of(quota))
                .toArray(String[]::new);
        scene.broker(1, "broker.throttle.time", values, attributes);
    }

    @ParameterizedTest
    @CsvSource({
        "Produce, 1000 1000, 60, warning throttled-by-quota",
        "Produce, 999 3000, 60, advice throttled-by-quota",
        "Produce, 3000, 0, advice throttled-by-quota",
        "Produce, 3000 3000, 195, warning throttled-by-quota",
        "Produce, 3000 3000, 196, ''",
        "Fetch, 3000 3000, 60, ''"
    })
    void aDelayIsAWarningIfItIsLongAndLasts(String request, String values, int now, String expected) {
        delay(request, values, "user", "alice");

        assertThat(scene.verdicts(now)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "ANONYMOUS, user, ANONYMOUS, warning",
        "ANONYMOUS, user_hash, 9dbf8057012e99a6, warning",
        "CN=a b*, user, CN%3Da%20b%2A, warning",
        "alice, client_id, billing, warning",
        "mallory, user, alice, advice"
    })
    void aShortDelayIsAWarningIfItsProducersStopPushing(String user, String key, String value, String severity) {
        scene.client("billing").as(user).pushes(1, "PRODUCE_THROTTLE=0");
        delay("Produce", "20 20 20", key, value);

        assertThat(scene.verdicts(120)).isEqualTo(severity + " throttled-by-quota");
        assertThat(scene.only(120).instanceIds()).hasSize(severity.equals("warning") ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuotaIsFoundAlthoughThePluginHasTruncatedItsNames(boolean hashed) {
        String clientId = "billing" + "x".repeat(200);
        scene.client(clientId).as("CN=billing" + ",OU=a".repeat(20)).pushes(2, "PRODUCE_THROTTLE=3000");
        String user = ("CN%3Dbilling" + "%2COU%3Da".repeat(20)).substring(0, 128);
        String id = clientId.substring(0, 128);
        if (hashed) {
            delay("Produce", "3000 3000", "user_hash", Redaction.hash(user), "client_id_hash", Redaction.hash(id));
        } else {
            delay("Produce", "3000 3000", "user", user, "client_id", id);
        }

        assertThat(scene.verdicts(60)).isEqualTo("warning throttled-by-quota");
    }

    @Test
    void aClosedProducerIsNotSilenced() {
        scene.client("billing").as("alice").closing().pushes(1, "PRODUCE_THROTTLE=0");
        delay("Produce", "20 20 20", "user", "alice");

        assertThat(scene.verdicts(120)).isEqualTo("advice throttled-by-quota");
    }

    @ParameterizedTest
    @CsvSource({
        "alice, 3000, 1000, warning client billing",
        "alice, 3000, 999, warning user alice; advice client billing",
        "alice, 20, 1, advice client billing",
        "alice, 20, 0, advice user alice",
        "mallory, 3000, 3000, warning client billing; warning user alice"
    })
    void isNotReportedIfPushesOfTheSameUserShowTheDelay(String user, int delayMs, int pushedMs, String expected) {
        scene.client("billing").as(user).pushes(2, "PRODUCE_THROTTLE=" + pushedMs);
        delay("Produce", delayMs + " " + delayMs, "user", "alice");

        assertThat(scene.findings(60))
                .extracting(each -> each.severity() + " " + each.subject())
                .containsExactly(expected.split("; "));
    }

    @ParameterizedTest
    @CsvSource({"'', client billing", "alice, client billing of user alice"})
    void namesAClientThatDoesNotPush(String user, String subject) {
        delay("Produce", "2000 3000", "user", user, "client_id", "billing");

        Finding finding = scene.only(60);

        assertThat(finding)
                .extracting(Finding::subject, Finding::application, Finding::clientIds, Finding::since)
                .containsExactly(subject, "billing", List.of("billing"), Scene.instant(0));
        assertThat(finding.evidence()).contains("by 3,000 ms", "do not show this delay");
        assertThat(finding.remedy()).contains("producer_byte_rate", "codec that every consumer supports");
    }

    @Test
    void aQuotaWithoutUserAndClientIdConcernsAllProducers() {
        delay("Produce", "2000 3000", "user", "", "client_id", "");

        Finding finding = scene.only(60);

        assertThat(finding.subject()).isEqualTo("all producers");
        assertThat(finding.remedy()).contains("quota plugin");
    }
}
