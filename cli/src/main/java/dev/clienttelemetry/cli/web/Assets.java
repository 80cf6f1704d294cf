/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.web.server.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/** Holds the scripts, styles and icon of the pages, so that they need no other server. */
final class Assets {
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    private Assets() {}

    /** Returns the replies by path. */
    static Map<String, Reply> load() throws IOException {
        return Map.of(
                "console.css", read("console.css", "text/css"),
                "console.js", read("console.js", "text/javascript"),
                "charts.js", read("charts.js", "text/javascript"),
                "icon.svg", read("icon.svg", "image/svg+xml"),
                "uPlot.css", read(UPLOT + "uPlot.min.css", "text/css"),
                "uPlot.js", read(UPLOT + "uPlot.iife.min.js", "text/javascript"));
    }

    private static Reply read(String resource, String mediaType) throws IOException {
        try (InputStream in = Objects.requireNonNull(Assets.class.getResourceAsStream(resource), resource)) {
            return Reply.of(200, mediaType, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
