/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;

/**
 * Finds one kind of problem. A check guards its work on each subject, so that an internal error affects only that
 * subject.
 */
interface Check {
    void examine(Examination examination);
}
