/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;

/** Finds the plugin's jars on the class path. There are several if an older one was not deleted. */
final class PluginJars {
    private static final String A_CLASS_OF_OURS = BrokerReporter.class.getName().replace('.', '/') + ".class";

    private PluginJars() {}

    /**
     * Returns the locations of the plugin's classes, in the order of the class path.
     *
     * @param loader the class loader of the plugin
     */
    static List<String> of(ClassLoader loader) {
        try {
            return Collections.list(loader.getResources(A_CLASS_OF_OURS)).stream()
                    .map(PluginJars::place)
                    .distinct()
                    .toList();
        } catch (IOException unreadable) {
            // The result is only used for a warning.
            return List.of();
        }
    }

    private static String place(URL url) {
        String text = url.toString();
        String jar = text.startsWith("jar:") ? text.substring("jar:".length()) : text;
        int inside = jar.indexOf("!/");
        return inside >= 0 ? jar.substring(0, inside) : jar.substring(0, jar.length() - A_CLASS_OF_OURS.length());
    }
}
