/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints the warnings about the user's OTLP endpoint, because the logs that contain them are removed when the run ends. */
final class EndpointWarnings {
    /** Captures the message, without the time and the logger that a broker or the proxy adds. */
    private static final Pattern WARNING =
            Pattern.compile("(?m) WARN .*?(OTLP endpoint .*?)(?: \\(dev\\.clienttelemetry\\.\\S+\\))?$");

    private final Screen screen;
    private final Set<String> printed = new HashSet<>();

    EndpointWarnings(Screen screen) {
        this.screen = screen;
    }

    void printNew(String log) {
        Matcher warning = WARNING.matcher(log);
        while (warning.find()) {
            if (printed.add(warning.group(1))) {
                screen.say("Warning: " + warning.group(1));
            }
        }
    }

    /** Returns whether all clients have pushed, the endpoint has accepted nothing, and a warning has said why. */
    boolean endpointHasFailed(Delivery delivery) {
        return delivery.instances() >= Shop.INSTANCES && delivery.points() == 0 && !printed.isEmpty();
    }
}
