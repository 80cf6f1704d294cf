/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;

/**
 * Describes the impact on a consumer in one partition. Immutable.
 *
 * @param rule the rule under which the impact is reported if no cause explains it
 * @param overdue whether the time without progress exceeds its limit, even if that has no impact or does not prove one
 * @param evidence sentences for the finding that compare the offsets with the baseline, or an empty string
 */
public record Verdict(Impact impact, Severity severity, Rule rule, boolean overdue, String evidence) {
    static final Verdict OK = withoutImpact(Impact.OK, false);

    static Verdict withoutImpact(Impact impact, boolean overdue) {
        return new Verdict(impact, Severity.ADVICE, Rule.LAG_GROWS, overdue, "");
    }
}
