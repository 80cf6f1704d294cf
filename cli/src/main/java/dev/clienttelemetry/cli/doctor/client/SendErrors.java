/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reports the failed or delayed records of each producer, under the rule of the first cause that is enabled. */
final class SendErrors implements Check {
    @Override
    public void examine(Examination examination) {
        // Any client can push any transactional id, so producers are compared only within one principal.
        Map<List<String>, List<Instance>> byId = examination.instances(ClientKind.PRODUCER).stream()
                .collect(Collectors.groupingBy(each -> each.transactionalId().isEmpty()
                        ? List.of(each.id())
                        : List.of(each.application().principal(), each.transactionalId())));
        for (List<Instance> producers : byId.values()) {
            ProducerImpact.Rivals rivals = ProducerImpact.Rivals.of(producers);
            examination.guardEach(
                    producers, each -> examine(examination, new ProducerImpact(examination.snapshot(), each, rivals)));
        }
    }

    private static void examine(Examination examination, ProducerImpact impact) {
        Instance producer = impact.producer();
        Severity severity = impact.severity();
        Scope scope = impact.topic().map(Scope.of(producer)::withTopic).orElse(Scope.of(producer));
        SendCauses.ALL.stream()
                .flatMap(cause -> cause.apply(impact).stream())
                .filter(cause -> examination.settings().isOn(cause.rule(), scope)
                        || (cause.rule() == Rule.SEND_ERRORS && severity != Severity.ADVICE))
                .findFirst()
                .ifPresent(cause -> describeImpact(impact, examination.report(cause.rule(), severity, producer))
                        .evidence(cause.evidence())
                        .remedy(cause.remedy()));
    }

    private static FindingBuilder describeImpact(ProducerImpact impact, FindingBuilder finding) {
        Series errors = impact.errors();
        if (errors.increase() > 0) {
            impact.topic().ifPresent(finding::topic);
            finding.since(Trends.rises(errors).timeMs(0))
                    .evidence(HumanFormat.count(errors.increase(), "record") + " failed within "
                            + HumanFormat.duration(errors.spanMs()) + ".")
                    .consequence("A failed record is lost unless the application sends it again.");
        }
        double queuedMs = impact.producer().latest(Signal.QUEUE_TIME);
        if (queuedMs >= Limits.LONG_QUEUE_MS) {
            finding.consequence("Records wait " + HumanFormat.seconds(queuedMs / 1000) + " in the producer's buffer.");
        }
        return finding.impact();
    }
}
