/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.command.inspection.ClientsCommand;
import dev.clienttelemetry.cli.command.inspection.ConsoleCommand;
import dev.clienttelemetry.cli.command.inspection.DoctorCommand;
import dev.clienttelemetry.cli.command.inspection.ShowCommand;
import dev.clienttelemetry.cli.command.inspection.TopCommand;
import dev.clienttelemetry.cli.command.inspection.TopicsCommand;
import dev.clienttelemetry.cli.command.inspection.TrafficCommand;
import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.PathArgument;
import dev.clienttelemetry.cli.command.option.PeriodArgument;
import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.command.subscription.ApplyCommand;
import dev.clienttelemetry.cli.command.subscription.DiffCommand;
import dev.clienttelemetry.cli.command.subscription.ExportCommand;
import dev.clienttelemetry.cli.command.subscription.ListMetricsCommand;
import dev.clienttelemetry.cli.command.subscription.MatchCommand;
import dev.clienttelemetry.cli.command.subscription.ValidateCommand;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line {@code client-metrics}. */
@Command(
        name = "client-metrics",
        scope = ScopeType.INHERIT,
        abbreviateSynopsis = true,
        sortOptions = false,
        usageHelpAutoWidth = true,
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        description = {
            "Manage client metrics subscriptions (KIP-714), and inspect a cluster's clients through the plugin's"
                    + " telemetry topic.",
            ""
        },
        subcommands = {
            DoctorCommand.class,
            ConsoleCommand.class,
            TopCommand.class,
            ShowCommand.class,
            TopicsCommand.class,
            ClientsCommand.class,
            TrafficCommand.class,
            ValidateCommand.class,
            DiffCommand.class,
            ApplyCommand.class,
            ExportCommand.class,
            MatchCommand.class,
            ListMetricsCommand.class,
            GenerateCompletion.class,
            HelpCommand.class
        },
        footer = {
            "",
            "Exit code: 0 valid, equal or done; 1 a difference, a finding, or something invalid, rejected"
                    + " or not found; 2 invalid arguments;"
                    + " 3 the cluster cannot be reached, denies access or does not support subscriptions;"
                    + " 4 an internal error."
        })
public final class RootCommand implements Runnable {
    /** The only options that have a default from the environment. */
    private static final Map<String, String> VARIABLES = Map.of(
            "--bootstrap-server", "CLIENT_METRICS_BOOTSTRAP_SERVER",
            "--command-config", "CLIENT_METRICS_COMMAND_CONFIG");

    /** The headings of the command list in the help, by the first command under each heading. */
    private static final Map<String, String> TASKS = Map.of(
            "doctor", "Find problems",
            "top", "Look at clients",
            "validate", "Manage subscriptions",
            "generate-completion", "Other");

    private static final Pattern COMMAND_LINE = Pattern.compile("(?m)^  (?:\\e\\[1m)?([a-z-]+)");

    @Spec
    private CommandSpec spec;

    RootCommand() {}

    /** Creates the parser of all commands. */
    public static CommandLine commandLine() {
        return commandLine(System.getenv());
    }

    static CommandLine commandLine(Map<String, String> environment) {
        // Loading Kafka's protocol classes takes as long as building the parser.
        ForkJoinPool.commonPool().execute(ApiKeys::values);
        CommandLine command = new CommandLine(new RootCommand());
        command.setCaseInsensitiveEnumValuesAllowed(true);
        command.registerConverter(Path.class, new PathArgument());
        command.registerConverter(Duration.class, new PeriodArgument());
        command.setExecutionExceptionHandler((e, failed, result) -> failure(e, failed));
        command.setParameterExceptionHandler((e, arguments) -> usageError(e));
        command.setDefaultValueProvider(argument -> defaultValue(argument, environment));
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, RootCommand::commandsByTask);
        return command;
    }

    private static @Nullable String defaultValue(ArgSpec argument, Map<String, String> environment) {
        String variable = argument instanceof OptionSpec option ? VARIABLES.get(option.longestName()) : null;
        return variable == null || environment.getOrDefault(variable, "").isBlank() ? null : environment.get(variable);
    }

    private static String commandsByTask(Help help) {
        return COMMAND_LINE
                .matcher(help.commandList())
                .replaceAll(line ->
                        TASKS.containsKey(line.group(1)) ? "%n%s:%n$0".formatted(TASKS.get(line.group(1))) : "$0");
    }

    private static int usageError(ParameterException e) {
        CommandSpec failed = e.getCommandLine().getCommandSpec();
        String meant = null;
        if (e instanceof UnmatchedArgumentException unknown
                && !unknown.getUnmatched().isEmpty()) {
            Set<String> names = new TreeSet<>(failed.optionsMap().keySet());
            names.addAll(failed.subcommands().keySet());
            meant = NearestName.correctionOf(unknown.getUnmatched().get(0).split("=", 2)[0], names);
        }
        PrintWriter err = e.getCommandLine().getErr();
        err.println(e.getMessage());
        err.println(meant == null ? "See " + failed.qualifiedName() + " --help" : "Did you mean " + meant + "?");
        return ExitCode.USAGE;
    }

    private static int failure(Exception e, CommandLine failed) {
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
            err.println(ExceptionText.text(e));
            return ExitCode.UNREACHABLE;
        }
        return ExitCode.internalError(e, err);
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
