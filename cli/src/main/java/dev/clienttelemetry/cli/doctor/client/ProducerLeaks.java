/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import java.util.List;
import java.util.stream.Collectors;

/** Finds applications that keep creating producers, and never close them. */
final class ProducerLeaks implements Check {
    static final String REUSE = "Create one producer when the application starts, and share it: it is thread-safe.";

    @Override
    public void examine(Examination examination) {
        examination.instances(ClientKind.PRODUCER).stream()
                .filter(each -> each.isPushing() && ProducerImpact.isIdle(each))
                .collect(Collectors.groupingBy(each -> List.of(each.application(), each.host())))
                .values()
                .forEach(idle -> examination.guard(
                        "application " + idle.get(0).application().name(), () -> examine(examination, idle)));
    }

    private static void examine(Examination examination, List<Instance> idle) {
        if (idle.size() < examination.limit(Threshold.IDLE_PRODUCERS, Scope.of(idle.get(0)))) {
            return;
        }
        // A pool starts its producers together, though their first pushes spread over a push interval.
        long stepMs = Math.max(Limits.MINUTE_MS, idle.get(0).pushIntervalMs());
        long firstMs = idle.stream().mapToLong(Trends::startMs).min().orElseThrow();
        long steps = idle.stream()
                .mapToLong(Trends::startMs)
                .filter(ms -> examination.snapshot().timeMs() - ms
                        < examination.snapshot().window().toMillis())
                .map(ms -> (ms - firstMs) / stepMs)
                .distinct()
                .count();
        boolean grows = steps >= Limits.REPEATED_MINUTES;
        FindingBuilder finding = examination
                .reportApplication(Rule.PRODUCER_LEAK, grows ? Severity.WARNING : Severity.ADVICE, idle.get(0))
                .since(firstMs)
                .evidence(idle.size() + " producers on one host are idle"
                        + (grows ? ", and their number is growing." : "."))
                .consequence("Each producer holds a thread, buffers and connections.")
                .remedy(REUSE + " Close any additional producer after use.");
        idle.forEach(finding::affects);
    }
}
