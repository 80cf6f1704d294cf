/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.clienttelemetry.cli.fleet.Route;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of an application. Rates are NaN until one of its instances has pushed twice.
 *
 * @param described the application's row in {@code top}, which {@code --where} and {@code --sort} use
 * @param crossZoneBytesPerSecond NaN if all traffic has an unknown zone
 * @param unknownZoneBytesPerSecond the traffic whose client or broker is in an unknown zone
 * @param crossZoneShare the part of the traffic between known zones that crosses zones, from 0 to 1
 * @param crossZoneGbPerDay in units of 10<sup>9</sup> bytes, at the current rate
 * @param costPerMonth the price of 30 days of cross-zone traffic; NaN without a price
 * @param reason what causes the most traffic that crosses zones or has an unknown client zone; null if nothing needs to
 *     change
 * @param advice the sentences that say what to change
 */
public record TrafficRow(
        @JsonIgnore ApplicationRow described,
        String application,
        String principal,
        double producedBytesPerSecond,
        double consumedBytesPerSecond,
        double crossZoneBytesPerSecond,
        double unknownZoneBytesPerSecond,
        double crossZoneShare,
        double crossZoneGbPerDay,
        double costPerMonth,
        @Nullable TrafficReason reason,
        @Nullable String advice,
        List<Flow> flows) {
    /** The current rate on one route. */
    public record Flow(@JsonUnwrapped Route route, double bytesPerSecond) {}
}
