/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.ClientLabels;
import dev.clienttelemetry.otlp.Label;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Something that is wrong with a client instance, or with a broker or an application. Texts are as clients sent them: escape
 * them before they are written to a terminal.
 *
 * @param rule the rule that found it
 * @param client the labels of the client instance, null if it is about something else
 * @param kind the kind of the client instance, null if it is about something else
 * @param subject the broker or the application, empty for a client instance
 * @param evidence the numbers that show it
 */
public record Finding(Rule rule, ClientLabels client, ClientKind kind, String subject, String evidence) {
    static Finding ofInstance(Rule rule, ClientHistory client, String evidence) {
        return new Finding(rule, client.labels(), client.kind(), "", evidence);
    }

    static Finding of(Rule rule, String subject, String evidence) {
        return new Finding(rule, null, null, subject, evidence);
    }

    /** Returns whether it is about a client instance. */
    public boolean isAbout(String clientInstanceId) {
        return client != null && client.get(Label.CLIENT_INSTANCE_ID).equals(clientInstanceId);
    }

    /** Returns whom it is about: a client id, a broker or an application. */
    public String who() {
        return client == null ? subject : client.get(Label.CLIENT_ID);
    }

    /** Returns it for JSON. */
    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("rule", rule.name());
        json.put("title", rule.title());
        if (client == null) {
            json.put("subject", subject);
        } else {
            json.put("kind", kind.toString());
            for (Label label : Label.values()) {
                if (!client.get(label).isEmpty()) {
                    json.put(label.key(), client.get(label));
                }
            }
        }
        json.put("evidence", evidence);
        json.put("remedy", rule.remedy());
        return json;
    }
}
