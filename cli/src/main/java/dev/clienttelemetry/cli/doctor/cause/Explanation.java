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
 * Names a cause.
 *
 * @param least the severity that this evidence proves by itself; advice if it only explains a harm
 * @param partition where it happens; absent for the worst partition
 * @param culprit the instance to name first
 */
record Explanation(
        Rule rule,
        Severity least,
        String evidence,
        String remedy,
        @Nullable ConsumedPartition partition,
        @Nullable Instance culprit) {
    Explanation(Rule rule, Severity least, String evidence, String remedy) {
        this(rule, least, evidence, remedy, null, null);
    }

    Explanation at(ConsumedPartition place) {
        return new Explanation(rule, least, evidence, remedy, place, culprit);
    }

    Explanation by(@Nullable Instance instance) {
        return new Explanation(rule, least, evidence, remedy, partition, instance);
    }
}
