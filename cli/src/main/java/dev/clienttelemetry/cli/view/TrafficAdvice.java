/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Zones;
import dev.clienttelemetry.core.message.Quoted;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Explains the cross-zone traffic of one instance, and says what to change. It is not a finding, so it never alerts.
 *
 * @param zone the instance's zone, which can be unknown
 * @param knowsAllRacks false if a broker is offline and its rack has never been read
 */
record TrafficAdvice(Instance instance, String zone, Zones zones, boolean knowsAllRacks) {
    private static final Pattern CONNECTOR_CLIENT = Pattern.compile("connector-(?:dlq-)?(?:producer|consumer)-");

    TrafficReason reason() {
        String rack = instance.rack();
        boolean known = !zone.equals(Zones.UNKNOWN);
        if (known && !zones.racks().contains(zone)) {
            return knowsAllRacks ? TrafficReason.NO_BROKER_IN_ZONE : TrafficReason.BROKER_RACK_UNKNOWN;
        }
        // A share consumer always fetches from leaders, so its rack matters only as long as its zone is unknown.
        if (known && instance.is(ClientKind.SHARE)) {
            return TrafficReason.FETCHES_FROM_OTHER_ZONES;
        }
        if (rack.isEmpty()) {
            return known && isProducer() ? TrafficReason.PRODUCES_TO_OTHER_ZONES : TrafficReason.NO_RACK;
        }
        if (!zones.racks().contains(rack)) {
            return knowsAllRacks ? TrafficReason.RACK_MATCHES_NO_BROKER : TrafficReason.BROKER_RACK_UNKNOWN;
        }
        if (!rack.equals(zone)) {
            return TrafficReason.RACK_DIFFERS_FROM_FILE;
        }
        return isProducer() ? TrafficReason.PRODUCES_TO_OTHER_ZONES : TrafficReason.FETCHES_FROM_OTHER_ZONES;
    }

    private boolean isProducer() {
        return instance.is(ClientKind.PRODUCER);
    }

    /** Kafka Connect passes only the worker's prefixed settings to the clients of connectors. */
    private String prefix() {
        if (!CONNECTOR_CLIENT.matcher(instance.clientId()).lookingAt()) {
            return "";
        }
        return isProducer() ? "producer." : "consumer.";
    }

    private String setting() {
        return prefix() + "client.rack";
    }

    String text() {
        return prefix().isEmpty()
                ? advice()
                : advice() + " The client belongs to a connector, so it takes " + prefix()
                        + "* from the settings of its Connect worker.";
    }

    private String advice() {
        String rack = setting() + " is '" + Quoted.text(instance.rack()) + "'";
        String placed = "the zones file places " + Quoted.text(instance.host()) + " in " + zone;
        String racks = "the brokers' racks are " + HumanFormat.list(zones.racks());
        return switch (reason()) {
            case NO_RACK -> withoutRack(zone.equals(Zones.UNKNOWN) ? racks : placed);
            case RACK_MATCHES_NO_BROKER ->
                rack + ", but " + racks + (zone.equals(Zones.UNKNOWN) ? "" : ", and " + placed)
                        + ". Kafka ignores a rack that no broker has, so spell it exactly like broker.rack.";
            case RACK_DIFFERS_FROM_FILE -> rack + ", but " + placed + ". Correct the setting or the file.";
            case NO_BROKER_IN_ZONE ->
                "No broker is in the client's zone: " + placed + ", but " + racks
                        + ". Spell the zone in the file like broker.rack, or move the client to a zone with brokers.";
            case BROKER_RACK_UNKNOWN ->
                "The client's rack or zone may be that of an offline broker, whose rack is unknown."
                        + " Check again when all brokers are online.";
            case FETCHES_FROM_OTHER_ZONES -> forConsumer();
            case PRODUCES_TO_OTHER_ZONES -> forProducer();
        };
    }

    private String withoutRack(String evidence) {
        if (isProducer() || instance.is(ClientKind.SHARE)) {
            return "The client's zone is unknown. Add its address to a --zones file, or set " + setting()
                    + " to its zone; " + evidence + ".";
        }
        return "The consumer has no " + setting() + ", so it cannot fetch from a replica in its own zone. Set "
                + setting() + " to the zone of each instance; " + evidence + ".";
    }

    private String forConsumer() {
        if (instance.is(ClientKind.SHARE)) {
            return "Share consumers always fetch from partition leaders. To reduce the traffic, compress the records in"
                    + " their producers, with a codec that every consumer supports.";
        }
        List<String> withoutReplica = instance.partitions().stream()
                .map(GroupPartition::log)
                .filter(log -> !log.replicas().isEmpty()
                        && log.replicas().stream()
                                .map(zones::ofBroker)
                                .noneMatch(other -> other.equals(zone) || other.equals(Zones.UNKNOWN)))
                .map(log -> log.id().toString())
                .toList();
        return setting() + " is correct, but the consumer fetches from leaders in other zones. "
                + (withoutReplica.isEmpty()
                        ? "Set replica.selector.class to org.apache.kafka.common.replica.RackAwareReplicaSelector on the"
                                + " brokers. If it is already set, give each partition an in-sync replica in " + zone
                                + "."
                        : "Add a replica in " + zone + " to " + HumanFormat.list(withoutReplica)
                                + ", and check that the brokers set replica.selector.class.");
    }

    private String forProducer() {
        return "The producer writes to leaders in other zones. "
                + (instance.latest(Signal.COMPRESSION_RATE) == 1
                        ? "Its records are not compressed, so set compression.type to a codec that every consumer supports. "
                        : "")
                + "From Kafka 4.4, " + setting() + " with " + prefix()
                + "partitioner.rack.aware=true keeps records without a key in the"
                + " producer's zone, but skews the partitions if the zones produce unequal amounts.";
    }
}
