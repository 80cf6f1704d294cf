/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.connection.KerberosCredentials;
import dev.clienttelemetry.cli.source.connection.MetadataProbe;
import dev.clienttelemetry.core.connection.ClientDescription;
import dev.clienttelemetry.core.connection.ConnectionFailure;
import dev.clienttelemetry.core.connection.InvalidSettings;
import dev.clienttelemetry.core.connection.ListenerProbe;
import dev.clienttelemetry.core.connection.Probes;
import dev.clienttelemetry.core.connection.StoreCheck;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.AdminClusterSubscriptions;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options that say how to connect to a cluster. */
public final class ClusterOptions {
    /** The Admin client's timeout, unless --command-config sets one. */
    private static final int API_TIMEOUT_MS = 30_000;
    /** Leaves enough time to try another broker if the first one does not respond. */
    private static final int REQUEST_TIMEOUT_MS = 10_000;
    /** A shorter timeout for addresses where nothing listens, so that a wrong address is reported quickly. */
    private static final int NO_LISTENER_TIMEOUT_MS = 6_000;

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
    /** After a failure, an exact explanation is worth a longer wait. */
    private static final Duration DIAGNOSIS_TIMEOUT = Duration.ofSeconds(2);
    /** The process that writes to the pipe may ask the user for a password. */
    private static final Duration CONFIG_TIMEOUT = Duration.ofMinutes(2);

    private static final String API_TIMEOUT = "default.api.timeout.ms";
    private static final String REQUEST_TIMEOUT = "request.timeout.ms";
    private static final String BOOTSTRAP = "bootstrap.servers";
    private static final String PROVIDERS = "config.providers";
    private static final String PLUGIN_PROVIDER = "dev.clienttelemetry.subscription.ClientMetricsConfigProvider";

    /** The settings that the command line reads itself. Each new client resolves the others, so that secrets can rotate. */
    private static final List<String> INTERPRETED = List.of(
            BOOTSTRAP,
            API_TIMEOUT,
            REQUEST_TIMEOUT,
            AdminClientConfig.SECURITY_PROTOCOL_CONFIG,
            SaslConfigs.SASL_MECHANISM);

