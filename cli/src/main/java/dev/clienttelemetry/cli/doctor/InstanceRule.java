/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** A rule that examines each client instance on its own. */
abstract class InstanceRule extends Rule {
    private final Set<ClientKind> kinds;

    /**
     * Creates a rule.
     *
     * @param name its name in options, in files and in JSON
     * @param title what is wrong, in one sentence
     * @param remedy which setting to change, in a few sentences
     * @param kinds the kinds of clients that it examines; empty for all
     * @param thresholds its thresholds
     * @param signals the signals that it reads
     */
    InstanceRule(
            String name,
            String title,
            String remedy,
            Set<ClientKind> kinds,
            List<Threshold> thresholds,
            Signal... signals) {
        super(name, title, remedy, Arrays.stream(signals).map(Signal::metric).toList(), thresholds);
        this.kinds = kinds;
    }

    /** Examines one client instance. */
    abstract Verdict examine(ClientHistory client, RuleSettings limits);

    private boolean isFor(ClientHistory client) {
        return kinds.isEmpty() || kinds.stream().anyMatch(client::is);
    }

    /** Returns whether it finds something in one client instance. */
    final boolean finds(ClientHistory client, RuleSettings limits) {
        return isFor(client) && examine(client, limits).outcome() == Verdict.Outcome.FOUND;
    }

    @Override
    final void examine(Observations observations, Examination examination) {
        for (ClientHistory client : observations.clients()) {
            if (isFor(client)) {
                examination.add(this, client, examine(client, examination.limits()));
            }
        }
    }
}
