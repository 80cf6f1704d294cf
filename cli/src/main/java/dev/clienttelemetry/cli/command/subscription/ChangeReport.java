/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.SubscriptionChange;
import dev.clienttelemetry.core.subscription.SubscriptionWarning;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Holds the changes that make a cluster match the files, and the warnings about the resulting subscriptions.
 *
 * @param changes the changes
 * @param onlyInCluster subscriptions that exist only in the cluster and that are not deleted
 * @param warnings the warnings of the review
 */
record ChangeReport(List<SubscriptionChange> changes, List<String> onlyInCluster, List<SubscriptionWarning> warnings) {

    void print(PrintWriter out) {
        warnings.forEach(warning -> out.println("WARNING " + warning));
        for (SubscriptionChange change : changes) {
            out.println(switch (change.kind()) {
                        case CREATE -> "+ ";
                        case UPDATE -> "~ ";
                        case DELETE -> "- ";
                    }
                    + Quoted.text(change.name()));
            for (SubscriptionChange.Field field : change.fields()) {
                if (field.from() != null) {
                    out.println("    - " + field.key() + ": " + Quoted.text(field.from()));
                }
                if (field.to() != null) {
                    out.println("    + " + field.key() + ": " + Quoted.text(field.to()));
                }
            }
        }
        for (String name : onlyInCluster) {
            out.println("  " + Quoted.text(name) + " (only in the cluster; --prune would delete it)");
        }
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("equal", changes.isEmpty());
        json.put("changes", changes.stream().map(ChangeReport::json).toList());
        json.put("only_in_cluster", onlyInCluster);
        json.put("warnings", warnings.stream().map(ReviewOptions::json).toList());
        return json;
    }

    private static Map<String, Object> json(SubscriptionChange change) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subscription", change.name());
        json.put("change", change.kind().name().toLowerCase(Locale.ROOT));
        Map<String, Object> fields = new LinkedHashMap<>();
        for (SubscriptionChange.Field field : change.fields()) {
            Map<String, Object> values = new LinkedHashMap<>();
            values.put("from", field.from());
            values.put("to", field.to());
            fields.put(field.key(), values);
        }
        json.put("fields", fields);
        return json;
    }
}
