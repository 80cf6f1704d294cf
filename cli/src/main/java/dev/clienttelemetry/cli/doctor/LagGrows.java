/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Set;

/** Finds consumers that fall behind. */
final class LagGrows extends InstanceRule {
    private static final int PUSHES = 3;

    private static final Threshold GROWTH =
            new Threshold("min-growth", 0.1, "of the lag", "The lag of a consumer that keeps up varies too.");

    private static final Threshold RECORDS = new Threshold(
            "min-growth-records",
            1000,
            "records",
            "A healthy consumer may be 10, 20 and 40 records behind at three pushes.");

    private static final Threshold SECONDS = new Threshold(
            "min-growth-seconds",
            1,
            "s of consumption",
            "A fast consumer always has some records on their way: those of a second are no lag.");

    LagGrows() {
        super(
                "lag-grows",
                "The consumer falls behind",
                "Start more members, up to the number of partitions, make processing faster, or add partitions. The lag of"
                        + " a consumer that is stuck does not change: see slow-poll-loop.",
                Set.of(ClientKind.CONSUMER),
                List.of(GROWTH, RECORDS, SECONDS),
                Signal.LAG,
                Signal.RECORDS_CONSUMED);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        List<ClientHistory.Push> pushes = client.with(Signal.LAG);
        if (pushes.size() < PUSHES) {
            return Verdict.NO_EVIDENCE;
        }
        int start = pushes.size() - 1;
        while (start > 0 && lag(pushes, start - 1) < lag(pushes, start)) {
            start--;
        }
        double first = lag(pushes, start);
        double last = lag(pushes, pushes.size() - 1);
        double rate = client.rate(Signal.RECORDS_CONSUMED);
        double least = Math.max(limits.of(RECORDS), Double.isNaN(rate) ? 0 : rate * limits.of(SECONDS));
        double seconds =
                (pushes.get(pushes.size() - 1).receivedMs() - pushes.get(start).receivedMs()) / 1000.0;
        return pushes.size() - start >= PUSHES && last - first > Math.max(first * limits.of(GROWTH), least)
                ? Verdict.found("the lag rose from " + Evidence.number(first) + " to " + Evidence.number(last)
                        + " records within " + Evidence.number(seconds) + " s")
                : Verdict.NOTHING;
    }

    private static double lag(List<ClientHistory.Push> pushes, int index) {
        return pushes.get(index).value(Signal.LAG);
    }
}
