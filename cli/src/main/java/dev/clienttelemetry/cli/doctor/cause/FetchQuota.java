/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.List;
import java.util.Optional;

/** Recognizes a consumer whose fetches are throttled, from its pushes or from the brokers' own metrics. */
final class FetchQuota implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        for (ConsumedPartition partition : symptoms.impacted().isEmpty() ? symptoms.stopped() : symptoms.impacted()) {
            double pushedMs = Load.max(
                    symptoms.recent(partition, Signal.FETCH_THROTTLE).max(),
                    symptoms.recent(partition, Signal.SHARE_THROTTLE).max());
            double delayMs = Double.isNaN(pushedMs)
                    ? partition
                            .owner()
                            .map(owner -> reportedMs(symptoms.snapshot(), owner))
                            .orElse(0.0)
                    : pushedMs;
            if (delayMs > 0) {
                boolean blocked = delayMs >= Limits.SECOND_MS && partition.gapMs() >= Limits.STANDSTILL_MS;
                symptoms.suspect();
                return Optional.of(new Explanation(
                                Rule.THROTTLED_BY_QUOTA,
                                blocked ? Severity.WARNING : Severity.ADVICE,
                                "Brokers delay each fetch by " + HumanFormat.number(delayMs) + " ms on average.",
                                "Raise consumer_byte_rate or request_percentage for this user or client id; kafka-configs.sh shows"
                                        + " which is set. Adding consumers does not help if they share the quota.")
                        .at(partition));
            }
        }
        return Optional.empty();
    }

    private static double reportedMs(Snapshot snapshot, Member member) {
        List<Broker.Quota> quotas = Broker.Quota.of(
                        "Fetch", member.application().principal(), member.clientId())
                .toList();
        return snapshot.brokers().values().stream()
                .flatMap(broker -> quotas.stream().map(broker.throttles()::get))
                .filter(delays ->
                        delays != null && snapshot.timeMs() - Trends.lastMs(delays) <= Limits.BROKER_REPORT_MS)
                .mapToDouble(Series::latest)
                .max()
                .orElse(0);
    }
}
