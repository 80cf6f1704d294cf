/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.SavedFleet.SAVED;
import static dev.clienttelemetry.cli.doctor.SavedFleet.editedState;
import static dev.clienttelemetry.cli.doctor.SavedFleet.json;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.clienttelemetry.cli.doctor.state.SavedConsumer;
import dev.clienttelemetry.cli.doctor.state.SavedState;
import dev.clienttelemetry.cli.doctor.state.StateFormat;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HourlyPeaks;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedStateTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Doctor doctor = new Doctor(RuleSettings.defaults());

    /** Returns the subject and severity of each alert, and when it started relative to the time of the state. */
    private static List<String> alerts(List<Finding> findings) {
        return findings.stream()
                .filter(each -> each.severity() != Severity.ADVICE)
                .map(each -> each.subject() + " " + each.severity() + " "
                        + (each.start().toEpochMilli() - ms(SAVED)) / 1000)
                .toList();
    }

    @Test
    void theFirstStateFileKeepsItsFindingsAndItsBaselines() throws IOException {
        Story story = SavedFleet.story().restartAt(ofSeconds(SAVED + 15), SavedFleet.file("state"));

        assertThat(alerts(story.runUntil(ofSeconds(SAVED + 60)).diagnosis().findings()))
                .containsExactlyInAnyOrder(
                        "client checkout critical -1710",
                        "consumers of cache critical -435",
                        "group stuck critical -450",
                        "group gone critical -450",
                        "group slow warning -825",
                        "group rewound warning -300");
        assertThat(alerts(story.diagnosis().resolved()))
                .containsExactly("group recovering critical -450", "group repaired critical -2850");
        assertThat(alerts(story.runUntil(ofSeconds(SAVED + 900)).diagnosis().findings()))
                .contains("group stuck critical -450", "group gone critical -450")
                .anyMatch(alert -> alert.startsWith("group checkpoints critical"))
                .noneMatch(alert -> alert.matches("group (nightly|blue|debugging) .*"));
    }

    @Test
    void everyValueOfTheFirstStateFileIsWrittenAgainUnderItsName() throws IOException {
        doctor.restore(SavedFleet.file("state"));
        assertContains(json(doctor.save()), json(SavedFleet.file("state")), "");
    }

    private static void assertContains(JsonNode written, JsonNode original, String path) {
        if (original.isObject()) {
            original.fieldNames()
                    .forEachRemaining(
                            name -> assertContains(written.path(name), original.get(name), path + "/" + name));
        } else if (original.isArray()) {
            for (int i = 0; i < original.size(); i++) {
                assertContains(written.path(i), original.get(i), path + "/" + i);
            }
        } else if (!written.isMissingNode() || !original.asText().matches("0|0.0|false")) {
            assertThat((Object) written).as(path).isEqualTo(original);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    rule       | "of-a-later-release"
                    severity   | "FATAL"
                    start      | null
                    since      | "yesterday"
                    subject    | null
                    clientIds  | [null]
                    partition  | {}
                    """)
    void onlyTheFindingThatCannotBeParsedIsDropped(String name, String value) throws IOException {
        JsonNode invalid = JSON.readTree(value);
        byte[] state = editedState(root -> root.get("findings").findParents("rule").stream()
                .filter(finding -> finding.get("subject").asText().matches("group (rewound|repaired)"))
                .forEach(finding -> ((ObjectNode) finding).set(name, invalid)));

        Story story = SavedFleet.story().restartAt(ofSeconds(SAVED + 15), state).runUntil(ofSeconds(SAVED + 60));

        assertThat(alerts(story.diagnosis().findings()))
                .hasSize(5)
                .contains("group stuck critical -450")
                .noneMatch(alert -> alert.contains("rewound"));
        assertThat(alerts(story.diagnosis().resolved())).containsExactly("group recovering critical -450");
    }

    @Test
    void aFindingStaysOpenIfOnlyItsEarlierRuleIsUnknown() throws IOException {
        byte[] state =
                editedState(root -> root.findValues("worst").forEach(worst -> ((ObjectNode) worst).put("rule", "x")));

        Story story = SavedFleet.story().restartAt(ofSeconds(SAVED + 15), state).runUntil(ofSeconds(SAVED + 60));

        assertThat(alerts(story.diagnosis().findings())).hasSize(6).contains("group stuck critical -450");
        assertThat(story.diagnosis().resolved()).extracting(Finding::rule).containsOnly("partition-stuck");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /topics/orders              | alert     | {}
                    /topics/orders              | alert     | null
                    /topics/orders/alert/stalls | earlier   | "x"
                    /topics/orders/activity     | lastCycle | null
                    /topics/orders              | activity  | null
                    /topics/orders/partitions   | 0         | null
                    /topics/orders/partitions/0 | lagOfOne  | null
                    /topics/orders/partitions   | first     | {"lagOfOne": {}}
                    /topics                     | orders    | null
                    ''                          | topics    | 7
                    """)
    void onlyTheConsumerThatCannotBeParsedIsDropped(String path, String name, String value) throws IOException {
        JsonNode invalid = JSON.readTree(value);

        doctor.restore(
                editedState(root -> ((ObjectNode) root.at("/consumers/group nightly" + path)).set(name, invalid)));

        assertThat(json(doctor.save()).get("consumers").fieldNames())
                .toIterable()
                .contains("group checkpoints")
                .doesNotContain("group nightly");
    }

    @Test
    void propertiesOfALaterReleaseAreIgnored() throws IOException {
        Doctor unedited = new Doctor(RuleSettings.defaults());
        unedited.restore(SavedFleet.file("state"));

        doctor.restore(editedState(root -> List.of(
                        "version", "open", "worst", "rule", "topics", "activity", "moves", "mark")
                .forEach(name -> root.findParents(name).forEach(parent -> ((ObjectNode) parent).putArray("later")))));

        assertThat(json(doctor.save())).isEqualTo(json(unedited.save()));
    }

    @Test
    void aStateOfAnotherVersionIsRejected() {
        assertThatThrownBy(() -> doctor.restore(editedState(root -> root.put("version", 2))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("version 2");
    }

    @ParameterizedTest
    @CsvSource({"a, a, critical group-empty", "'', b, critical group-empty", "a, '', critical group-empty", "a, b, ''"})
    void theStateOfAnotherClusterIsNotUsed(String saved, String found, String alerts) throws IOException {
        Story story = new Story().clusterId(saved);
        story.group("billing", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));

        story.runUntil(ofSeconds(1200))
                .clusterId(found)
                .restartAt(ofSeconds(1215))
                .runUntil(ofSeconds(1230));

        assertThat(story.verdicts().replace("advice group-empty", "")).isEqualTo(alerts);
    }

    @Test
    @Tag("extended")
    void fifteenDaysOfThirtyThousandConsumersFitEvenIfOneInFiveIsPeriodic() throws IOException {
        Random random = new Random(1);
        int[] jitter = random.ints(HourlyPeaks.HOURS + 1, 0, 300).toArray();
        Story story = new Story();
        story.group("steady", second -> Math.max(0, 10 * second - random.nextInt(100)));
        story.group(
                "hourly",
                second -> Math.max(
                        0, catchingUpEvery(ofSeconds(3600)).applyAsLong(second) - 10L * jitter[(int) second / 3600]));
        SavedState two = StateFormat.read(
                story.examinedEvery(ofSeconds(90))
                        .runUntil(ofSeconds(HourlyPeaks.HOURS * 3600))
                        .savedState(),
                Assertions::fail);
        Map<String, SavedConsumer> consumers = new HashMap<>();
        for (int i = 0; i < 30_000; i++) {
            consumers.put("group " + i, two.consumers().get(i % 5 == 0 ? "group hourly" : "group steady"));
        }
        List<Integer> omitted = new ArrayList<>();

        byte[] state = StateFormat.write(new SavedState("", consumers, List.of(), List.of()), omitted::add);

        JsonNode saved = json(state).get("consumers");
        System.out.println(
                "Bytes of JSON: periodic " + saved.get("group 0").toString().length() + ", steady "
                        + saved.get("group 1").toString().length());
        assertThat(omitted).containsExactly(0);
    }

    @Test
    @Tag("extended")
    void aStateThatIsTooLargeIsTruncatedSoThatItCanBeRead() throws IOException {
        Story story = new Story();
        story.group("stuck", steady().stoppingAt(ofSeconds(60)));
        story.runUntil(ofSeconds(300));
        for (int i = 0; i < 2200; i++) {
            story.group(i + "x".repeat(32_000), steady()).clientId("other");
        }

        doctor.restore(story.runUntil(ofSeconds(315)).savedState());

        assertThat(doctor.watchedGroups()).contains("stuck");
    }
}
