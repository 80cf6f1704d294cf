/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Broker.Quota;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.core.label.ApplicationRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports the produce throttling that brokers measure, unless a producer's own pushes already show it. */
final class ProduceQuotas implements Check {
    static final String REMEDY = "Raise producer_byte_rate or request_percentage for this user or client id"
            + " (kafka-configs.sh shows which is set), or send less: larger batches help, and so does compression with a"
            + " codec that every consumer supports."
            + Remedies.QUOTA_PLUGIN;

    private static final String SHARED_REMEDY =
            "All producers share this quota, unless the brokers' quota plugin excludes their principal."
                    + " Raise it in that plugin's settings, and check whether that plugin is throttling because a disk is nearly full.";

    static String describe(double delayMs) {
        return "Brokers delay each produce request by " + HumanFormat.number(delayMs) + " ms on average.";
    }

    @Override
    public void examine(Examination examination) {
        Snapshot snapshot = examination.snapshot();
        Map<Quota, List<Instance>> producers = new HashMap<>();
        snapshot.brokers().values().stream()
                .flatMap(broker -> broker.throttles().keySet().stream())
                .forEach(quota -> producers.put(quota, new ArrayList<>()));
        for (Instance each : examination.instances(ClientKind.PRODUCER)) {
            if (!producers.isEmpty() && each.state() != Instance.State.TERMINATED) {
                Quota.of("Produce", each.application().principal(), each.clientId())
                        .flatMap(quota -> Stream.ofNullable(producers.get(quota)))
                        .forEach(covered -> covered.add(each));
            }
        }
        producers.forEach((quota, covered) -> snapshot.brokers().values().stream()
                .flatMap(broker -> Stream.ofNullable(broker.throttles().get(quota)))
                .filter(delay -> quota.request().equals("Produce"))
                .filter(delay -> snapshot.timeMs() - Trends.lastMs(delay) <= Limits.BROKER_REPORT_MS)
                .forEach(delay -> examination.guard(subject(quota), () -> judge(examination, quota, delay, covered))));
    }

    private static String subject(Quota quota) {
        if (quota.isSharedByAll()) {
            return "all producers";
        }
        String user = "user " + quota.user();
        return quota.clientId().isEmpty()
                ? user
                : "client " + quota.clientId() + (quota.user().isEmpty() ? "" : " of " + user);
    }

    private static void judge(Examination examination, Quota quota, Series delay, List<Instance> producers) {
        Series recent = Trends.tail(delay, Limits.RECENT_MS);
        boolean lasts = recent.spanMs() >= Limits.RECENT_MS;
        boolean isLong = lasts && recent.min() >= Limits.LONG_THROTTLE_MS;
        double pushedMs = producers.stream()
                .mapToDouble(each -> each.latest(Signal.PRODUCE_THROTTLE))
                .reduce(0, Load::max);
        if (isLong ? pushedMs >= Limits.LONG_THROTTLE_MS : pushedMs > 0) {
            return;
        }
        boolean silenced = lasts && !producers.isEmpty() && producers.stream().noneMatch(Instance::isPushing);
        Severity severity = isLong || silenced ? Severity.WARNING : Severity.ADVICE;
        FindingBuilder finding = examination
                .report(Rule.THROTTLED_BY_QUOTA, severity, subject(quota))
                .since(delay.timeMs(0))
                .evidence(describe(delay.latest())
                        + " The producers' own metrics do not show this delay, possibly because a backlog"
                        + " of requests is blocking their pushes.")
                .consequence("Records wait in the producer's buffer, and fail after delivery.timeout.ms.")
                .remedy(quota.isSharedByAll() ? SHARED_REMEDY : REMEDY);
        producers.forEach(finding::affects);
        String id = quota.clientId();
        if (!id.isEmpty()) {
            finding.application(ApplicationRules.BUILT_IN.match(id, null, null).name());
            finding.client(id);
        }
    }
}