    private final InvalidSettings invalidSettings = new InvalidSettings(this::settingName);

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "A comma-separated list of brokers. Defaults to CLIENT_METRICS_BOOTSTRAP_SERVER.")
    private @Nullable String bootstrapServer;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "A properties file with Admin client settings, such as security.protocol."
                    + " Defaults to CLIENT_METRICS_COMMAND_CONFIG.")
    private @Nullable Path commandConfig;

    /** The main class also reads this option, before any logger exists. */
    @Option(names = "--verbose", description = "Print the Kafka client's warnings and errors to standard error.")
    private boolean verbose;

    /** The content of --command-config, which is kept because a pipe can be read only once. */
    private CommandConfig.@Nullable Content fileContent;

    public boolean isGiven() {
        return bootstrapServer != null || commandConfig != null;
    }

    /** Returns whether the cluster was specified on the command line rather than in the environment. */
    public boolean isArgument() {
        return spec.commandLine().getParseResult().hasMatchedOption("--bootstrap-server")
                || spec.commandLine().getParseResult().hasMatchedOption("--command-config");
    }

    /** Returns a name for headings: the first address of --bootstrap-server. */
    public String name() {
        return bootstrapServer == null ? "the cluster" : bootstrapServer.split(",", 2)[0];
    }

    /** Opens the cluster's subscriptions for a command that only reads them. */
    public ClusterSubscriptions open() throws ClusterException {
        return openSubscriptions("DESCRIBE_CONFIGS on the cluster");
    }

    /** Opens the cluster's subscriptions for a command that changes them. */
    public ClusterSubscriptions openToApply() throws ClusterException {
        return openSubscriptions("DESCRIBE_CONFIGS on the cluster, and ALTER_CONFIGS to apply subscriptions");
    }

    private ClusterSubscriptions openSubscriptions(String permission) throws ClusterException {
        Map<String, Object> settings = settings();
        AdminClientConfig effective = validated(settings);
        ConnectionFailure failure = checkBeforeConnecting(settings, effective, permission);
        try {
            return new AdminClusterSubscriptions(
                    Admin.create(settings), failure, AdminClusterSubscriptions.waitLimit(effective));
        } catch (KafkaException e) {
            throw notCreated(e, failure);
        }
    }

    /** Checks the settings, and returns a connection for a source. The cluster need not be reachable yet. */
    public Connection connection() throws ClusterException {
        Map<String, Object> settings = settings();
        ConnectionFailure failure =
                checkBeforeConnecting(settings, validated(settings), "the permissions that installation.md lists");
        try {
            Admin.create(settings).close(Duration.ZERO);
        } catch (KafkaException e) {
            if (!failure.probeWhetherRetriable(e)) {
                throw notCreated(e, failure);
            }
        }
        return new Connection(settings, failure::probeAndExplain, failure::settingsHaveWorked);
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("client.id", "client-metrics");
        // By default, Kafka's client waits indefinitely for an OAuth endpoint that does not respond.
        settings.put(SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS, Integer.toString(REQUEST_TIMEOUT_MS));
        settings.put(SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS, Integer.toString(REQUEST_TIMEOUT_MS));
        Map<String, String> given = commandConfig();
        settings.putAll(given);
        // The file may be a broker's server.properties, which names classes that only the broker has.
        settings.put("metric.reporters", List.of());
        settings.computeIfPresent(PROVIDERS, (key, names) -> withoutPluginProvider(names.toString(), given));
        // Otherwise the command would list itself among the cluster's clients.
        settings.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, "false");
        if (bootstrapServer != null) {
            settings.put(BOOTSTRAP, bootstrapServer);
        }
        resolveVariables(settings);
        if (settings.getOrDefault(BOOTSTRAP, "").toString().isBlank()) {
            throw usage("--bootstrap-server is missing");
        }
        if (!given.containsKey(API_TIMEOUT) && !given.containsKey(REQUEST_TIMEOUT)) {
            boolean listens = new ListenerProbe(PROBE_TIMEOUT).refusal(String.valueOf(settings.get(BOOTSTRAP))) == null;
            settings.put(API_TIMEOUT, Integer.toString(listens ? API_TIMEOUT_MS : NO_LISTENER_TIMEOUT_MS));
            // The request timeout must not exceed the API timeout.
            settings.put(REQUEST_TIMEOUT, Integer.toString(listens ? REQUEST_TIMEOUT_MS : NO_LISTENER_TIMEOUT_MS));
        }
        return settings;
    }

    private void resolveVariables(Map<String, Object> settings) {
        try {
            Map<String, Object> resolved = new AbstractConfig(new ConfigDef(), settings, false).originals();
            INTERPRETED.forEach(key -> settings.computeIfPresent(key, resolved::getOrDefault));
        } catch (KafkaException e) {
            throw new SettingsException("In --command-config: " + invalidSettings.explain(e));
        }
    }

    /** Returns the names of the other config providers, or null if there are none. */
    private static @Nullable String withoutPluginProvider(String names, Map<String, String> given) {
        String others = Stream.of(names.split(","))
                .map(String::trim)
                .filter(name -> !given.getOrDefault(PROVIDERS + "." + name + ".class", "")
                        .trim()
                        .equals(PLUGIN_PROVIDER))
                .collect(Collectors.joining(","));
        return others.isEmpty() ? null : others;
    }

    private AdminClientConfig validated(Map<String, Object> settings) {
        String bootstrap = String.valueOf(settings.get(BOOTSTRAP));
        String withoutPort = ListenerProbe.addressWithoutPort(bootstrap);
        if (withoutPort != null) {
            throw new SettingsException(invalidSettings.invalidAddress(withoutPort));
        }
        try {
            return new AdminClientConfig(settings);
        } catch (KafkaException e) {
            throw new SettingsException("In --command-config: " + invalidSettings.explain(e));
        }
    }

    /**
     * Rejects incomplete settings and a port with another protocol.
     *
     * @return the object that explains later failures of a client with these settings
     */
    private ConnectionFailure checkBeforeConnecting(
            Map<String, Object> settings, AdminClientConfig effective, String permission) throws ClusterException {
        ClientDescription client = new ClientDescription(
                String.join(",", effective.getList(BOOTSTRAP)),
                effective.getString(AdminClientConfig.SECURITY_PROTOCOL_CONFIG),
                this::settingName,
                permission,
                verbose ? "" : "Add --verbose to see the warnings of Kafka's client, which may name the cause.");
        Optional<String> missing = new StoreCheck(client, effective.values()).findMissingSettings();
        if (missing.isPresent()) {
            throw new SettingsException(missing.get());
        }
        requireKafkaProtocol(client);
        Probes probes = Probes.of(new ListenerProbe(DIAGNOSIS_TIMEOUT))
                .withMetadata(new MetadataProbe(settings, System::nanoTime)::brokers)
                .withKerberos(KerberosCredentials.of(effective.originals()).orElse(null));
        return new ConnectionFailure(client, probes);
    }

    private static void requireKafkaProtocol(ClientDescription client) throws ClusterException {
        Probes quickProbes = Probes.of(new ListenerProbe(PROBE_TIMEOUT));
        Optional<String> wrongProtocol = new ConnectionFailure(client, quickProbes).probeForWrongProtocol();
        if (wrongProtocol.isPresent()) {
            throw new ClusterException(wrongProtocol.get(), null);
        }
    }

    private String settingName(String key) {
        if (key.equals(SaslConfigs.SASL_JAAS_CONFIG) && fileContent != null && !fileContent.isAscii()) {
            return key + " in --command-config (the file is not ASCII; to have it read as Kafka's own tools read it,"
                    + " write each byte above 127 as \\uXXXX, such as \\u00c3 for the byte c3)";
        }
        return key.equals(BOOTSTRAP) && bootstrapServer != null ? "--bootstrap-server" : key + " in --command-config";
    }

    /** Returns the exception for a failure that may be temporary. Every other failure is thrown as an invalid setting. */
    private static ClusterException notCreated(KafkaException e, ConnectionFailure failure) {
        String text = failure.probeAndExplain(e);
        if (failure.probeWhetherRetriable(e)) {
            return new ClusterException(text, e);
        }
        throw new SettingsException("Invalid settings of Kafka's client: " + text);
    }

    private Map<String, String> commandConfig() {
        if (commandConfig == null) {
            return Map.of();
        }
        if (fileContent == null) {
            fileContent = new CommandConfig(commandConfig, CONFIG_TIMEOUT).read();
        }
        fileContent.settings().keySet().stream().sorted().forEach(this::rejectMisspelt);
        return fileContent.settings();
    }

    /**
     * Rejects a misspelt key. Kafka's client ignores unknown keys, so with a misspelt security.protocol it would
     * connect in plaintext. Producer and consumer keys are accepted because those clients may share the file. So are
     * keys that resemble no known key, because a configured class may read them.
     */
    private void rejectMisspelt(String key) {
        boolean ofAnotherClient = ProducerConfig.configNames().contains(key)
                || ConsumerConfig.configNames().contains(key);
        String meant = ofAnotherClient ? null : NearestName.correctionOf(key, AdminClientConfig.configNames());
        if (meant != null) {
            throw new SettingsException("--command-config " + Quoted.text(String.valueOf(commandConfig))
                    + ": unknown key " + Quoted.text(key) + "; did you mean " + meant + "?");
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
