/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleSettingsTest {
    @Test
    void namesAndThresholdsAreUnique() {
        assertThat(Rules.all()).extracting(Rule::name).doesNotHaveDuplicates().hasSize(27);
        assertThat(Rules.all())
                .allSatisfy(rule ->
                        assertThat(rule.thresholds()).extracting(Threshold::key).doesNotHaveDuplicates());
    }

    @Test
    void aThresholdOfTheFileCounts() {
        Clients clients = new Clients();
        clients.add("c", (push, i) -> push.with(Signal.FLUSH_NS, 2e9 * i).with(Signal.COMMIT_LATENCY, 200));
        assertThat(clients.found()).containsExactly("flush-after-each-record", "commits");
        assertThat(clients.examine(RuleSettings.parse("rules: {flush-after-each-record: {max-flush-share: 0.3}}"))
                        .findings())
                .extracting(finding -> finding.rule().name())
                .containsExactly("commits");

        Examination examination =
                clients.examine(RuleSettings.parse("rules:\n  commits: off\n  flush-after-each-record: off\n"));
        assertThat(examination.findings()).isEmpty();
        assertThat(examination.coverage()).hasSize(25).doesNotContainKey(Rules.named("commits"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rules: {comits: off} | unknown rule 'comits'; expected 'commits'",
                "rules: {commits: {max-latency: 3}} | rule 'commits' has no threshold 'max-latency'; expected 'max-latency-ms'",
                "rules: {harmful-version: {x: 3}} | rule 'harmful-version' has no threshold 'x'; expected 'off', because it has none",
                "rules: {commits: {max-latency-ms: '3'}} | rule 'commits': max-latency-ms must be a number >= 0, not '3'",
                "rules: {commits: {max-latency-ms: -3}} | rule 'commits': max-latency-ms must be a number >= 0, not '-3'",
                "rules: {commits: {max-latency-ms: .nan}} | rule 'commits': max-latency-ms must be a number >= 0, not 'NaN'",
                "rules: {commits: no} | rule 'commits' must be 'off' or a map of thresholds, not 'no'",
                "rule: {commits: off} | must be a map 'rules' from names of rules to 'off' or to a map of thresholds",
                "rules: [commits] | must be a map 'rules' from names of rules to 'off' or to a map of thresholds",
                "'' | must be a map 'rules' from names of rules to 'off' or to a map of thresholds",
            })
    void anInvalidFileSaysWhatWouldBeRight(String yaml, String message) {
        assertThatThrownBy(() -> RuleSettings.parse(yaml))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void yamlErrorsHaveTheirPlace() {
        for (String yaml : List.of("rules: {", "rules: {commits: off, commits: off}", "a: &a [*a]")) {
            assertThatThrownBy(() -> RuleSettings.parse(yaml)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> RuleSettings.parse("rules: {"))
                .hasMessageStartingWith("invalid YAML: ")
                .hasMessageContaining("line 1");
    }
}
