/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.lifecycle;

import dev.clienttelemetry.cli.finding.Limits;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides when one critical finding may change its rule. Alerts are routed by the rule, so evidence that comes and goes with each
 * push would otherwise notify the operator repeatedly. Not thread-safe.
 */
final class RuleChanges {
    /** A finding repeats an earlier change only after the new rule has been reported for this long without an interruption. */
    private static final long REPEAT_MS = 10 * Limits.MINUTE_MS;

    private final Set<RuleChange> made = new HashSet<>();
    private String reported = "";
    private long reportedSinceMs;

    private record RuleChange(String from, String to) {}

    /** Notes the rule that a snapshot has reported, and returns whether the finding may have that rule instead of its current one. */
    boolean allows(String current, String rule, long nowMs) {
        if (!rule.equals(reported)) {
            reported = rule;
            reportedSinceMs = nowMs;
        }
        return rule.equals(current) || made.add(new RuleChange(current, rule)) || nowMs - reportedSinceMs >= REPEAT_MS;
    }
}
