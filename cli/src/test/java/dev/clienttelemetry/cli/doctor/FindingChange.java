/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Says that a finding opened, changed or resolved at a time of a {@link Story}. A resolution has no severity and no rule. */
public record FindingChange(
        Duration time,
        @Nullable Severity severity,
        @Nullable Rule rule) {
    public static FindingChange criticalAt(Duration time, Rule rule) {
        return new FindingChange(time, Severity.CRITICAL, rule);
    }

    public static FindingChange warningAt(Duration time, Rule rule) {
        return new FindingChange(time, Severity.WARNING, rule);
    }

    public static FindingChange resolvedAt(Duration time) {
        return new FindingChange(time, null, null);
    }

    static FindingChange of(Duration time, Change change) {
        Finding finding = change.finding();
        return change.kind() == Change.Kind.RESOLVED
                ? resolvedAt(time)
                : new FindingChange(time, finding.severity(), Rule.named(finding.rule()));
    }

    public boolean isCritical() {
        return severity == Severity.CRITICAL;
    }

    public boolean isResolved() {
        return severity == null;
    }

    @Override
    public String toString() {
        return (isResolved() ? "resolved" : severity + " " + rule) + " at " + time.toSeconds() + " s";
    }
}
