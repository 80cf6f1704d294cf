/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.cli.command.option.ClusterOptions;
import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.RejectedChanges;
import dev.clienttelemetry.core.subscription.SubscriptionChange;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code client-metrics apply}. */
@Command(
        name = "apply",
        description = "Update a cluster's subscriptions to match the files, changing only what differs.")
public final class ApplyCommand implements Callable<Integer> {
    private static final String MAY_BE_MIGRATING =
            "The cluster does not report Kafka 4 or later, so it may be migrating"
                    + " from ZooKeeper. A subscription would then stop the controller from updating ZooKeeper and the brokers"
                    + " in ZooKeeper mode. If the cluster never used ZooKeeper, or its migration is finalized, add"
                    + " --not-migrating.";

    @Spec
    private CommandSpec spec;

    @Mixin
    private SourceArgument source;

    @Mixin
    private ClusterOptions cluster;

    @Option(names = "--prune", description = "Delete subscriptions that are not in the files.")
    private boolean prune;

    @Option(names = "--dry-run", description = "Show the changes without making them.")
    private boolean dryRun;

    @Option(
            names = "--not-migrating",
            description = "Confirm that the cluster never used ZooKeeper, or that its migration is finalized."
                    + " Before Kafka 4, this is required to create or change a subscription.")
    private boolean notMigrating;

    @Mixin
    private ReviewOptions review;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws InvalidSourceException, ClusterException {
        SubscriptionSet wanted = source.read();
        ChangeReport report;
        Map<String, String> rejected = Map.of();
        boolean blocked;
        boolean withheld;
        int applied = 0;
        try (ClusterSubscriptions present = cluster.openToApply()) {
            report = Comparison.of(wanted, present.read(), prune, review);
            blocked = review.strict() && !report.warnings().isEmpty();
            // Deletions are withheld together with the other changes, or a rename would lose its subscription.
            withheld = !notMigrating
                    && !report.changes().stream().allMatch(SubscriptionChange::isDeletion)
                    && !present.isKafka4OrLater();
            if (!dryRun && !blocked && !withheld) {
                rejected = present.apply(report.changes());
                applied = report.changes().size() - rejected.size();
            }
        }
        PrintWriter out = spec.commandLine().getOut();
        if (output.inJson()) {
            Map<String, Object> json = report.json();
            json.put("applied", applied);
            json.put("rejected", rejected);
            json.put("withheld", withheld ? MAY_BE_MIGRATING : null);
            out.println(Json.indented(json));
        } else {
            report.print(out);
            RejectedChanges.lines(rejected).forEach(line -> out.println("ERROR " + line));
            if (withheld) {
                out.println((dryRun ? "WARNING " : "ERROR ") + MAY_BE_MIGRATING);
            }
            if (blocked) {
                out.println("Nothing was changed: --strict treats warnings as errors");
            } else if (dryRun) {
                out.println("Nothing was changed: --dry-run");
            } else if (withheld) {
                out.println("Nothing was changed: --not-migrating is missing");
            } else {
                out.println(applied + (applied == 1 ? " subscription changed" : " subscriptions changed"));
            }
        }
        boolean failed = !rejected.isEmpty() || blocked || (withheld && !dryRun);
        return failed ? ExitCode.DIFFERENT_OR_INVALID : ExitCode.OK;
    }
}
