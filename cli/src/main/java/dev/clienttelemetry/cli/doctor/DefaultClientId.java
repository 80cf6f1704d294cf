/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.otlp.Label;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds clients without a client id of their own. */
final class DefaultClientId extends InstanceRule {
    /** Of librdkafka, franz-go and Sarama. */
    private static final Set<String> FIXED = Set.of("rdkafka", "kgo", "sarama");

    /** Of the Java clients; that of a consumer also has the name of its group. */
    private static final Pattern NUMBERED = Pattern.compile("(?:producer|consumer|adminclient)-[0-9]{1,9}");

    DefaultClientId() {
        super(
                "default-client-id",
                "The client has no client id of its own",
                "Set client.id to the name of the application: quotas, logs, dashboards and this tool tell applications"
                        + " apart by it.",
                Set.of(),
                List.of());
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        if (client.labels().get(Label.CLIENT_SOFTWARE_NAME).isEmpty()) {
            return Verdict.NO_EVIDENCE;
        }
        String clientId = client.labels().get(Label.CLIENT_ID);
        String withoutGroup = clientId.replace("consumer-" + group(client) + "-", "consumer-");
        return clientId.isEmpty()
                        || FIXED.contains(clientId)
                        || NUMBERED.matcher(withoutGroup).matches()
                ? Verdict.found("the client id is '" + clientId + "'")
                : Verdict.NOTHING;
    }

    private static String group(ClientHistory client) {
        return client.groupId().isEmpty() ? "null" : client.groupId();
    }
}
