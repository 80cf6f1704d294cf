/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An operator follows a step from its first sentence, so each warning must come before the action that it concerns. */
class SetupStepTest {
    @Test
    void keepsTheReportersThatABrokerAlreadyHas() {
        assertThat(SetupStep.PLUGIN.message()).containsSubsequence("append", "only if metric.reporters is not set");
        assertThat(SetupStep.PLUGIN.command("telemetry")).contains("JmxReporter");
    }

    @Test
    void warnsOfBroadPatternsBeforeTheTopicIsEnabled() {
        assertThat(SetupStep.EXPORTER.message()).containsSubsequence("topics.regex", "append 'topic'");
    }

    @ParameterizedTest
    @EnumSource
    void aCommandThatConnectsAlsoWorksOnASecuredCluster(SetupStep step) {
        assertThat(step.command("telemetry")).doesNotContainPattern("--bootstrap-server (?!BROKER --command-config )");
    }

    @ParameterizedTest
    @EnumSource(names = {"SUBSCRIPTION", "SUBSCRIPTION_OR_EXPORTER"})
    void mentionsADeliberateStopBeforeItAdvisesARestart(SetupStep step) {
        assertThat(step.message()).containsPattern("on purpose.*restart").doesNotContainPattern("restart.*on purpose");
    }
}
