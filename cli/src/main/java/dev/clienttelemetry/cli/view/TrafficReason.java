/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import java.util.Locale;

/** Says why the traffic of an application crosses zones, or why its zone is unknown. */
public enum TrafficReason {
    /** The client does not set {@code client.rack}. */
    NO_RACK,
    /** No broker has the client's rack. */
    RACK_MATCHES_NO_BROKER,
    /** The zones file places the client's address in a zone that differs from its rack. */
    RACK_DIFFERS_FROM_FILE,
    /** The zones file places the client in a zone without a broker. */
    NO_BROKER_IN_ZONE,
    /** No known broker has the client's rack or zone, but an offline broker may have it. */
    BROKER_RACK_UNKNOWN,
    /** The consumer's rack is right, but it fetches from brokers in other zones. */
    FETCHES_FROM_OTHER_ZONES,
    /** The producer writes to leaders in other zones. */
    PRODUCES_TO_OTHER_ZONES;

    /** Returns the name that users see. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
