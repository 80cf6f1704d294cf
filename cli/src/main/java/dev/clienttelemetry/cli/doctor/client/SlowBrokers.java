/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Compares the latency of the brokers as seen by the producers of one principal. The latency of consumers is not
 * usable, because a fetch waits for new records.
 */
final class SlowBrokers implements Check {
    private record Comparison(Instance producer, int node, Series latency, double othersMs) {
        boolean isSlow(Examination examination) {
            double extraMs = examination.limit(Threshold.EXTRA_LATENCY_MS, Scope.of(producer));
            return latency.min() >= Math.max(Limits.SLOW_BROKER_FACTOR * othersMs, othersMs + extraMs);
        }
    }

    @Override
    public void examine(Examination examination) {
        List<Comparison> all = new ArrayList<>();
        examination.guardEach(examination.instances(ClientKind.PRODUCER), producer -> compare(producer, all));
        all.stream()
                .collect(Collectors.groupingBy(each ->
                        List.of(each.node(), each.producer().application().principal())))
                .values()
                .forEach(views -> examination.guard("broker " + views.get(0).node(), () -> judge(examination, views)));
    }

    private static void compare(Instance producer, List<Comparison> all) {
        Map<Integer, Series> nodes = new HashMap<>(producer.byNode(Signal.NODE_LATENCY));
        nodes.replaceAll((node, latency) -> Trends.tail(latency, Limits.LASTING_MS));
        nodes.values().removeIf(latency -> !(latency.min() > 0) || latency.spanMs() < Limits.LASTING_MS);
        if (nodes.size() > 1 && producer.isActive() && !(producer.latest(Signal.PRODUCE_THROTTLE) > 0)) {
            double median =
                    nodes.values().stream().mapToDouble(Series::min).sorted().toArray()[(nodes.size() - 1) / 2];
            nodes.forEach((node, latency) -> all.add(new Comparison(producer, node, latency, median)));
        }
    }

    private static void judge(Examination examination, List<Comparison> views) {
        List<Comparison> slow =
                views.stream().filter(each -> each.isSlow(examination)).toList();
        if (slow.size() <= views.size() - slow.size()) {
            return;
        }
        for (Comparison each : slow) {
            examination
                    .report(Rule.SLOW_BROKER, Severity.WARNING, "broker " + each.node())
                    .pushedBy(each.producer().application())
                    .affects(each.producer())
                    .since(each.latency().timeMs(0))
                    .evidence("The broker is slow for " + slow.size() + " of "
                            + HumanFormat.count(views.size(), "producer") + " that also use other brokers.")
                    .evidence(each.producer().clientId() + " waits "
                            + HumanFormat.number(each.latency().latest()) + " ms for this broker,"
                            + " and " + HumanFormat.number(each.othersMs())
                            + " ms for the others.")
                    .remedy("Either the broker or the network to it is slow. If its TotalTimeMs for Produce is high,"
                            + " look at its disk, CPU, garbage collection and followers; otherwise look at"
                            + " the network. In the meantime, move partition leadership away from this broker.");
        }
    }
}
