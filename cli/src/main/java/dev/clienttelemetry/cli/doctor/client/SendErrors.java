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
import dev.clienttelemetry.cli.finding.Words;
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
            Delivery.Rivals rivals = Delivery.Rivals.of(producers);
            examination.guardEach(
                    producers, each -> examine(examination, new Delivery(examination.snapshot(), each, rivals)));
        }
    }

    private static void examine(Examination examination, Delivery delivery) {
        Instance producer = delivery.producer();
        Severity severity = delivery.severity();
        Scope scope = delivery.topic().map(Scope.of(producer)::withTopic).orElse(Scope.of(producer));
        SendCauses.ALL.stream()
                .flatMap(cause -> cause.apply(delivery).stream())
                .filter(cause -> examination.settings().isOn(cause.rule(), scope)
                        || (cause.rule() == Rule.SEND_ERRORS && severity != Severity.ADVICE))
                .findFirst()
                .ifPresent(cause -> describeImpact(delivery, examination.report(cause.rule(), severity, producer))
                        .evidence(cause.evidence())
                        .remedy(cause.remedy()));
    }

    private static FindingBuilder describeImpact(Delivery delivery, FindingBuilder finding) {
        Series errors = delivery.errors();
        if (errors.increase() > 0) {
            delivery.topic().ifPresent(finding::topic);
            finding.since(Trends.rises(errors).timeMs(0))
                    .evidence(Words.count(errors.increase(), "record") + " failed within "
                            + Words.duration(errors.spanMs()) + ".")
                    .consequence("A failed record is lost unless the application sends it again.");
        }
        double queuedMs = delivery.producer().latest(Signal.QUEUE_TIME);
        if (queuedMs >= Limits.LONG_QUEUE_MS) {
            finding.consequence("Records wait " + Words.seconds(queuedMs / 1000) + " in the producer's buffer.");
        }
        return finding.impact();
    }
}
