/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Describes one way in which the verdict on an incident may differ from the expected one, depending on the timing of a live run. Any
 * other mistake fails the drill, even if it concerns the same incident.
 *
 * @param finding a regular expression for the severity and the rule with which the incident must end instead
 * @param allowsAlerts judges the times at which the incident turned critical, in milliseconds since the epoch
 */
record KnownMiss(String scenario, String finding, Predicate<List<Long>> allowsAlerts, String reason) {
    static final List<KnownMiss> OF_FRAMEWORKS = List.of(new KnownMiss(
            "flink-back-pressure",
            "critical consumer-hung",
            atMost(1),
            "The job is more than ten minutes behind, so the alert is right. Under this much back pressure, it"
                    + " neither polls nor commits for minutes, which looks like a hang."));

    /** The doctor pages after three restarts without progress, and the drill's crashing members restart every 25 s. */
    private static final Duration THREE_RESTARTS = Duration.ofSeconds(75);

    static List<KnownMiss> ofDrill(RecordedStalls stalls) {
        return List.of(
                crashLoop(
                        "crashing-long-session",
                        stalls,
                        Duration.ofMinutes(2),
                        "Crashed members can hold one partition for more than two minutes. That stall deserves its alert,"
                                + " which ends when a running member gets the partition."),
                crashLoop(
                        "crashing-python",
                        stalls,
                        THREE_RESTARTS,
                        "If one of the short-lived processes gets the partition and catches up, the alert rightly ends. The"
                                + " next stall raises another one."),
                new KnownMiss(
                        "long-batch-python",
                        "critical (lag-grows|crash-loop)",
                        atMost(1),
                        "The alert is right, but the cause is missed if every push falls into the time between an eviction"
                                + " and the next poll, when librdkafka has no member id."),
                new KnownMiss(
                        "shared-id",
                        "advice producer-fenced",
                        atMost(0),
                        "A producer that is fenced while it has no record in flight pushes no error, so it looks like a"
                                + " standby. An alert would be right, but there is no evidence for it."));
    }

    /** Allows one alert for each real stall. Their number is random, because the assignor sorts the members by their random ids. */
    private static KnownMiss crashLoop(String scenario, RecordedStalls stalls, Duration minStall, String reason) {
        return new KnownMiss(
                scenario,
                "(warning|critical) crash-loop",
                timesMs -> stalls.justify(scenario, minStall, timesMs),
                reason);
    }

    static Predicate<List<Long>> atMost(int alerts) {
        return timesMs -> timesMs.size() <= alerts;
    }
}
