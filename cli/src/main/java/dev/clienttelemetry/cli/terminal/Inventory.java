/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.HarmfulVersions;
import dev.clienttelemetry.cli.fleet.HarmfulVersions.Harm;
import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.otlp.Label;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups client instances by software name, version and principal.
 *
 * @param entries the groups, in the order of name, version and principal
 */
public record Inventory(List<Entry> entries) {
    /**
     * The client instances with the same software and principal.
     *
     * @param software the software name, empty if unknown
     * @param version the software version, empty if unknown
     * @param principal the principal, empty if unknown
     * @param instances the number of instances
     * @param active the number of those that are active, see {@link ClientHistory#isActive}
     * @param firstMs the time of the first record, in milliseconds since the epoch
     * @param lastMs the time of the last record
     * @param harms the harms that the version is known for, each with the number of instances that it concerns
     */
    public record Entry(
            String software,
            String version,
            String principal,
            int instances,
            int active,
            long firstMs,
            long lastMs,
            Map<Harm, Integer> harms) {}

    /** Groups instances. */
    public static Inventory of(Collection<ClientHistory> instances, long nowMs, HarmfulVersions harmfulVersions) {
        Map<List<String>, List<ClientHistory>> groups = new HashMap<>();
        for (ClientHistory one : instances) {
            groups.computeIfAbsent(
                            List.of(
                                    one.labels().get(Label.CLIENT_SOFTWARE_NAME),
                                    one.labels().get(Label.CLIENT_SOFTWARE_VERSION),
                                    one.labels().get(Label.PRINCIPAL)),
                            key -> new ArrayList<>())
                    .add(one);
        }
        List<Entry> entries = new ArrayList<>();
        groups.forEach((key, group) -> entries.add(entry(key, group, nowMs, harmfulVersions)));
        entries.sort(Comparator.comparing(Entry::software)
                .thenComparing(Entry::version, VersionOrder::compare)
                .thenComparing(Entry::principal));
        return new Inventory(entries);
    }

    private static Entry entry(
            List<String> key, List<ClientHistory> group, long nowMs, HarmfulVersions harmfulVersions) {
        int active = 0;
        long firstMs = Long.MAX_VALUE;
        long lastMs = Long.MIN_VALUE;
        Map<Harm, Integer> harms = new LinkedHashMap<>();
        for (ClientHistory one : group) {
            active += one.isActive(nowMs) ? 1 : 0;
            firstMs = Math.min(firstMs, one.firstMs());
            lastMs = Math.max(lastMs, one.lastMs());
            for (Harm harm : harmfulVersions.of(key.get(0), key.get(1), one.kind())) {
                harms.merge(harm, 1, Integer::sum);
            }
        }
        return new Entry(key.get(0), key.get(1), key.get(2), group.size(), active, firstMs, lastMs, harms);
    }
}
