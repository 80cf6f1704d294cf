/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.export.OtlpExport;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.web.Console;
import dev.clienttelemetry.cli.web.server.ServerSettings;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Runs {@code client-metrics console}: reads the cluster on the command's thread and passes each snapshot to the
 * console.
 */
@Command(
        name = "console",
        description = {
            "Serve findings, applications and topics as web pages, JSON and Prometheus metrics.",
            "With OTEL_EXPORTER_OTLP_ENDPOINT, also export lag and findings over OTLP.",
            FleetOptions.PERMISSIONS
        })
public final class ConsoleCommand implements Callable<Integer> {
    private static final Duration INTERVAL_WHILE_LOADING = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    @Spec
    private CommandSpec spec;

    @Mixin
    private FleetOptions fleet;

    @Mixin
    private RulesOptions rules;

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "Keep open findings and the consumers' baselines in this file across restarts.")
    private @Nullable Path stateFile;

    @Mixin
    private RecordOptions recording;

    @Option(
            names = "--interval",
            paramLabel = "PERIOD",
            description = "The time between two samples of offsets; 15s by default. Each sample is"
                    + " evaluated immediately.")
    private Duration interval = Duration.ofSeconds(15);

    @Option(
            names = "--partition-lag",
            description = "Also export the metrics of kafka_exporter: lag and offsets by partition,"
                    + " replicas and brokers.")
    private boolean partitionLag;

    @Mixin
    private TrafficOptions traffic;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port to listen on; ${DEFAULT-VALUE} by default. 0 selects a free port.")
    private int port = 8080;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "The address to listen on; ${DEFAULT-VALUE} by default. Any address other than loopback"
                    + " requires --basic-auth-file or --behind-proxy.")
    private String bind = "localhost";

    @Option(names = "--basic-auth-file", paramLabel = "FILE", description = "A file with one user:password per line.")
    private @Nullable Path basicAuthFile;

    @Option(
            names = "--behind-proxy",
            description = "Do not require a password, because a proxy authenticates the users.")
    private boolean behindProxy;

    @Option(names = "--tls-certificate", paramLabel = "FILE", description = "The certificate chain, as PEM.")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The unencrypted PKCS#8 key, as PEM.")
    private @Nullable Path key;

    @Option(names = "--path-prefix", paramLabel = "PATH", description = "Serve everything under this path.")
    private String pathPrefix = "";

    @Option(
            names = "--external-url",
            paramLabel = "URL",
            description = "The URL at which users reach the console. Alerts link to this URL. If the console"
                    + " listens on loopback, it also accepts requests whose Host header names this URL's host.")
    private @Nullable String externalUrl;

    @Override
    @SuppressWarnings("try") // The body never uses 'termination', which delays the JVM's exit until it is closed.
    public Integer call() throws ClusterException {
        if (interval.compareTo(MAX_INTERVAL) > 0) {
            throw new SettingsException("--interval must be at most 60s");
        }
        FleetSettings settings =
                traffic.apply(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).keepingMetrics(record -> true));
        Doctor doctor = new Doctor(rules.settings(), this::log);
        ExaminationLoop loop = new ExaminationLoop(doctor);
        try (Termination termination = new Termination();
                Console console = startConsole(loop);
                OtlpExport export = startExport();
                StateFile state = stateFile == null ? null : new StateFile(stateFile, doctor, this::log);
                FleetReader reader = recording.attach(fleet.open(settings, interval), settings, doctor, this::log)) {
            spec.commandLine().getOut().println("Console: " + console.address());
            spec.commandLine().getOut().flush();
            if (state == null) {
                log(
                        "Without --state, a restart loses the open findings and the baselines, and groups that are still down may not page again.");
            }
            export.observe(console::metricPoints);
            loop.follow(reader.history());
            reader.sampleDuringReplay();
            if (partitionLag) {
                // Alerts on under-replicated partitions must cover __consumer_offsets too.
                reader.sampleInternalTopics();
            }
            boolean loaded = false;
            while (true) {
                Snapshot snapshot = loaded ? reader.followUntilSample(interval) : reader.follow(INTERVAL_WHILE_LOADING);
                rules.changed(this::log).ifPresent(doctor::use);
                console.update(snapshot).ifPresent(diagnosis -> {
                    diagnosis
                            .changes()
                            .forEach(change -> export.emit(change, console.link(change.finding()), snapshot));
                    if (state != null) {
                        state.update(diagnosis, snapshot.timeMs());
                        if (state.isFailing()) {
                            console.countError();
                        }
                    }
                });
                if (!loaded && snapshot.coverage().loaded()) {
                    loaded = true;
                    fleet.printNotes(snapshot);
                }
            }
        } catch (InterruptedException e) {
            return ExitCode.OK;
        }
    }

    private void log(String line) {
        spec.commandLine()
                .getErr()
                .println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + TerminalText.of(line));
    }

    private OtlpExport startExport() {
        try {
            return new OtlpExport(Map.of(), this::log);
        } catch (IllegalArgumentException e) {
            throw new SettingsException(String.valueOf(e.getMessage()));
        }
    }

    private Console startConsole(ExaminationLoop loop) {
        try {
            ServerSettings server = new ServerSettings(
                    new InetSocketAddress(bind, port),
                    pathPrefix,
                    externalUrl == null ? null : ServerSettings.parseExternalUrl(externalUrl),
                    basicAuthFile,
                    behindProxy,
                    certificate,
                    key);
            return new Console(server, fleet.clusterName(), partitionLag, loop::examine, Clock.systemUTC(), this::log);
        } catch (IOException | IllegalArgumentException e) {
            throw new SettingsException(String.valueOf(e.getMessage()));
        }
    }
}
