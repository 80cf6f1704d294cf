/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.otlp.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds applications that create a producer for each message or each unit of work. */
final class ProducerForEachMessage extends Rule {
    private static final Threshold RATE = new Threshold(
            "min-producers-per-minute",
            5,
            "producers a minute, at least as many in total",
            "An application that crashes and restarts creates one or two a minute.");

    private static final Threshold LIFE = new Threshold(
            "max-life-seconds",
            60,
            "s from a producer's start to its last push",
            "A deployment also ends many producers, but old ones.");

    ProducerForEachMessage() {
        super(
                "producer-for-each-message",
                "The application creates and closes producers all the time",
                "Create one producer for each process and share it between threads. There may be more of them than are"
                        + " shown, because a producer that closes while it is idle never pushes.",
                List.of(Signal.START_TIME.metric()),
                List.of(RATE, LIFE));
    }

    @Override
    void examine(Observations observations, Examination examination) {
        Map<String, List<ClientHistory>> applications = new TreeMap<>();
        for (ClientHistory client : observations.clients()) {
            if (client.is(ClientKind.PRODUCER) && !client.is(ClientKind.STREAMS)) {
                applications
                        .computeIfAbsent(application(client), key -> new ArrayList<>())
                        .add(client);
            }
        }
        applications.forEach((name, clients) ->
                examination.add(this, name, examine(clients, observations.nowMs(), examination.limits())));
    }

    /** Java numbers the producers of a process if they have no client id of their own. */
    private static String application(ClientHistory client) {
        return client.labels().get(Label.CLIENT_ID).replaceFirst("[0-9]+$", "*") + " of "
                + client.labels().get(Label.PRINCIPAL);
    }

    private static Verdict examine(List<ClientHistory> clients, long nowMs, RuleSettings limits) {
        List<ClientHistory> known = clients.stream()
                .filter(client -> !Double.isNaN(client.latest(Signal.START_TIME)))
                .toList();
        if (known.isEmpty()) {
            return Verdict.NO_EVIDENCE;
        }
        List<ClientHistory> shortLived = known.stream()
                .filter(client -> isGone(client, nowMs) && lifeSeconds(client) < limits.of(LIFE))
                .toList();
        // A job that runs several producers at a time ends them together, and is healthy.
        long firstEndMs = shortLived.stream()
                .mapToLong(client -> client.lastPush().newestTimeMs())
                .min()
                .orElse(0);
        long successors = shortLived.stream()
                .filter(client -> client.latest(Signal.START_TIME) >= firstEndMs)
                .count();
        long firstMs = known.stream().mapToLong(ClientHistory::firstMs).min().orElse(nowMs);
        double minutes = Math.max(1, (nowMs - firstMs) / 60_000.0);
        return successors > 0 && successors >= limits.of(RATE) * minutes
                ? Verdict.found(shortLived.size() + " producers, one after another, lived for less than "
                        + Evidence.number(limits.of(LIFE)) + " s each, within " + Evidence.number(minutes) + " min")
                : Verdict.NOTHING;
    }

    private static boolean isGone(ClientHistory client, long nowMs) {
        return client.ended() || client.isOverdue(nowMs);
    }

    /** By the client's clock alone. */
    private static double lifeSeconds(ClientHistory client) {
        return (client.lastPush().newestTimeMs() - client.latest(Signal.START_TIME)) / 1000;
    }
}
