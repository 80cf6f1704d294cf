/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists the standard attributes of clients, and the keys under which the client libraries push them. */
final class StandardAttributes {
    static final List<String> KEYS = List.of(
            "client_rack",
            "group_id",
            "group_instance_id",
            "group_member_id",
            "member_id",
            "node_id",
            "partition",
            "task_id",
            "thread_id",
            "topic",
            "transactional_id");

    /** librdkafka pushes {@code member_id} and {@code node.id} where other clients follow KIP-714. */
    private static final Map<String, String> SYNONYMS =
            Map.of("group_member_id", "member_id", "member_id", "group_member_id", "node_id", "node.id");

    private StandardAttributes() {}

    /** Returns the standard attribute that an entry names in any spelling. */
    static Optional<String> find(String entry) {
        return FilterEntries.findSpelling(entry, KEYS);
    }

    /**
     * Returns the entries together with every key that clients push for the standard attributes among them. A push can
     * then be filtered by comparing bytes. The entries stay, because an application's own attribute may be spelled so.
     */
    static List<String> withPushedKeys(List<String> entries) {
        Set<String> keys = new LinkedHashSet<>(entries);
        for (String entry : entries) {
            Optional<String> standard = find(entry);
            standard.ifPresent(keys::add);
            standard.map(SYNONYMS::get).ifPresent(keys::add);
        }
        return List.copyOf(keys);
    }
}
