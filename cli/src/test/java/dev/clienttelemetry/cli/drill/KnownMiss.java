/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import java.util.List;

/**
 * Describes one way in which the verdict on an incident may differ from the expected one, depending on the timing of a live run. Any
 * other mistake fails the drill, even if it concerns the same incident.
 *
 * @param finding a regular expression for the severity and the rule with which the incident must end instead
 * @param maxAlerts how often the incident may turn critical
 */
record KnownMiss(String scenario, String finding, int maxAlerts, String reason) {
    static final List<KnownMiss> ALL = List.of(
            new KnownMiss(
                    "crashing-long-session",
                    "(warning|critical) crash-loop",
                    2,
                    "Crashed members can hold one partition for more than two minutes. That stall deserves its alert,"
                            + " which ends when a running member gets the partition."),
            new KnownMiss(
                    "crashing-python",
                    "(warning|critical) crash-loop",
                    2,
                    "If one of the short-lived processes gets the partition and catches up, the alert rightly ends. The"
                            + " next stall raises another one."),
            new KnownMiss(
                    "flink-back-pressure",
                    "critical consumer-hung",
                    1,
                    "The job is more than ten minutes behind, so the alert is right. Under this much back pressure, it"
                            + " neither polls nor commits for minutes, which looks like a hang."),
            new KnownMiss(
                    "long-batch-python",
                    "critical (lag-grows|crash-loop)",
                    1,
                    "The alert is right, but the cause is missed if every push falls into the time between an eviction"
                            + " and the next poll, when librdkafka has no member id."),
            new KnownMiss(
                    "shared-id",
                    "advice producer-fenced",
                    0,
                    "A producer that is fenced while it has no record in flight pushes no error, so it looks like a"
                            + " standby. An alert would be right, but there is no evidence for it."));
}
