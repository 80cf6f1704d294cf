/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.cli.command.option.ClusterOptions;
import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.InstanceIdText;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClientAttribute;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import dev.clienttelemetry.core.subscription.CompiledSubscription;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.MatchSelector;
import dev.clienttelemetry.core.subscription.Subscription;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code client-metrics match}. */
@Command(
        name = "match",
        description = {
            "Show a client's application name, the subscriptions that match it, and the metrics that they request.",
            "A selector on an attribute that is not given does not match."
        })
public final class MatchCommand implements Callable<Integer> {
    private static final String OCTET = "(?:0|[1-9][0-9]?|1[0-9]{2}|2[0-4][0-9]|25[0-5])";
    private static final String IPV4 = OCTET + "(?:\\." + OCTET + "){3}";

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "PATH",
            arity = "0..1",
            description = "A YAML file, or a directory of YAML files, to use instead of a cluster.")
    private @Nullable Path path;

    @Mixin
    private ClusterOptions cluster;

    @Option(names = "--client-id", paramLabel = "ID", description = "The client's client.id.")
    private @Nullable String clientId;

    @Option(
            names = "--group-id",
            paramLabel = "ID",
            description = "The client's group.id, used to derive the application name.")
    private @Nullable String groupId;

    @Option(
            names = "--principal",
            paramLabel = "PRINCIPAL",
            description = "The client's principal, such as User:alice, used to derive the application name.")
    private @Nullable String principal;

    @Option(
            names = "--application-rules",
            paramLabel = "RULES",
            description = "The brokers' " + ApplicationRules.CONFIG_KEY + ".")
    private String applicationRules = "";

    @Option(names = "--software-name", paramLabel = "NAME", description = "For example apache-kafka-java.")
    private String softwareName;

    @Option(names = "--software-version", paramLabel = "VERSION", description = "For example 4.4.0.")
    private String softwareVersion;

    @Option(names = "--address", paramLabel = "IP", description = "The client's address.")
    private @Nullable String address;

    @Option(names = "--port", paramLabel = "PORT", description = "The client's port.")
    private @Nullable String port;

    @Option(
            names = "--instance-id",
            paramLabel = "ID",
            description = "The client instance id: 22 characters as Kafka writes it, standard Base64 (librdkafka), 32"
                    + " hexadecimal digits (franz-go) or a UUID. With a PATH, the SubscriptionId is also"
                    + " shown, but it differs from the one that a broker computes.")
    private @Nullable String instanceId;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws InvalidSourceException, ClusterException {
        ApplicationRules.Match application = application();
        PrintWriter out = spec.commandLine().getOut();
        if (path == null && !cluster.isGiven() && (clientId != null || groupId != null || principal != null)) {
            out.println(output.inJson() ? Json.indented(applicationJson(application)) : text(application));
            return ExitCode.OK;
        }
        if (path == null ? !cluster.isGiven() : cluster.isArgument()) {
            throw new ParameterException(spec.commandLine(), "Specify either a PATH or --bootstrap-server");
        }
        Uuid id = instanceId();
        Client client = new Client(clientId, softwareName, softwareVersion, address(), port(), null, null, null);
        SubscriptionSet set;
        if (path != null) {
            set = SourceArgument.read(path, spec);
        } else {
            try (ClusterSubscriptions present = cluster.open()) {
                set = SubscriptionSet.EMPTY.with(present.read());
            }
        }
        CompiledSubscription compiled = set.compile(id, client);
        Integer subscriptionId = path == null || id == null ? null : compiled.subscriptionId(id);
        if (output.inJson()) {
            Map<String, Object> json = json(set, id, client, compiled, subscriptionId);
            json.putAll(applicationJson(application));
            out.println(Json.indented(json));
        } else {
            print(out, set, id, client, compiled, subscriptionId);
            out.println(text(application));
        }
        return ExitCode.OK;
    }

    private ApplicationRules.Match application() {
        try {
            ApplicationRules rules = ApplicationRules.parse(applicationRules);
            PrintWriter err = spec.commandLine().getErr();
            rules.mistakenGlobs().forEach(glob -> err.println("WARNING --application-rules: " + glob.message()));
            return rules.match(clientId, groupId, principal);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--application-rules: " + e.getMessage());
        }
    }

    private static String text(ApplicationRules.Match application) {
        return "Application: " + Quoted.text(application.name()) + " (rule: " + Quoted.text(application.rule()) + ")";
    }

    private static Map<String, Object> applicationJson(ApplicationRules.Match application) {
        return Map.of("application", application.name(), "rule", application.rule());
    }

    private @Nullable Uuid instanceId() {
        String text = instanceId;
        if (text == null) {
            return null;
        }
        return InstanceIdText.parse(text).orElseThrow(() -> wrong("--instance-id", text, InstanceIdText.FORMS));
    }

    private @Nullable String port() {
        if (port == null || (port.matches("0|[1-9][0-9]{0,4}") && Integer.parseInt(port) <= 65535)) {
            return port;
        }
        throw wrong("--port", port, "a number up to 65535");
    }

    /** Returns the address in the format that brokers use, because selectors match that text. */
    private @Nullable String address() {
        if (address == null) {
            return null;
        }
        int percent = address.indexOf('%');
        String zone = percent < 0 ? "" : address.substring(percent);
        String numbers = percent < 0 ? address : address.substring(0, percent);
        boolean literal = (numbers.matches(IPV4) && zone.isEmpty())
                || (numbers.indexOf(':') >= 0
                        && numbers.matches("[0-9A-Fa-f:.]+")
                        && zone.matches("(%[a-zA-Z0-9._-]+)?"));
        try {
            if (literal) {
                // Does not resolve names, because the text has the form of an address.
                return InetAddress.getByName(numbers).getHostAddress() + zone;
            }
        } catch (UnknownHostException e) {
            // Reported below as an invalid address.
        }
        throw wrong("--address", address, "an IP address such as 10.0.0.7 or 2001:db8::7; host names are not resolved");
    }

    private ParameterException wrong(String option, String value, String right) {
        return new ParameterException(
                spec.commandLine(), option + " is '" + Quoted.text(value) + "', but must be " + right);
    }

    private static void print(
            PrintWriter out,
            SubscriptionSet set,
            @Nullable Uuid id,
            Client client,
            CompiledSubscription compiled,
            @Nullable Integer subscriptionId) {
        if (set.subscriptions().isEmpty()) {
            out.println("There are no subscriptions");
        }
        for (Subscription subscription : set.subscriptions()) {
            List<String> misses = misses(subscription, id, client);
            out.println(Quoted.text(subscription.name()) + (misses.isEmpty() ? ": matches" : ": does not match"));
            misses.forEach(miss -> out.println("    " + miss));
        }
        out.println();
        if (compiled.metrics().isEmpty()) {
            out.println("Requested metrics: none");
        } else {
            out.println("Requested metrics:");
            compiled.metrics().forEach(metric -> out.println("    " + metric));
        }
        out.println("Push interval: " + compiled.intervalMs() + " ms");
        if (subscriptionId != null) {
            out.println("SubscriptionId: " + subscriptionId);
        }
    }

    private static List<String> misses(Subscription subscription, @Nullable Uuid id, Client client) {
        List<String> misses = new ArrayList<>();
        for (MatchSelector selector : subscription.match()) {
            String regex = Quoted.text(selector.regex());
            ClientAttribute attribute = selector.attribute();
            String value = attribute.value(id, client);
            String miss =
                    switch (selector.test(value)) {
                        case MATCH -> null;
                        case UNKNOWN_VALUE -> attribute.key() + " is not given, but must match '" + regex + "'";
                        case NO_MATCH ->
                            attribute.key() + " is '" + Quoted.text(value) + "', which '" + regex
                                    + "' does not match as a whole";
                        case BOUND_EXCEEDED ->
                            "'" + regex + "' takes more than " + MatchSelector.MAX_STEPS + " steps on "
                                    + attribute.key() + " '" + Quoted.text(value)
                                    + "'; a broker has no such limit";
                    };
            if (miss != null) {
                misses.add(miss);
            }
        }
        return misses;
    }

    private static Map<String, Object> json(
            SubscriptionSet set,
            @Nullable Uuid id,
            Client client,
            CompiledSubscription compiled,
            @Nullable Integer subscriptionId) {
        List<Map<String, Object>> subscriptions = new ArrayList<>();
        for (Subscription subscription : set.subscriptions()) {
            List<String> misses = misses(subscription, id, client);
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("subscription", subscription.name());
            one.put("matches", misses.isEmpty());
            one.put("misses", misses);
            subscriptions.add(one);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subscriptions", subscriptions);
        json.put("requested_metrics", compiled.metrics());
        json.put("push_interval_ms", compiled.intervalMs());
        if (subscriptionId != null) {
            json.put("subscription_id", subscriptionId);
        }
        return json;
    }
}
