/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static java.util.Objects.requireNonNull;

import dev.clienttelemetry.core.message.NearestName;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists the names of the metrics that clients can push. The names for Java clients come from their own metric
 * registries (kafka-clients 4.4.0), and those for librdkafka from its documentation. Immutable.
 */
public final class ClientMetricNames {
    private static final String RESOURCE = "client-metric-names.txt";

    private final Map<ClientType, NavigableSet<String>> names;

    /** A kind of client that has metrics of its own. */
    public enum ClientType {
        /** {@code KafkaProducer}. */
        PRODUCER("producer"),
        /** {@code KafkaConsumer}. */
        CONSUMER("consumer"),
        /** {@code KafkaShareConsumer}. */
        SHARE_CONSUMER("share-consumer"),
        /** {@code KafkaAdminClient}. */
        ADMIN("admin"),
        /** Kafka Streams, which pushes through its consumers and its Admin client. */
        STREAMS("streams"),
        /** A producer of librdkafka or one of its bindings. */
        LIBRDKAFKA_PRODUCER("librdkafka-producer"),
        /** A consumer of librdkafka or one of its bindings. */
        LIBRDKAFKA_CONSUMER("librdkafka-consumer");

        private final String key;

        ClientType(String key) {
            this.key = key;
        }

        /** Returns the name in the command line and in the resource. */
        public String key() {
            return key;
        }

        /** Returns the name that the command line displays and accepts. */
        @Override
        public String toString() {
            return key;
        }
    }

    private ClientMetricNames(Map<ClientType, NavigableSet<String>> names) {
        this.names = names;
    }

    /** Reads the names from the jar. */
    public static ClientMetricNames load() {
        Map<ClientType, NavigableSet<String>> names = new EnumMap<>(ClientType.class);
        Map<String, ClientType> types = new TreeMap<>();
        for (ClientType type : ClientType.values()) {
            names.put(type, new TreeSet<>());
            types.put(type.key(), type);
        }
        try (InputStream in = ClientMetricNames.class.getResourceAsStream(RESOURCE);
                BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.isEmpty() || line.startsWith("#")) {
                    continue;
                }
                int space = line.indexOf(' ');
                requireNonNull(names.get(types.get(line.substring(0, space))), line)
                        .add(line.substring(space + 1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ClientMetricNames(names);
    }

    /** Returns the names of one type, sorted. */
    public NavigableSet<String> of(ClientType type) {
        return Collections.unmodifiableNavigableSet(names.get(type));
    }

    /** Returns whether a client of this type has a metric that matches the prefix. {@code *} matches all metrics. */
    public boolean has(ClientType type, String prefix) {
        if (prefix.equals(Subscription.ALL_METRICS)) {
            return true;
        }
        String first = of(type).ceiling(prefix);
        return first != null && first.startsWith(prefix);
    }

    /** Returns whether any client has a metric that matches the prefix. */
    public boolean has(String prefix) {
        return names.keySet().stream().anyMatch(type -> has(type, prefix));
    }

    /** Returns whether any client has a metric with exactly this name. */
    public boolean hasWholeName(String name) {
        return names.values().stream().anyMatch(ofType -> ofType.contains(name));
    }

    /**
     * Returns the names that match a prefix, by client type. Types without a match are omitted.
     *
     * @param prefix a prefix, or {@code *}
     */
    public SortedMap<ClientType, NavigableSet<String>> askedFor(String prefix) {
        SortedMap<ClientType, NavigableSet<String>> asked = new TreeMap<>();
        names.forEach((type, all) -> {
            NavigableSet<String> some = new TreeSet<>();
            for (String name : all) {
                if (prefix.equals(Subscription.ALL_METRICS) || name.startsWith(prefix)) {
                    some.add(name);
                }
            }
            if (!some.isEmpty()) {
                asked.put(type, some);
            }
        });
        return asked;
    }

    /** Returns the known name or group of names that is nearest to an unknown prefix, or null if none is near. */
    @Nullable
    String nearest(String prefix) {
        NavigableSet<String> candidates = new TreeSet<>();
        int depth = (int) prefix.chars().filter(c -> c == '.').count() + (prefix.endsWith(".") ? 0 : 1);
        names.values()
                .forEach(all -> all.forEach(name -> {
                    String[] parts = name.split("\\.");
                    if (parts.length > depth) {
                        candidates.add(String.join(".", Arrays.copyOf(parts, depth)) + ".");
                    }
                    if (parts.length >= depth) {
                        candidates.add(String.join(".", Arrays.copyOf(parts, depth)));
                    }
                }));
        return NearestName.of(prefix, candidates);
    }
}
