/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the doctor's sources, so that it also covers the remedies that no other test provokes. */
class RemediesTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/clienttelemetry/cli/doctor");

    /** For each step that can lose data, the words that must stand in the same sentence to make it safe. */
    private static final Map<String, String> CONDITIONS = Map.of(
            "--execute", "If it prints the right offsets, replace --dry-run with --execute",
            "--reset-offsets", "stop the group's consumers and run '[^']* --dry-run'",
            "Remedies\\.reset",
                    "If (the group should (continue from|consume all)|(you need|it has skipped) .*can safely process) .*Remedies",
            "--delete-offsets", "If the group no longer needs the topic, .*--delete-offsets",
            "--delete(?!-)", "If (the group is retired|you will not roll back to this group), .*--delete",
            "\\.sh abort", "If it lists one in this partition, .*abort', which discards its records",
            "unclean leader", "If no such broker can be recovered, .*loses records");

    private static List<String> sentences(String source) {
        return List.of(
                source.replaceAll("\"\\s+\\+ \"", "").replaceAll("\\s+", " ").split("\\.[ \"]|; "));
    }

    private static boolean contains(String sentence, String regex) {
        return Pattern.compile(regex).matcher(sentence).find();
    }

    private static boolean isSafe(String sentence) {
        return CONDITIONS.entrySet().stream()
                .allMatch(step -> !contains(sentence, step.getKey()) || contains(sentence, step.getValue()));
    }

    @Test
    void everyStepThatCanLoseDataHasItsOwnCondition() throws IOException {
        List<String> sentences = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sentences.addAll(sentences(Files.readString(file)));
            }
        }

        assertThat(sentences).filteredOn(each -> !isSafe(each)).isEmpty();
        assertThat(CONDITIONS.keySet()).allMatch(step -> sentences.stream().anyMatch(each -> contains(each, step)));
    }

    @Test
    void noRuleNamesTheToolForConsumerGroupsItself() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            assertThat(files.filter(Files::isRegularFile))
                    .filteredOn(file -> !file.endsWith("Remedies.java"))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("'kafka-consumer-groups.sh"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "If in doubt, delete it with 'kafka-consumer-groups.sh --delete'.",
                "If the group is retired, silence it. Or run 'kafka-consumer-groups.sh --delete'.",
                "If the group is retired, run 'kafka-consumer-groups.sh --delete-offsets'.",
                "If the lag is high, \" + Remedies.resetTo(offsets)",
                "If it is stuck, run 'kafka-consumer-groups.sh --reset-offsets --to-latest --execute'.",
                "If a consumer waits, run 'kafka-transactions.sh abort'."
            })
    void anUnrelatedConditionIsNotEnough(String remedy) {
        assertThat(sentences(remedy)).anyMatch(each -> !isSafe(each));
    }
}
