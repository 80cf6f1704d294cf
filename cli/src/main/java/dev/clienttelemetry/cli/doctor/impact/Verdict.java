/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;

/**
 * States the harm in one partition.
 *
 * @param rule the name of the harm if no cause explains it
 * @param overdue whether the pause exceeds its limit, also if that is no harm or proves none
 * @param evidence what the offsets show, and what was usual
 */
public record Verdict(Impact impact, Severity severity, Rule rule, boolean overdue, String evidence) {
    static final Verdict OK = harmless(Impact.OK, false);

    static Verdict harmless(Impact impact, boolean overdue) {
        return new Verdict(impact, Severity.ADVICE, Rule.LAG_GROWS, overdue, "");
    }
}
