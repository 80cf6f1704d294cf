/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class FindingsDocsTest {
    private final String page;

    FindingsDocsTest() throws IOException {
        page = Files.readString(Path.of("../src/site/markdown/findings.md"));
    }

    @Test
    void eachRuleHasExactlyOneSection() {
        assertThat(Pattern.compile("(?m)^#### `([a-z-]+)`$")
                        .matcher(page)
                        .results()
                        .map(heading -> Rule.named(heading.group(1))))
                .containsExactlyInAnyOrder(Rule.values());
    }

    @Test
    void listsThresholdsAndHarmfulVersions() {
        for (Threshold threshold : Threshold.values()) {
            assertThat(page)
                    .contains(
                            "| `" + threshold.rule() + "` | `" + threshold + "` | " + threshold.defaultValue() + " |");
        }
        HarmfulVersions.all().stream()
                .filter(defect -> defect.trigger() != HarmfulVersions.Trigger.DISCONNECT)
                .forEach(defect -> assertThat(page).contains("| " + defect.text() + " | " + defect.reference() + " |"));
    }

    @Test
    void theRecipeForAPassiveClusterSilencesOnlyGroupsWithoutMembers() throws IOException {
        assertThat(mirrored(new Story(), Story.NEVER).runUntil(ofSeconds(6000)).changes())
                .anyMatch(FindingChange::isCritical);

        String recipe = Recipe.read("findings.md", "passive-cluster");
        Story story = mirrored(new Story().rules(recipe), ofSeconds(6000));

        assertThat(story.runUntil(ofSeconds(5985)).changes()).isEmpty();
        assertThat(story.runUntil(ofSeconds(6015)).verdicts()).isEqualTo("critical partition-stuck");
    }

    /**
     * Simulates MirrorMaker 2, which commits translated offsets once a minute. They fall further and further behind the
     * mirrored topic while it is busy, and stay behind when it goes quiet. After a failover, the group gets a member
     * that never commits.
     */
    private static Story mirrored(Story story, Duration failover) {
        story.log("primary.orders", 0).end(steady().stoppingAt(ofSeconds(3600)));
        story.group("billing", noCommits())
                .commits("primary.orders", 0, second -> 5 * (Math.min(second, 3600) / 60 * 60))
                .members(second -> second < failover.toSeconds()
                        ? List.of()
                        : List.of(member("worker").assigned("primary.orders", 0)));
        return story;
    }

    @Test
    void theSilenceForAGroupPerReplicaHidesAScaleDownButNotAStall() throws IOException {
        assertThat(replicas(new Story()).runUntil(ofSeconds(1200)).verdicts()).isEqualTo("critical group-empty");

        Story story = replicas(new Story().rules(Recipe.read("how-the-doctor-decides.md", "group-per-replica")));

        assertThat(story.runUntil(ofSeconds(1500)).changes()).isEmpty();
        assertThat(story.runUntil(ofSeconds(1800)).verdicts()).isEqualTo("critical partition-stuck");
    }

    /** Simulates two replicas with Micronaut's unique group ids. One is scaled down, and the other stalls later. */
    private static Story replicas(Story story) {
        story.group("cache_1f0c", steady().stoppingAt(ofSeconds(900)))
                .clientId("cache")
                .leavesAt(ofSeconds(900));
        story.group("cache_9b7e", steady().stoppingAt(ofSeconds(1500))).clientId("cache");
        return story;
    }

    @Test
    void theRulesFileWorksAsDescribed() throws IOException {
        RuleSettings settings = RuleSettings.parse(Recipe.read("findings.md", "rules-file"));

        assertThat(settings.isOn(Rule.DEFAULT_CLIENT_ID, Scope.CLUSTER)).isFalse();
        assertThat(settings.isDeadLetterTopic("orders.failed", Scope.CLUSTER)).isTrue();
        assertThat(settings.maxLag(new Scope(null, "nightly-export", null, null)))
                .contains(Duration.ofHours(26));
        assertThat(settings.of(Threshold.LAG_SECONDS, new Scope("price-cache", null, null, null)))
                .isEqualTo(300);
        assertThat(settings.silences(Rule.SLOW_BROKER, new Scope(null, null, null, "broker 3")))
                .isTrue();
        RuleSettings.DEAD_LETTER_TOPICS.forEach(pattern -> assertThat(page).contains("`" + pattern + "`"));
    }
}
