/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Maps brokers and clients to availability zones. Immutable. */
public final class Zones {
    /** The zone of a client or broker whose zone is not known. */
    public static final String UNKNOWN = "unknown";

    /** Before Kafka 4.4, a consumer gives its coordinator the id {@code Integer.MAX_VALUE} minus the broker's id. */
    private static final int MIN_COORDINATOR_ID = Integer.MAX_VALUE / 2;

    private final ZonesFile file;
    private final Map<Integer, String> byBroker;
    private final SortedSet<String> racks;

    /**
     * Creates the zones of a cluster.
     *
     * @param file the zones of the clients' addresses
     * @param byBroker the zone of each broker by node id, or {@link #UNKNOWN} for a broker without a rack
     */
    public Zones(ZonesFile file, Map<Integer, String> byBroker) {
        this.file = file;
        this.byBroker = Map.copyOf(byBroker);
        SortedSet<String> names = new TreeSet<>(byBroker.values());
        names.remove(UNKNOWN);
        racks = Collections.unmodifiableSortedSet(names);
    }

    /**
     * Returns a copy that is updated with the racks of a sample. A broker that is missing keeps its rack, because it
     * may be restarting.
     */
    public Zones with(List<BrokerSample> brokers) {
        Map<Integer, String> all = new HashMap<>(byBroker);
        brokers.forEach(broker -> all.put(broker.id(), broker.rack().isEmpty() ? UNKNOWN : broker.rack()));
        return new Zones(file, all);
    }

    /** Returns whether the Admin API has described any broker. */
    public boolean hasBrokers() {
        return !byBroker.isEmpty();
    }

    /** Returns whether the Admin API has described a broker, now or earlier. */
    public boolean hasBroker(int nodeId) {
        return byBroker.containsKey(nodeId);
    }

    /** Returns the distinct values of {@code broker.rack}. */
    public SortedSet<String> racks() {
        return racks;
    }

    /** Returns whether a node id in a push is that of a broker, and not the alias of a group coordinator. */
    public boolean isBroker(int nodeId) {
        return nodeId < MIN_COORDINATOR_ID || byBroker.containsKey(nodeId);
    }

    /** Returns the rack of a broker, or {@link #UNKNOWN}. */
    public String ofBroker(int nodeId) {
        return byBroker.getOrDefault(nodeId, UNKNOWN);
    }

    /**
     * Returns the zone of a client's address in the zones file, or else its {@code client.rack} if a broker has that
     * rack.
     */
    public String ofClient(String address, String rack) {
        String zone = file.zoneOf(address);
        return zone.equals(UNKNOWN) && racks.contains(rack) ? rack : zone;
    }
}
