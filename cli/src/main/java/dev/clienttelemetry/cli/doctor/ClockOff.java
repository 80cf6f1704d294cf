/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import java.util.List;
import java.util.Set;

/** Finds clients whose clock is wrong. */
final class ClockOff extends InstanceRule {
    private static final Threshold INTERVALS = new Threshold(
            "max-intervals",
            1,
            "push intervals",
            "A push that waited looks the same, but only once. Two pushes in a row are needed.");

    ClockOff() {
        super(
                "clock-off",
                "The clock of the client's machine is wrong",
                "Run NTP or chrony on the machine. A backend stores points at their own time, so wrong"
                        + " times hide them.",
                Set.of(),
                List.of(INTERVALS));
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        if (client.pushIntervalMs() == 0 || client.pushes().size() < 2) {
            return Verdict.NO_EVIDENCE;
        }
        double max = limits.of(INTERVALS) * client.pushIntervalMs();
        List<ClientHistory.Push> all = client.pushes();
        for (ClientHistory.Push push : all.subList(all.size() - 2, all.size())) {
            if (push.newestTimeMs() == 0) {
                return Verdict.NO_EVIDENCE;
            }
            if (Math.abs((double) push.receivedMs() - push.newestTimeMs()) <= max) {
                return Verdict.NOTHING;
            }
        }
        double behindMs =
                (double) client.lastPush().receivedMs() - client.lastPush().newestTimeMs();
        return Verdict.found("the client's clock is " + Evidence.number(Math.abs(behindMs) / 1000) + " s "
                + (behindMs > 0 ? "behind" : "ahead"));
    }
}
