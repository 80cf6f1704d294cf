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
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the latency of the brokers within each push of a producer. Most producers of one principal must agree, so
 * that other principals cannot outvote them. The latency of consumers is not usable, because a fetch waits for new
 * records.
 */
final class SlowBrokers implements Check {
    /** A slow broker takes at least this many times as long as the others. */
    private static final double SLOW_BROKER_FACTOR = 2;

    /** The latency of one broker, and the median latency of all brokers in each of the same pushes. */
    private record Comparison(Instance producer, int node, Series latency, Series medians) {
        boolean isSlow(Examination examination) {
            double extraMs = examination.limit(Threshold.EXTRA_LATENCY_MS, Scope.of(producer));
            return IntStream.range(0, latency.size())
                    .allMatch(i -> latency.value(i)
                            >= Math.max(SLOW_BROKER_FACTOR * medians.value(i), medians.value(i) + extraMs));
        }
    }

    @Override
    public void examine(Examination examination) {
        List<Comparison> all = new ArrayList<>();
        examination.guardEach(examination.instances(ClientKind.PRODUCER), producer -> compare(producer, all));
        all.stream()
                .sorted(Comparator.comparing(each -> each.producer().application()))
                .collect(Collectors.groupingBy(
                        each -> List.of(
                                each.node(), each.producer().application().principal()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(views -> examination.guard("broker " + views.get(0).node(), () -> judge(examination, views)));
    }

    private static void compare(Instance producer, List<Comparison> all) {
        if (!producer.isActive() || producer.latest(Signal.PRODUCE_THROTTLE) > 0) {
            return;
        }
        Map<Integer, Series> nodes = producer.byNode(Signal.NODE_LATENCY);
        Map<Long, Double> byPush = medianByPush(nodes.values());
        nodes.forEach((node, pushed) -> {
            Series latency = Trends.tail(pushed, Limits.LASTING_MS);
            Series medians = Series.EMPTY;
            for (int i = 0; i < latency.size(); i++) {
                medians = medians.plus(latency.timeMs(i), byPush.getOrDefault(latency.timeMs(i), Double.NaN));
            }
            if (latency.min() > 0 && latency.spanMs() >= Limits.LASTING_MS && medians.size() == latency.size()) {
                all.add(new Comparison(producer, node, latency, medians));
            }
        });
    }

    /** Returns the lower median by the time of each push that has the latency of at least two brokers. */
    private static Map<Long, Double> medianByPush(Collection<Series> nodes) {
        Map<Long, List<Double>> latencies = new HashMap<>();
        for (Series node : nodes) {
            for (int i = 0; i < node.size(); i++) {
                latencies
                        .computeIfAbsent(node.timeMs(i), timeMs -> new ArrayList<>())
                        .add(node.value(i));
            }
        }
        Map<Long, Double> medians = new HashMap<>();
        latencies.forEach((timeMs, values) -> {
            List<Double> sorted = values.stream().filter(ms -> ms > 0).sorted().toList();
            if (sorted.size() > 1) {
                medians.put(timeMs, sorted.get((sorted.size() - 1) / 2));
            }
        });
        return medians;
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
                    .sharedByPrincipals()
                    .affects(each.producer())
                    .since(each.latency().timeMs(0))
                    .evidence("Broker " + each.node() + " is slow for " + slow.size() + " of "
                            + HumanFormat.count(views.size(), "producer") + " using more than one broker.")
                    .evidence(each.producer().clientId() + " waits "
                            + HumanFormat.number(each.latency().latest()) + " ms for this broker,"
                            + " and " + HumanFormat.number(each.medians().latest())
                            + " ms for the others.")
                    .remedy("Either the broker or the network to it is slow. If its TotalTimeMs for Produce is high,"
                            + " look at its disk, CPU, garbage collection and followers; otherwise look at"
                            + " the network. In the meantime, move partition leadership away from this broker.");
        }
    }
}
