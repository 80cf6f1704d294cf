/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.PollLoop;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;

/** Reports the errors that a client pushes, other than failed records. Errors are a warning while they continue. */
final class ClientErrors implements Check {
    private static final String RENEW_CREDENTIALS =
            "Renew the client's password, token or certificate before its remaining"
                    + " connections close. The broker's log has the reason.";
    private static final String PROCESS_IN_TIME = "These records will be redelivered. Each batch must be"
            + " processed within the group's share.record.lock.duration.ms, so raise that setting or lower"
            + " max.poll.records.";
    private static final List<Counter> COUNTERS = List.of(
            new Counter(Signal.PRODUCER_FAILED_AUTH, Rule.AUTHENTICATION_FAILS, "authentication", RENEW_CREDENTIALS),
            new Counter(Signal.PRODUCER_FAILED_REAUTH, Rule.AUTHENTICATION_FAILS, "authentication", RENEW_CREDENTIALS),
            new Counter(Signal.CONSUMER_FAILED_AUTH, Rule.AUTHENTICATION_FAILS, "authentication", RENEW_CREDENTIALS),
            new Counter(Signal.CONSUMER_FAILED_REAUTH, Rule.AUTHENTICATION_FAILS, "authentication", RENEW_CREDENTIALS),
            new Counter(Signal.SHARE_ACK_ERRORS, Rule.ACKNOWLEDGEMENTS_FAIL, "acknowledgement", PROCESS_IN_TIME));

    private record Counter(Signal signal, Rule rule, String noun, String remedy) {}

    @Override
    public void examine(Examination examination) {
        examination.guardEach(examination.snapshot().instances().values(), instance -> {
            if (instance.state() != Instance.State.TERMINATED) {
                COUNTERS.forEach(counter -> judge(examination, instance, counter));
                checkPolling(examination, instance);
                checkStreams(examination, instance);
            }
        });
    }

    private static void judge(Examination examination, Instance instance, Counter counter) {
        Series errors = instance.series(counter.signal());
        if (errors.increase() > 0) {
            boolean ongoing = instance.isActive() && Trends.keepsRising(errors);
            examination
                    .report(counter.rule(), ongoing ? Severity.WARNING : Severity.ADVICE, instance)
                    .since(Trends.rises(errors).timeMs(0))
                    .evidence(HumanFormat.count(errors.increase(), counter.noun()) + " failed within "
                            + HumanFormat.duration(errors.spanMs()) + ".")
                    .remedy(counter.remedy());
        }
    }

    /**
     * Reports a hung consumer whose group the Admin API does not list. For a listed group, the offsets are better
     * evidence.
     */
    private static void checkPolling(Examination examination, Instance instance) {
        double seconds = PollLoop.secondsSincePoll(instance);
        if (seconds >= examination.limit(Threshold.NO_POLL_SECONDS, Scope.of(instance))
                && PollLoop.isOverdue(instance)
                && !instance.memberIds().isEmpty()
                && !examination.snapshot().groupIds().contains(instance.groupId())) {
            examination
                    .report(Rule.CONSUMER_HUNG, Severity.WARNING, instance)
                    .evidence("At its last push, the consumer had not called poll() for " + HumanFormat.seconds(seconds)
                            + ".")
                    .remedy(PollLoop.HUNG_REMEDY);
        }
    }

    private static void checkStreams(Examination examination, Instance instance) {
        Series alive = instance.series(Signal.ALIVE_THREADS);
        Series failures = instance.series(Signal.FAILED_THREADS);
        // The pushed total is reset whenever the Admin client of Kafka Streams pushes to another broker.
        double failed = Load.max(instance.pushed(Signal.FAILED_THREADS), failures.latest());
        if (failures.increase() > 0 || (failed > 0 && alive.latest() == 0)) {
            boolean lost = instance.isActive() && (alive.latest() == 0 || alive.latest() < alive.max());
            examination
                    .reportApplication(Rule.STREAMS_THREAD_FAILED, lost ? Severity.WARNING : Severity.ADVICE, instance)
                    .evidence(HumanFormat.count(failed, "stream thread") + " failed.")
                    .remedy("Fix the uncaught exception in the application's log. If one record causes it, a"
                            + " deserialization or processing exception handler can skip that record.");
        }
        double dropped = instance.series(Signal.DROPPED_RECORDS).increase();
        if (dropped > 0) {
            examination
                    .report(Rule.RECORDS_DROPPED, Severity.ADVICE, instance)
                    .evidence("Tasks dropped " + HumanFormat.count(dropped, "record") + ".")
                    .remedy("The application's log gives the reason: a null key, a record after the grace period of"
                            + " its window, or an exception handler that continues.");
        }
    }
}
