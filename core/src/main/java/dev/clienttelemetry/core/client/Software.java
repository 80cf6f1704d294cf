/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name and version of client software, as the client reports them. */
public record Software(String name, String version) {
    /** The name of the Java client.*/
    public static final String JAVA = "apache-kafka-java";
    /** The name of librdkafka without a binding. */
    public static final String LIBRDKAFKA = "librdkafka";

    private static final Pattern BINDING_VERSION = Pattern.compile("rdkafka-v?(\\d.*)");
    /** These bindings have the same version as their librdkafka. */
    private static final Set<String> BINDINGS = Set.of("confluent-kafka-go", "confluent-kafka-dotnet");

    /**
     * Returns the librdkafka that a binding wraps, or this object for any other software. A binding reports a version
     * such as {@code 2.14.0-rdkafka-2.14.1}.
     */
    public Software library() {
        Matcher binding = BINDING_VERSION.matcher(version);
        if (binding.find()) {
            return new Software(LIBRDKAFKA, binding.group(1));
        }
        return BINDINGS.contains(name) ? new Software(LIBRDKAFKA, version) : this;
    }
}
