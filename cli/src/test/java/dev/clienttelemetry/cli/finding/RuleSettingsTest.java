/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleSettingsTest {
    private static final Scope BILLING = new Scope("billing", "billing-eu", "orders", "group billing-eu");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rules: {lag-grow: off} | lag-grows",
                "rules: {lag-grows: {lag-second: 1}} | lag-seconds",
                "rules: {lag-grows: {lag-seconds: 0}} | must be a number greater than 0",
                "rules: {lag-grows: {lag-seconds: .inf}} | must be a number greater than 0",
                "rules: {lag-grows: } | must be 'off', 'on' or a map",
                "rules: {crash-loop: {a: 1}} | must be 'off' or 'on'",
                "rules: [] | must be a map from rule names",
                "rules: {dead-letters: {topics: a}} | must be a list",
                "lag-grows: off | rules, overrides, silence",
                "'' | must be a map",
                "overrides: [{grop: a}] | group",
                "overrides: [{group: [a]}] | must be a name or a pattern",
                "overrides: [{group: a, max-lag: 5}] | a number with a unit",
                "silence: [{}] | must be a map with some of the keys",
                "silence: [{rule: nothing}] | unknown rule",
                "silence: billing | must be a list",
                "rules: { | invalid YAML in line 1"
            })
    void anInvalidFileSaysWhatIsExpected(String yaml, String message) {
        assertThatThrownBy(() -> RuleSettings.parse(yaml))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hunter2",
                "authorization=Bearer%20hunter2",
                "password: hunter2: x",
                "password: *hunter2",
                "password=hunter2: x",
                "- hunter2"
            })
    void aFileThatHoldsSomethingElseIsNotQuoted(String content) {
        assertThatThrownBy(() -> RuleSettings.parse(content))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "billing-eu, true",
        "billing, false",
        "*, true",
        "billing-*, true",
        "*-eu, true",
        "b*l*-*u, true",
        "*-us, false",
        "illing*, false",
        "billing-eu*u, false",
        "*x*, false",
        "b.*, false"
    })
    void aStarIsAnyTextAndNothingElseIsSpecial(String pattern, boolean matches) {
        assertThat(RuleSettings.parse("silence: [{group: '" + pattern + "'}]").silences(Rule.LAG_GROWS, BILLING))
                .isEqualTo(matches);
    }

    @Test
    void theLastMatchingOverrideWithASettingDecidesIt() {
        RuleSettings settings = RuleSettings.parse("""
                rules: {lag-grows: {lag-seconds: 1}, no-commits: off}
                overrides:
                  - {application: billing, max-lag: 2d, rules: {lag-grows: {lag-seconds: 2}, no-commits: on}}
                  - {topic: orders, max-lag: 90s}
                  - {topic: orders, group: other, max-lag: 1h}
                """);

        assertThat(settings.of(Threshold.LAG_SECONDS, BILLING)).isEqualTo(2);
        assertThat(settings.of(Threshold.LAG_SECONDS, Scope.CLUSTER)).isEqualTo(1);
        assertThat(settings.of(Threshold.STALL_SECONDS, BILLING)).isEqualTo(120);
        assertThat(settings.maxLag(BILLING)).contains(Duration.ofSeconds(90));
        assertThat(settings.maxLag(BILLING.withTopic("returns"))).contains(Duration.ofDays(2));
        assertThat(settings.maxLag(Scope.CLUSTER)).isEmpty();
        assertThat(settings.isOn(Rule.NO_COMMITS, BILLING)).isTrue();
        assertThat(settings.isOn(Rule.NO_COMMITS, Scope.CLUSTER)).isFalse();
    }

    @Test
    void aSilenceWithARuleHidesOnlyThatRule() {
        RuleSettings settings = RuleSettings.parse("silence: [{rule: lag-grows, subject: group billing-eu}]");

        assertThat(settings.silences(Rule.LAG_GROWS, BILLING)).isTrue();
        assertThat(settings.silences(Rule.CRASH_LOOP, BILLING)).isFalse();
        assertThat(settings.silences(null, BILLING)).isFalse();
        assertThat(settings.silences(Rule.LAG_GROWS, Scope.CLUSTER)).isFalse();
    }
}
