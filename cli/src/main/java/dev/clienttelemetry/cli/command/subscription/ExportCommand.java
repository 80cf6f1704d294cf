/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.cli.command.option.ClusterOptions;
import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import dev.clienttelemetry.core.subscription.InvalidSubscriptionException;
import dev.clienttelemetry.core.subscription.Subscription;
import dev.clienttelemetry.core.subscription.SubscriptionFiles;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code client-metrics export}. */
@Command(name = "export", description = "Write a cluster's subscriptions as YAML for the apply command, or as JSON.")
public final class ExportCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws ClusterException {
        Map<String, Map<String, String>> configs;
        try (ClusterSubscriptions present = cluster.open()) {
            configs = present.read();
        }
        List<Subscription> subscriptions = new ArrayList<>();
        PrintWriter err = spec.commandLine().getErr();
        boolean complete = true;
        for (Map.Entry<String, Map<String, String>> config : configs.entrySet()) {
            String problem = null;
            try {
                Subscription subscription = Subscription.fromConfig(config.getKey(), config.getValue());
                problem = SubscriptionFiles.problemOfFile(subscription);
                if (problem == null) {
                    subscriptions.add(subscription);
                    warnOfJavaOnlySyntax(subscription, err);
                }
            } catch (InvalidSubscriptionException e) {
                problem = e.getMessage();
            }
            if (problem != null) {
                complete = false;
                err.println("Left out: " + Quoted.text(config.getKey()) + ": " + problem);
            }
        }
        PrintWriter out = spec.commandLine().getOut();
        if (output.inJson()) {
            out.println(Json.indented(Map.of(
                    "subscriptions",
                    subscriptions.stream().map(ExportCommand::json).toList())));
        } else {
            out.print(SubscriptionFiles.toYaml(new SubscriptionSet(subscriptions)));
        }
        out.flush();
        return complete ? ExitCode.OK : ExitCode.DIFFERENT_OR_INVALID;
    }

    /** Such a subscription is still exported, because applying a file without it could prune it. */
    private static void warnOfJavaOnlySyntax(Subscription subscription, PrintWriter err) {
        try {
            subscription.requireSharedSyntax();
        } catch (InvalidSubscriptionException e) {
            err.println("WARNING " + e.getMessage() + ". Rewrite the selector before you apply this file.");
        }
    }

    private static Map<String, Object> json(Subscription subscription) {
        Map<String, String> match = new LinkedHashMap<>();
        subscription.match().forEach(selector -> match.put(selector.attribute().key(), selector.regex()));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", subscription.name());
        json.put("metrics", subscription.metrics());
        json.put(
                "interval_ms",
                subscription.intervalMs().isPresent()
                        ? subscription.intervalMs().getAsInt()
                        : null);
        json.put("match", match);
        return json;
    }
}
