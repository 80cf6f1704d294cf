/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectedWritesTest {
    private final Scene scene = new Scene();

    /** Adds a broker's record with counters such as {@code topic.rejected@orders}, which all have the same total. */
    private static void report(Scene scene, int node, int second, String counters, long total) {
        PushBytes push = PushBytes.cumulative(1, Scene.ms(second));
        for (String counter : counters.split(" ")) {
            String[] name = counter.split("@");
            if (!counter.contains(".")) {
                push.gauge("client_telemetry.broker.produce.errors", total, "error.type", counter);
            } else if (name.length == 1) {
                push.gauge("client_telemetry.broker." + counter, total);
            } else if (total > 0) {
                push.gauge("client_telemetry.broker." + name[0], total, "topic", name[1]);
            }
        }
        scene.add(Records.ofBroker(node).at(Scene.ms(second), push.bytes()));
    }

    private void rejectTenAMinute(String counters, int minutes) {
        for (int minute = 0; minute <= minutes; minute++) {
            report(scene, 1, 60 * minute, counters, 10L * minute);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MESSAGE_TOO_LARGE topic.rejected@a.b topic.failures@c, warning, a.b, splits its batches, max.message.bytes",
        "INVALID_RECORD topic.rejected@a.b topic.failures@c, warning, c, 30 writes with INVALID_RECORD, a key",
        "TOPIC_AUTHORIZATION_FAILED topic.failures@c, warning, , not known, kafka-authorizer.log",
        "metadata.denials, advice, , a consumer or a tool, kafka-authorizer.log"
    })
    void theThirdReportNamesTheErrorAndItsTopic(
            String counters, String severity, String topic, String evidence, String remedy) {
        rejectTenAMinute(counters, 3);

        assertThat(scene.verdicts(180)).isEqualTo(severity + " writes-rejected");
        assertThat(scene.only(180).topic()).isEqualTo(topic);
        assertThat(scene.only(180).evidence()).contains(evidence);
        assertThat(scene.only(180).remedy()).contains(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "9 9 9 9 9 9, 0",
        "0 0 0 900 1800 1800, 0",
        "0 1 1 1 1 2, 0",
        "0 1 1 2 2 3, 1",
        "9 9 9 0 0 0, 0",
        "9 9 9 10 1 2, 1",
        "0 1 2 3 3 3 3 3, 0"
    })
    void onlyRecentAndPersistentRejectionsCount(String totals, int findings) {
        scene.broker(1, "broker.produce.errors", totals, "error.type", "INVALID_RECORD");

        assertThat(scene.findings(60L * (totals.split(" ").length - 1))).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({
        "topic.failures@a, RECORDS_SENT=+9, false,",
        "TOPIC_AUTHORIZATION_FAILED, RECORD_ERRORS=+10; TOPIC_ERRORS@a=+10, false,",
        "TOPIC_AUTHORIZATION_FAILED, RECORD_ERRORS=+1; TOPIC_ERRORS@a=+1, true,",
        "TOPIC_AUTHORIZATION_FAILED, RECORD_ERRORS=+99; TOPIC_ERRORS@a=0, true,",
        "TOPIC_AUTHORIZATION_FAILED, BATCH_SPLITS=+99; TOPIC_RECORDS_SENT@a=+99, true,",
        "TOPIC_AUTHORIZATION_FAILED INVALID_RECORD topic.failures@a, RECORD_ERRORS=+99; TOPIC_ERRORS@a=+99, true,",
        "INVALID_RECORD topic.failures@a, RECORD_ERRORS=+10; TOPIC_ERRORS@a=+10, false,",
        "INVALID_RECORD topic.failures@a topic.failures@b, RECORD_ERRORS=+99; TOPIC_ERRORS@a=+99, true, b",
        "MESSAGE_TOO_LARGE topic.rejected@a, BATCH_SPLITS=+10; TOPIC_RECORDS_SENT@a=+99, false,",
        "MESSAGE_TOO_LARGE topic.rejected@a, BATCH_SPLITS=+1; TOPIC_RECORDS_SENT@a=+99, true, a",
        "MESSAGE_TOO_LARGE topic.rejected@a topic.rejected@b, BATCH_SPLITS=+99; TOPIC_RECORDS_SENT@a=+99, true, b",
        "metadata.denials, RECORD_ERRORS=+1; METADATA_AGE=1, false,"
    })
    void aProducerExplainsOnlyItsOwnRejections(String counters, String signals, boolean reported, String topic) {
        rejectTenAMinute(counters, 8);
        scene.client("billing").pushes(9, signals);

        assertThat(scene.findings(480))
                .filteredOn(each -> each.rule().equals("writes-rejected"))
                .hasSize(reported ? 1 : 0)
                .allSatisfy(each -> assertThat(each.topic()).isEqualTo(topic));
    }

    @ParameterizedTest
    @CsvSource({"a, b", "'*', ''"})
    void aSilencedTopicDoesNotHideOthers(String silenced, String reported) {
        scene.rules("silence: [{topic: '" + silenced + "'}]");
        rejectTenAMinute("MESSAGE_TOO_LARGE topic.rejected@a topic.rejected@b", 3);

        assertThat(scene.findings(180).stream().map(Finding::topic).collect(Collectors.joining()))
                .isEqualTo(reported);
    }

    @Test
    void aPushingProducerInAnotherTopicDoesNotDelayTheWarning() {
        rejectTenAMinute("MESSAGE_TOO_LARGE topic.rejected@a topic.rejected@b", 3);
        scene.client("billing").pushes(4, "BATCH_SPLITS=+99; TOPIC_RECORDS_SENT@a=+99");

        assertThat(scene.only(180).topic()).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({"a, 'This is the total for all topics, not only for b.'", "c, The topics are a"})
    void theTotalIsNotAttributedToOnlySomeOfItsTopics(String splitTopic, String evidence) {
        rejectTenAMinute("MESSAGE_TOO_LARGE topic.rejected@a topic.rejected@b", 3);
        scene.client("billing").pushes(4, "BATCH_SPLITS=+99; TOPIC_RECORDS_SENT@" + splitTopic + "=+99");

        assertThat(scene.only(180).evidence()).contains("30 writes", evidence);
    }

    @Test
    void unevenSplitsWarnWithinFourMinutesOnlyIfTheyAreNotPushed() {
        for (int seed = 0; seed < 40; seed++) {
            assertThat(firstWarning(new Random(seed), true)).as("seed %d", seed).isNegative();
            assertThat(firstWarning(new Random(seed), false))
                    .as("seed %d", seed)
                    .isBetween(0, 240);
        }
    }

    /** Returns the second of the first finding, or -1. Three brokers and a new producer each report at their own times. */
    private static int firstWarning(Random random, boolean pushes) {
        Scene scene = new Scene();
        int[] phases = random.ints(3, 0, 60).toArray();
        int[] totals = new int[3];
        int firstPush = 30 + random.nextInt(60);
        Scene.Client producer = scene.client("billing").from(firstPush);
        for (int second = -60; second < 1200; second++) {
            if (second >= 0 && second < 700 && second % 20 == 0) {
                totals[random.nextInt(3)] += 1 << random.nextInt(12);
            }
            for (int node = 0; node < 3; node++) {
                if (Math.floorMod(second, 60) == phases[node]) {
                    report(scene, node, second, "MESSAGE_TOO_LARGE topic.rejected@a", totals[node]);
                }
            }
            if (pushes && second >= firstPush && (second - firstPush) % 60 == 0) {
                producer.pushes(
                        1,
                        "TOPIC_RECORDS_SENT@a=+99; BATCH_SPLITS="
                                + IntStream.of(totals).sum());
            }
            if (second % 15 == 0 && !scene.findings(second).isEmpty()) {
                return second;
            }
        }
        return -1;
    }
}
