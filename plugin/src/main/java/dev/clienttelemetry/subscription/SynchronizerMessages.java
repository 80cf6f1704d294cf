/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.core.subscription.RejectedChanges;
import dev.clienttelemetry.core.subscription.SubscriptionChange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the synchronizer's warnings, and its other log lines that give advice or list changes. */
final class SynchronizerMessages {
    static final String AWAITS_MIGRATION =
            "No subscription is created or changed until the migration from ZooKeeper is finalized, because it"
                    + " would stop the controller from updating ZooKeeper and the brokers in ZooKeeper mode."
                    + " The plugin then applies the subscriptions without a restart.";
    static final String HARMS_MIGRATION =
            "The cluster has subscriptions, although its migration from ZooKeeper is not finalized. After an election,"
                    + " they stop the controller from updating ZooKeeper and the brokers in ZooKeeper mode. Delete all"
                    + " subscriptions; see \"Migrations and upgrades\" in subscriptions.md. If the migration was"
                    + " finalized within the last minute, ignore this warning.";

    /** Kafka's tool deletes a single subscription, whereas {@code apply --prune} would also delete those of others. */
    private static final String DELETE_COMMAND =
            "kafka-client-metrics.sh --bootstrap-server <broker> --delete --name <name>";

    private SynchronizerMessages() {}

    static String sourceFailed(boolean hasBeenValid, @Nullable String reason) {
        return (hasBeenValid ? "The last valid subscriptions stay active: " : "No subscriptions are applied: ")
                + reason;
    }

    static String unexpected(Throwable failure) {
        return "Applying subscriptions failed: " + Secrets.hidden(failure.toString());
    }

    static String cannotCompare(String path, @Nullable String reason) {
        return "Cannot compare the cluster's subscriptions with " + path + "; trying again: " + reason;
    }

    static String noListener(String path, String refusal) {
        return cannotCompare(path, "no listener accepts connections: " + refusal + PluginClient.ADMIN.addressAdvice());
    }

    static String otherCluster(String reachedId, String ownId) {
        return "The Admin client has reached another cluster, " + Quoted.text(reachedId)
                + ", but this broker belongs to " + Quoted.text(ownId) + ". Check "
                + PluginClient.ADMIN.prefix() + "bootstrap.servers and advertised.listeners.";
    }

    static String migrationUnknown(String path, @Nullable String reason) {
        return "Cannot tell whether the cluster is migrating from ZooKeeper, so " + path + " is not applied (" + reason
                + "). If the cluster never used ZooKeeper, or its migration is finalized,"
                + " run client-metrics apply --not-migrating.";
    }

    static String notSupplied(String path, Set<String> names) {
        return path + " does not supply " + names.size() + " of the cluster's subscriptions: "
                + Quoted.line(String.join(", ", names)) + ". They stay active. To delete one, run " + DELETE_COMMAND
                + ". The option --list shows all subscriptions.";
    }

    /** Says that the responsible broker has not made the changes, and what to do about each kind of change. */
    static String notAppliedBy(String responsibleId, String path, List<SubscriptionChange> changes) {
        List<SubscriptionChange> deletions =
                changes.stream().filter(SubscriptionChange::isDeletion).toList();
        String warning = "The cluster's subscriptions differ from " + path + ": " + names(changes)
                + ". Only the live broker with the lowest id applies subscriptions, and broker " + responsibleId
                + " has not done so.";
        if (changes.size() > deletions.size()) {
            warning += " During a migration from ZooKeeper, this is expected and needs no action. Otherwise, give"
                    + " every broker the plugin with the same settings and subscriptions, and check the log of"
                    + " broker " + responsibleId + ".";
        }
        if (!deletions.isEmpty()) {
            warning += " To delete " + names(deletions) + ", update that broker's source too. If its source is"
                    + " already up to date, or it lacks the plugin, run " + DELETE_COMMAND;
        }
        return warning;
    }

    private static String names(List<SubscriptionChange> changes) {
        return Quoted.text(changes.stream().map(SubscriptionChange::name).collect(Collectors.joining(", ")));
    }

    static String rejected(Map<String, String> reasonsByName) {
        return "Cannot apply " + reasonsByName.size()
                + (reasonsByName.size() == 1 ? " subscription, " : " subscriptions, ")
                + String.join("; ", RejectedChanges.lines(reasonsByName));
    }

    static String applied(SubscriptionChange change) {
        return "Subscription " + Quoted.text(change.name()) + ": " + described(change);
    }

    private static String described(SubscriptionChange change) {
        StringBuilder text = new StringBuilder(
                switch (change.kind()) {
                    case CREATE -> "created";
                    case UPDATE -> "changed";
                    case DELETE -> "deleted";
                });
        if (!change.isDeletion()) {
            for (SubscriptionChange.Field field : change.fields()) {
                text.append(", ").append(field.key());
                text.append(field.to() == null ? " removed" : " = " + Quoted.text(field.to()));
            }
        }
        return text.toString();
    }
}
