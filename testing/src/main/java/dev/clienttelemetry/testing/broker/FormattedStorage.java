/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Caches the output of Kafka's storage tool for the next node with the same version and roles, because each run of the
 * tool starts a JVM. Only {@code meta.properties} is specific to the node.
 */
final class FormattedStorage {
    private static final String META = "meta.properties";

    private FormattedStorage() {}

    /** Keeps a copy of a directory that the tool has just formatted. */
    static void keep(Path kept, Path data) throws IOException {
        Path partial = Files.createTempDirectory(kept.getParent(), "partial");
        copy(data, partial);
        try {
            Files.move(partial, kept, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException anotherNodeWasFirst) {
            Directories.delete(partial);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> walked = Files.walk(from)) {
            for (Path file : walked.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Writes a node's directory as the tool would have, and returns whether that was possible. */
    static boolean write(Path kept, Path data, int nodeId, String clusterId) throws IOException {
        if (!Files.exists(kept)) {
            return false;
        }
        copy(kept, data);
        Properties meta = new Properties();
        try (InputStream in = Files.newInputStream(data.resolve(META))) {
            meta.load(in);
        }
        meta.setProperty("node.id", Integer.toString(nodeId));
        meta.setProperty("cluster.id", clusterId);
        // Kafka 3.6 does not have this property.
        meta.computeIfPresent("directory.id", (key, other) -> Uuid.randomUuid().toString());
        try (OutputStream out = Files.newOutputStream(data.resolve(META))) {
            meta.store(out, null);
        }
        return true;
    }
}
