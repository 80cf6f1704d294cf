/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Locale;

/**
 * The direction in which bytes flow, and the zones between which they flow. Either zone can be {@link Zones#UNKNOWN}.
 * Immutable.
 */
public record Route(Direction direction, String clientZone, String brokerZone) {
    /** The direction in which records flow. Requests of consumers and responses to producers are not counted. */
    public enum Direction {
        PRODUCED(Signal.NODE_BYTES_SENT),
        CONSUMED(Signal.NODE_BYTES_RECEIVED);

        private final Signal signal;

        Direction(Signal signal) {
            this.signal = signal;
        }

        /** Returns the signal that counts the bytes of each broker. */
        public Signal signal() {
            return signal;
        }

        /** Returns the name that users see. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Returns whether the zone of the client or of the broker is unknown. Such a route is neither local nor cross-zone.
     */
    public boolean hasUnknownZone() {
        return clientZone.equals(Zones.UNKNOWN) || brokerZone.equals(Zones.UNKNOWN);
    }

    public boolean crossesZones() {
        return !hasUnknownZone() && !clientZone.equals(brokerZone);
    }
}
