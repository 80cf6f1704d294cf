/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips tests with the tag {@code extended} unless {@code -Dextended}, {@code -Pmatrix} or {@code -Dit.test} asks for them.
 * A tag filter would hide them from the reports.
 */
public final class ExtendedTests implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        boolean requested = Boolean.getBoolean("extended")
                || Boolean.getBoolean("matrix.full")
                || System.getProperty("it.test") != null;
        return requested || !context.getTags().contains("extended")
                ? ConditionEvaluationResult.enabled("selected")
                : ConditionEvaluationResult.disabled("slow, or needs other software; add -Dextended");
    }
}
