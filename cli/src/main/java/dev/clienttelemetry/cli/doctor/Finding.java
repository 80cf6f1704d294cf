/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports one cause and its consequences. This record is also the JSON of a finding. Its texts contain names that
 * clients chose, so a view must escape them. Immutable.
 *
 * @param subject what has the problem, such as {@code group billing}; unique within a rule
 * @param application the application of the cause
 * @param clientIds the cause, then the victims. The other three lists have the same order
 * @param since the earliest time at which the problem is known to have existed
 */
public record Finding(
        String rule,
        Severity severity,
        String subject,
        String title,
        @Nullable String application,
        @Nullable String groupId,
        List<String> clientIds,
        List<String> applications,
        List<String> groupIds,
        List<String> instanceIds,
        @Nullable String topic,
        @Nullable Integer partition,
        @Nullable Long offset,
        @Nullable String host,
        @Nullable Instant since,
        String evidence,
        List<String> consequences,
        String remedy) {

    /** Returns a key that identifies this finding from one examination to the next. */
    public String key() {
        return rule + " " + subject;
    }
}
