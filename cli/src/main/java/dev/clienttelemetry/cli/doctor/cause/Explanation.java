/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import org.jspecify.annotations.Nullable;

/**
 * Describes a cause.
 *
 * @param minSeverity the severity that this evidence justifies by itself; advice if it only explains an impact
 * @param partition where the problem occurs; null to use the worst partition
 * @param culprit the instance to name first
 */
record Explanation(
        Rule rule,
        Severity minSeverity,
        String evidence,
        String remedy,
        @Nullable ConsumedPartition partition,
        @Nullable Instance culprit) {
    Explanation(Rule rule, Severity minSeverity, String evidence, String remedy) {
        this(rule, minSeverity, evidence, remedy, null, null);
    }

    Explanation at(ConsumedPartition place) {
        return new Explanation(rule, minSeverity, evidence, remedy, place, culprit);
    }

    Explanation by(@Nullable Instance instance) {
        return new Explanation(rule, minSeverity, evidence, remedy, partition, instance);
    }
}
