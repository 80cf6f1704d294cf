/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The rules that find something in the metrics of a client. Examines a client once after each push, because {@code top} asks
 * every second. For one thread.
 */
public final class LatestFindings {
    private final Map<ClientHistory, Result> results = new WeakHashMap<>();

    private record Result(long lastMs, List<String> rules) {}

    /** Creates findings of no client. */
    public LatestFindings() {}

    /** Returns the names of the rules. */
    public List<String> of(ClientHistory client) {
        Result result = results.get(client);
        if (result == null || result.lastMs() != client.lastMs()) {
            result = new Result(client.lastMs(), examine(client));
            results.put(client, result);
        }
        return result.rules();
    }

    private static List<String> examine(ClientHistory client) {
        return Rules.all().stream()
                // Labels stay what they are: a rule about them says nothing of how the client does now.
                .filter(rule -> rule instanceof InstanceRule one
                        && !one.metrics().isEmpty()
                        && one.finds(client, RuleSettings.defaults()))
                .map(Rule::name)
                .toList();
    }
}
