/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the Kafka classes that class files refer to, including those that are named in a string for reflection. */
public final class KafkaReferences {
    private static final Pattern KAFKA_CLASS =
            Pattern.compile("(?:org[./]apache[./]kafka[./]|kafka/)(?:[a-z]\\w*[./])+[A-Z]\\w*");

    private KafkaReferences() {}

    /** Returns the sorted names of the referenced classes. A nested class is reported as its top-level class. */
    public static Set<String> in(List<URI> classFiles) throws IOException {
        Set<String> names = new TreeSet<>();
        for (URI classFile : classFiles) {
            try (InputStream in = classFile.toURL().openStream()) {
                String constants = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                KAFKA_CLASS
                        .matcher(constants)
                        .results()
                        .forEach(name -> names.add(name.group().replace('/', '.')));
            }
        }
        return names;
    }
}
