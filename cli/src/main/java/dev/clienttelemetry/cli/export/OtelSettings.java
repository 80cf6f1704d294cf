/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the SDK interpret the {@code otel.*} settings as the plugin does, because operators give both the same values. */
final class OtelSettings {
    private OtelSettings() {}

    /** Merges sources, of which the last takes precedence. A key that has only empty values maps to null, which unsets it. */
    static Map<String, @Nullable String> normalized(List<Map<?, ?>> sources) {
        Map<String, @Nullable String> merged = new HashMap<>();
        sources.forEach(source -> source.forEach((name, text) -> {
            String key = name.toString().toLowerCase(Locale.ROOT).replaceAll("[_-]", ".");
            String given = text.toString().strip();
            String value =
                    switch (key.substring(key.lastIndexOf('.') + 1)) {
                        case "protocol", "compression", "exporter" -> given.toLowerCase(Locale.ROOT);
                        case "headers" -> keepingPlus(given);
                        case "endpoint" -> given.replaceAll("@(?=[^/?#]*@)", "%40"); // An at sign in a password.
                        default -> given;
                    };
            merged.put(key, value.isEmpty() ? merged.get(key) : value);
        }));
        return merged;
    }

    /** Returns headers that add the user and password of each signal's endpoint, which the SDK would drop. */
    static Map<String, String> basicAuthentication(ConfigProperties config) {
        Map<String, String> added = new HashMap<>();
        for (String signal : List.of("metrics", "logs")) {
            String endpoint = config.getString(keyInForce(config, signal, "endpoint"), "");
            String user = endpoint.replaceFirst("(?s)\\w+://([^/?#]*)@.*|.*", "$1");
            String key = keyInForce(config, signal, "headers");
            if (!user.matches(":?")
                    && config.getMap(key).keySet().stream().noneMatch("authorization"::equalsIgnoreCase)) {
                String pair = SdkLog.decoded(keepingPlus(user.contains(":") ? user : user + ":"));
                String basic = ",authorization=Basic%20" + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
                added.put("otel.exporter.otlp." + signal + ".headers", config.getString(key, "") + keepingPlus(basic));
            }
        }
        return added;
    }

    /** Returns the signal's own key for an option such as {@code endpoint} if it is set, and otherwise the general key. */
    static String keyInForce(ConfigProperties config, String signal, String option) {
        String specific = "otel.exporter.otlp." + signal + "." + option;
        return config.getString(specific) != null ? specific : "otel.exporter.otlp." + option;
    }

    /** The SDK decodes a plus sign as a space, which breaks Base64 tokens. */
    private static String keepingPlus(String value) {
        return value.replace("+", "%2B");
    }
}
