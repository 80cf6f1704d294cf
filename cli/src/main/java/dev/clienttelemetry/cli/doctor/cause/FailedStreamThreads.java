/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes a Kafka Streams instance whose threads have all failed, or keep failing. The thread counts are pushed by
 * the instance's Admin client, which has no group id.
 */
final class FailedStreamThreads implements Cause {
    private static final String THREAD = "-StreamThread-";

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.stopped().isEmpty() && symptoms.impacted().isEmpty()) {
            return Optional.empty();
        }
        Set<String> admins = Stream.concat(
                        symptoms.ownInstances().map(Instance::clientId),
                        symptoms.allMembers().map(Member::clientId))
                .filter(clientId -> clientId.contains(THREAD))
                .map(clientId -> clientId.substring(0, clientId.lastIndexOf(THREAD)) + "-admin")
                .collect(Collectors.toSet());
        // Pushes from a different principal must not count as evidence for the group.
        String principal = symptoms.consumer().application().principal();
        boolean trusted = symptoms.consumer().instances().stream().anyMatch(symptoms.consumer()::trusts);
        return symptoms.examination().instances(ClientKind.STREAMS).stream()
                .filter(admin -> admins.contains(admin.clientId()))
                .filter(admin ->
                        principal.isEmpty() || admin.application().principal().equals(principal))
                .filter(FailedStreamThreads::fails)
                .findFirst()
                .map(admin -> new Explanation(
                                Rule.STREAMS_THREAD_FAILED,
                                trusted && symptoms.hasStopped() ? Severity.CRITICAL : Severity.WARNING,
                                HumanFormat.count(failed(admin), "stream thread") + " failed.",
                                "Fix the uncaught exception in the application's log. If one record causes it, a deserialization or"
                                        + " processing exception handler can skip that record.")
                        .by(admin));
    }

    private static boolean fails(Instance admin) {
        boolean allHaveFailed = failed(admin) > 0 && admin.latest(Signal.ALIVE_THREADS) == 0;
        double recentFailures = Trends.tail(admin.series(Signal.FAILED_THREADS), Limits.REJOIN_MS)
                .increase();
        boolean keepFailing = failed(admin) >= Limits.MIN_RESTARTS_WITHOUT_PROGRESS && recentFailures > 0;
        return allHaveFailed || keepFailing;
    }

    /**
     * Returns the number of failed threads. The pushed total is reset whenever the Admin client pushes to another
     * broker.
     */
    private static double failed(Instance admin) {
        return Load.max(
                admin.pushed(Signal.FAILED_THREADS),
                admin.series(Signal.FAILED_THREADS).latest());
    }
}
