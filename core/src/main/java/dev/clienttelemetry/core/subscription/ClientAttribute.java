/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.client.Client;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a client that a match selector can test, as listed in KIP-714 under "Client matching". An
 * attribute's name in a {@code match} entry is the lower-case name of its constant.
 */
public enum ClientAttribute {
    /** The client instance id in Kafka's 22-character Base64 form. */
    CLIENT_INSTANCE_ID((id, client) -> id == null ? null : id.toString()),
    /** The client id of the request header. */
    CLIENT_ID(Client::clientId),
    /** The software name that the client sends with ApiVersions. */
    CLIENT_SOFTWARE_NAME(client -> unknownIfEmpty(client.softwareName())),
    /** The software version that the client sends with ApiVersions. */
    CLIENT_SOFTWARE_VERSION(client -> unknownIfEmpty(client.softwareVersion())),
    /** The client's address as text. */
    CLIENT_SOURCE_ADDRESS(Client::sourceAddress),
    /** The client's port as a decimal number. */
    CLIENT_SOURCE_PORT(Client::sourcePort);

    private final String key = name().toLowerCase(Locale.ROOT);
    private final BiFunction<@Nullable Uuid, Client, @Nullable String> reading;

    ClientAttribute(BiFunction<@Nullable Uuid, Client, @Nullable String> reading) {
        this.reading = reading;
    }

    ClientAttribute(Function<Client, @Nullable String> ofClient) {
        this((id, client) -> ofClient.apply(client));
    }

    /** Returns "unknown" for an empty software name or version, because brokers match against that text. */
    private static @Nullable String unknownIfEmpty(@Nullable String software) {
        return software != null && software.isEmpty() ? "unknown" : software;
    }

    /** Returns the attribute's name in a CLIENT_METRICS {@code match} entry. */
    public String key() {
        return key;
    }

    /**
     * Returns the value that a selector must match.
     *
     * @param id the client instance id, null if unknown
     * @param client the client
     * @return the value, null if the host does not know it
     */
    public @Nullable String value(@Nullable Uuid id, Client client) {
        return reading.apply(id, client);
    }

    /**
     * Finds an attribute by its name.
     *
     * @param key the name, exactly as in a {@code match} entry
     * @return the attribute, empty if Kafka has no attribute with that name
     */
    static Optional<ClientAttribute> forKey(String key) {
        for (ClientAttribute attribute : values()) {
            if (attribute.key.equals(key)) {
                return Optional.of(attribute);
            }
        }
        return Optional.empty();
    }
}
