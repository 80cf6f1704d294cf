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
    private static final String SCHEME_SEPARATOR = "://";

    /** A URL's authority ends where its path, its query or its fragment begins (RFC 3986, section 3.2). */
    private static final String AUTHORITY_TERMINATORS = "/?#";

    private OtelSettings() {}

    /** Merges sources, of which the last takes precedence. A key that has only empty values maps to null, which unsets it. */
    static Map<String, @Nullable String> normalized(List<Map<?, ?>> sources) {
        Map<String, @Nullable String> merged = new HashMap<>();
        for (Map<?, ?> source : sources) {
            for (Map.Entry<?, ?> setting : source.entrySet()) {
                String key = normalizedKey(setting.getKey().toString());
                String value =
                        normalizedValue(key, setting.getValue().toString().strip());
                merged.put(key, value.isEmpty() ? merged.get(key) : value);
            }
        }
        return merged;
    }

    private static String normalizedKey(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
    }

    private static String normalizedValue(String key, String value) {
        String option = key.substring(key.lastIndexOf('.') + 1);
        return switch (option) {
            case "protocol", "compression", "exporter" -> value.toLowerCase(Locale.ROOT);
            case "headers" -> keepingPlus(value);
            case "endpoint" -> withEncodedAtSigns(value);
            default -> value;
        };
    }

    /** Encodes each at sign in the user name and the password, because the SDK cannot parse such an endpoint. */
    private static String withEncodedAtSigns(String endpoint) {
        String userInfo = userInfo(endpoint);
        return endpoint.replace(SCHEME_SEPARATOR + userInfo, SCHEME_SEPARATOR + userInfo.replace("@", "%40"));
    }

    /** Returns headers that add the user and password of each signal's endpoint, which the SDK would drop. */
    static Map<String, String> basicAuthentication(ConfigProperties config) {
        Map<String, String> added = new HashMap<>();
        for (String signal : List.of("metrics", "logs")) {
            String userInfo = userInfo(config.getString(keyInForce(config, signal, "endpoint"), ""));
            boolean hasCredentials = !userInfo.isEmpty() && !userInfo.equals(":");
            String headersKey = keyInForce(config, signal, "headers");
            if (hasCredentials && !hasAuthorization(config.getMap(headersKey))) {
                String headers = config.getString(headersKey, "") + "," + authorizationHeader(userInfo);
                added.put("otel.exporter.otlp." + signal + ".headers", headers);
            }
        }
        return added;
    }

    private static boolean hasAuthorization(Map<String, String> headers) {
        return headers.keySet().stream().anyMatch("authorization"::equalsIgnoreCase);
    }

    /** Returns the header for basic authentication, in the format of {@code otel.exporter.otlp.headers}. */
    private static String authorizationHeader(String userInfo) {
        String userAndPassword = userInfo.contains(":") ? userInfo : userInfo + ":";
        byte[] credentials = SdkLog.decoded(keepingPlus(userAndPassword)).getBytes(UTF_8);
        return "authorization=Basic%20" + keepingPlus(Base64.getEncoder().encodeToString(credentials));
    }

    /**
     * Returns an endpoint's {@code user:password} as it is written, or an empty string. {@link java.net.URI} does not
     * find it if the password has an at sign, or the host an underscore.
     */
    private static String userInfo(String endpoint) {
        String authority = authority(endpoint);
        int hostSeparator = authority.lastIndexOf('@');
        return hostSeparator < 0 ? "" : authority.substring(0, hostSeparator);
    }

    /** Returns an endpoint's {@code user:password@host:port}, or an empty string if the endpoint has no scheme. */
    private static String authority(String endpoint) {
        int schemeEnd = endpoint.indexOf(SCHEME_SEPARATOR);
        if (schemeEnd < 0) {
            return "";
        }
        int start = schemeEnd + SCHEME_SEPARATOR.length();
        int end = start;
        while (end < endpoint.length() && AUTHORITY_TERMINATORS.indexOf(endpoint.charAt(end)) < 0) {
            end++;
        }
        return endpoint.substring(start, end);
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
