/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** Defines how a value is written and coloured. A value has a colour only if it is known to be good or bad. */
enum Format {
    COUNT("locale", 0),
    ERROR_COUNT("locale", 0, 1, "red"),
    WARNING_COUNT("locale", 0, 1, "orange"),
    ERROR_RATE("suffix:/min", null, 0.001, "red"),
    NUMBER("short", null),
    PER_SECOND("suffix:/s", null),
    PER_MINUTE("suffix:/min", null),
    BYTES("bytes", null),
    BYTES_PER_SECOND("Bps", null),
    SECONDS("s", null),
    MILLISECONDS("ms", null),
    RATIO("percentunit", null),
    THROTTLE_TIME("ms", null, 1, "orange"),
    /** The threshold is the console's default for {@code no-poll-seconds}. */
    TIME_SINCE_POLL("s", null, 120, "orange"),
    BUSY_RATIO("percentunit", 0, 0.95, "orange"),
    REBALANCE_RATE("suffix:/min", 1, 1, "orange"),
    STATUS("none", 0),
    GROUP_STATE("none", 0),
    YES_OR_NO("none", 0);

    /** Grafana's name for the colour of ordinary text. */
    static final String NEUTRAL = "text";

    private final String unit;
    private final @Nullable Integer decimals;
    private final double threshold;
    private final String colorFromThreshold;

    Format(String unit, @Nullable Integer decimals) {
        this(unit, decimals, 0, NEUTRAL);
    }

    Format(String unit, @Nullable Integer decimals, double threshold, String colorFromThreshold) {
        this.unit = unit;
        this.decimals = decimals;
        this.threshold = threshold;
        this.colorFromThreshold = colorFromThreshold;
    }

    /** Returns Grafana's field options. They always have thresholds, because the default is green, and red from 80. */
    ObjectNode fieldOptions() {
        ObjectNode options = Json.object().put("unit", unit);
        if (decimals != null) {
            options.put("decimals", decimals);
        }
        ArrayNode steps =
                options.putObject("thresholds").put("mode", "absolute").putArray("steps");
        steps.addObject().put("color", NEUTRAL).putNull("value");
        if (!colorFromThreshold.equals(NEUTRAL)) {
            steps.addObject().put("color", colorFromThreshold).put("value", threshold);
        }
        ObjectNode names = valueNames();
        if (!names.isEmpty()) {
            options.putArray("mappings").addObject().put("type", "value").set("options", names);
        }
        return options;
    }

    private ObjectNode valueNames() {
        ObjectNode names = Json.object();
        if (this == STATUS) {
            for (Status status : Status.values()) {
                names.putObject(Integer.toString(status.rank()))
                        .put("text", status.text())
                        .put("color", status.color());
            }
        } else if (this == GROUP_STATE) {
            names.putObject("0").put("text", "In use");
            names.putObject("1").put("text", "Retired");
        } else if (this == YES_OR_NO) {
            names.putObject("0").put("text", "No").put("color", "red");
            names.putObject("1").put("text", "Yes").put("color", "green");
        }
        return names;
    }
}
