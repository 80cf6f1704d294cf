/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.HarmfulVersions.Trigger;
import dev.clienttelemetry.core.client.Release;
import dev.clienttelemetry.core.client.Software;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the software that pushes, and the software that the brokers see connected although it does not push. */
final class SoftwareInventory {
    private static final Set<String> OTHERS_WITH_SUPPORT = Set.of("kgo", "dekaf");
    /** The plugin's name for the connections beyond its limit of names. */
    private static final String OVERFLOW = "_OTHER";

    /** Allows for two consoles and one other command, with three Kafka clients each. */
    private static final int COMMAND_CLIENTS = 9;

    /** Allows for the plugin's producer and Admin client, and for the client that writes transaction markers. */
    private static final int CLIENTS_PER_BROKER = 3;

    /** A client that has found no subscription asks again only after five minutes. */
    private static final String NO_SUBSCRIPTION =
            "no subscription matches, the clients have not picked it up yet (which can take five minutes)";

    private static final String OMITTED = "the recommended subscriptions omit this version, because it ";

    private SoftwareInventory() {}

    static List<SoftwareRow> of(Snapshot snapshot) {
        Map<Software, List<Instance>> instances =
                snapshot.instances().values().stream().collect(Collectors.groupingBy(Instance::software));
        Map<Software, Double> connections = new HashMap<>();
        snapshot.brokers().values().forEach(broker -> broker.connections()
                .forEach((software, count) -> connections.merge(software, count.doubleValue(), Double::sum)));
        double noConnections = connections.isEmpty() ? Double.NaN : 0;
        return Stream.concat(instances.keySet().stream(), connections.keySet().stream())
                .distinct()
                .sorted(VersionOrder.SOFTWARE)
                .map(software -> row(
                        software,
                        instances.getOrDefault(software, List.of()),
                        connections.getOrDefault(software, noConnections),
                        ownConnections(snapshot, software)))
                .toList();
    }

    /**
     * Returns how many connections need no application to explain them. Brokers count connections only by software, so those of the
     * command line cannot be told from others of the same version. Brokers of that version also connect to each other.
     */
    private static int ownConnections(Snapshot snapshot, Software software) {
        int brokers = snapshot.brokers().size();
        int clients = COMMAND_CLIENTS + CLIENTS_PER_BROKER * brokers;
        // A client connects to each broker, and keeps its bootstrap connection.
        return software.equals(Connection.SOFTWARE) ? clients * (brokers + 1) : 0;
    }

    private static SoftwareRow row(
            Software software, List<Instance> instances, double connections, int ownConnections) {
        int active = (int) instances.stream().filter(Instance::isActive).count();
        Stream<ClientKind> kinds = instances.isEmpty()
                ? Stream.of(ClientKind.values())
                : instances.stream().map(Instance::kind).distinct();
        String reason = instances.isEmpty()
                ? reason(software)
                : "first push still due (about five minutes), or stopped pushing: the clients were closed, a push was"
                        + " rejected, or no subscription matches"
                        + orDisconnected(software);
        return new SoftwareRow(
                software.name(),
                software.version(),
                instances.size(),
                active,
                connections,
                instances.stream()
                        .map(Instance::application)
                        .distinct()
                        .sorted()
                        .toList(),
                instances.stream()
                        .map(Instance::firstMs)
                        .min(Long::compare)
                        .map(Instant::ofEpochMilli)
                        .orElse(null),
                instances.stream()
                        .map(Instance::lastMs)
                        .max(Long::compare)
                        .map(Instant::ofEpochMilli)
                        .orElse(null),
                active == 0 && connections > ownConnections ? reason : null,
                kinds.flatMap(kind -> HarmfulVersions.of(software, kind.toString()).stream())
                        .distinct()
                        .toList());
    }

    private static String reason(Software software) {
        Software library = software.library();
        String omitted = omission(Trigger.SUBSCRIPTION, software);
        if (library.name().equals(Software.JAVA)) {
            if (Release.of(library.version()).equals(Release.UNKNOWN)) {
                return OMITTED + HarmfulVersions.UNKNOWN_VERSION_RISK + ". Do not subscribe it";
            }
            if (omitted != null) {
                return omitted + "Upgrade the client";
            }
            String needsZstd = omission(Trigger.ZSTD, software);
            if (needsZstd != null) {
                return needsZstd + "To opt in, enable java" + HarmfulVersions.OPT_IN_SUFFIX
                        + " in client-metrics.yaml, with a client_id selector for the applications that can load zstd";
            }
            return isBefore(library, "3.7.0")
                    ? "too old: Java clients push from 3.7"
                    : NO_SUBSCRIPTION + ", enable.metrics.push is false (as in brokers and admin"
                            + " tools), or the client was not restarted since the plugin was"
                            + " installed" + orDisconnected(software);
        }
        if (library.name().equals(Software.LIBRDKAFKA)) {
            if (omitted != null) {
                return omitted + "To opt in, subscribe it only to the prefix 'org.apache.kafka.'";
            }
            return isBefore(library, "2.5.0")
                    ? "too old: librdkafka pushes from 2.5, and safely from 2.10.1"
                    : NO_SUBSCRIPTION + ", or enable.metrics.push is false";
        }
        if (library.name().equals("unknown")) {
            return "it sends no software name: a client without KIP-714, or a broker's own connection";
        }
        if (library.name().equals(OVERFLOW)) {
            return "unknown: there are too many software names and versions to report each one";
        }
        return OTHERS_WITH_SUPPORT.contains(library.name())
                ? NO_SUBSCRIPTION
                        + ", the version is too old, or the application has disabled client metrics (as the OpenTelemetry Collector does)"
                : "not known to support KIP-714";
    }

    private static @Nullable String omission(Trigger trigger, Software software) {
        return HarmfulVersions.causedBy(trigger, software).stream()
                .findFirst()
                .map(defect -> OMITTED + defect.text() + ". ")
                .orElse(null);
    }

    private static String orDisconnected(Software software) {
        return HarmfulVersions.causedBy(Trigger.DISCONNECT, software).stream()
                .findFirst()
                .map(defect -> ". This version also " + defect.text())
                .orElse("");
    }

    private static boolean isBefore(Software software, String version) {
        return Release.of(software.version()).isBefore(Release.of(version));
    }
}
