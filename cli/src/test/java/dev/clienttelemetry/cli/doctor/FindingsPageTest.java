/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.HarmfulVersions;
import dev.clienttelemetry.cli.fleet.HarmfulVersions.Harm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page has a section for each rule, which says what the rule does. */
class FindingsPageTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private static Map<String, String> sections() throws IOException {
        String page = Files.readString(Path.of("../src/site/markdown/findings.md"));
        Map<String, String> sections = new LinkedHashMap<>();
        for (String section : page.split("\n### ")) {
            sections.put(section.lines().findFirst().orElse(""), section.replaceAll("\\s+", " "));
        }
        sections.remove("# Findings");
        return sections;
    }

    @Test
    void thereIsASectionForEachRuleInTheOrderOfReports() throws IOException {
        assertThat(sections().keySet())
                .containsExactlyElementsOf(Rules.all().stream().map(Rule::name).toList());
    }

    @Test
    void aSectionHasWhatTheRuleReadsItsThresholdsAndItsRemedy() throws IOException {
        Map<String, String> sections = sections();
        for (Rule rule : Rules.all()) {
            String section = sections.get(rule.name());
            assertThat(section)
                    .contains(rule.title(), "**Evidence:** ", "**Set:** " + rule.remedy(), "**Cannot be told:** ");
            List<String> codes = new ArrayList<>();
            Matcher code = CODE.matcher(section);
            while (code.find()) {
                codes.add(code.group(1));
            }
            for (String metric : rule.metrics()) {
                assertThat(codes)
                        .as(rule.name() + " reads " + metric)
                        .anyMatch(name -> metric.equals(name) || metric.endsWith("." + name) || !metric.contains("."));
            }
            for (Threshold threshold : rule.thresholds()) {
                String number = Double.toString(threshold.value()).replaceAll("\\.0$", "");
                if (threshold.value() >= 1e6) {
                    number = Long.toString((long) threshold.value());
                }
                assertThat(section)
                        .contains("| `" + threshold.key() + "` | " + number + " " + threshold.unit() + " | "
                                + threshold.reason() + " |");
            }
        }
    }

    @Test
    void theHarmfulVersionsAreListed() throws IOException {
        String section = sections().get("harmful-version");
        for (Harm harm : HarmfulVersions.bundled().all()) {
            assertThat(section).contains("| " + harm.text() + " | " + harm.reference() + " |");
        }
    }
}
