/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.core.message.Causes;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.ApiKeys;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line {@code client-metrics}. */
@Command(
        name = "client-metrics",
        sortOptions = false,
        usageHelpAutoWidth = true,
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        description = {
            "Client metrics (KIP-714): subscriptions from files, and the clients of a cluster from the topic that the plugin"
                    + " writes.",
            ""
        },
        subcommands = {
            ValidateCommand.class,
            DiffCommand.class,
            ApplyCommand.class,
            ExportCommand.class,
            MatchCommand.class,
            ListMetricsCommand.class,
            TopCommand.class,
            ClientsCommand.class,
            ShowCommand.class,
            DoctorCommand.class,
            TopicsCommand.class,
            ConsoleCommand.class,
            GenerateCompletion.class,
            HelpCommand.class
        },
        footer = {
            "",
            "Exit code: 0 valid, equal or done; 1 a difference, a finding, or something invalid, refused or not found;"
                    + " 2 wrong arguments;"
                    + " 3 the cluster cannot be reached or does not allow it."
        })
public final class RootCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    RootCommand() {}

    /** Creates the parser of all commands. */
    public static CommandLine commandLine() {
        // Loading Kafka's protocol classes takes as long as building the parser.
        ForkJoinPool.commonPool().execute(ApiKeys::values);
        CommandLine command = new CommandLine(new RootCommand());
        command.setCaseInsensitiveEnumValuesAllowed(true);
        command.registerConverter(Path.class, new PathArgument());
        command.registerConverter(Duration.class, new PeriodArgument());
        command.setExecutionExceptionHandler((e, failed, result) -> failure(e, failed));
        return command;
    }

    private static int failure(Exception e, CommandLine failed) throws Exception {
        PrintWriter err = failed.getErr();
        if (e instanceof InvalidSourceException) {
            err.println(e.getMessage());
            return ExitCode.DIFFERENT_OR_INVALID;
        }
        if (e instanceof SettingsException) {
            err.println(e.getMessage());
            return ExitCode.USAGE;
        }
        if (e instanceof ClusterException) {
            err.println(e.getMessage());
            return ExitCode.UNREACHABLE;
        }
        if (e instanceof KafkaException) {
            err.println(Causes.text(e));
            return ExitCode.UNREACHABLE;
        }
        // Unexpected: a report of it needs the stack trace.
        throw e;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command");
    }

    /** Reads the version from the jar's manifest. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = RootCommand.class.getPackage().getImplementationVersion();
            return new String[] {"client-metrics " + (version == null ? "(unpackaged)" : version)};
        }
    }
}
