/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Identifies a page and its parameters. Paths are relative and have one segment, so that links work under any prefix.
 * Names are passed as query parameters, because proxies and browsers rewrite paths that contain a slash or dots.
 *
 * @param path the path after the prefix, without a leading slash
 */
public record Location(String path, Map<String, String> parameters) {
    public static Location of(String path) {
        return new Location(path, Map.of());
    }

    public static Location named(String path, String name) {
        return of(path).with("name", name);
    }

    /** Returns a parameter, or the empty string if it is missing. */
    public String get(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** Returns a copy with a parameter set; an empty value removes it. */
    public Location with(String name, String value) {
        Map<String, String> copy = new LinkedHashMap<>(parameters);
        if (value.isEmpty()) {
            copy.remove(name);
        } else {
            copy.put(name, value);
        }
        return new Location(path, copy);
    }

    public String href() {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((name, value) -> query.add(encode(name) + "=" + encode(value)));
        return "./" + path + query;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
