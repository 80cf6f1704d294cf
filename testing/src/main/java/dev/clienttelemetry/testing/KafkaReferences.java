/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.annotation.InterfaceAudience;

/** Finds the Kafka classes that class files refer to, including those that are named in a string for reflection. */
public final class KafkaReferences {
    private static final Pattern KAFKA_CLASS =
            Pattern.compile("(?:org[./]apache[./]kafka[./]|kafka/)(?:[a-z]\\w*[./])+[A-Z]\\w*");

    private KafkaReferences() {}

    /**
     * Returns the sorted names of the referenced classes. A nested class is reported as its top-level class.
     *
     * @param module a class of the directory or jar to search
     */
    public static Set<String> inModuleOf(Class<?> module) throws IOException, URISyntaxException {
        Path source = Path.of(
                module.getProtectionDomain().getCodeSource().getLocation().toURI());
        Set<String> names = new TreeSet<>();
        try (FileSystem jar = Files.isDirectory(source) ? null : FileSystems.newFileSystem(source);
                Stream<Path> files = Files.walk(jar == null ? source : jar.getPath("/"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                KAFKA_CLASS
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(name -> names.add(name.group().replace('/', '.')));
            }
        }
        return names;
    }

    /** Returns whether a class is missing, or not annotated as public API. The gateway's Kafka version lacks that annotation. */
    public static boolean isInternal(String name) {
        try {
            return !Class.forName(name, false, KafkaReferences.class.getClassLoader())
                    .isAnnotationPresent(InterfaceAudience.Public.class);
        } catch (ClassNotFoundException e) {
            return true;
        }
    }
}
