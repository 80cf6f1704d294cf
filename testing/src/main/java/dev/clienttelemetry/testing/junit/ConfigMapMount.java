/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** A directory that is laid out and updated in the same way as the kubelet mounts a ConfigMap or Secret. */
public final class ConfigMapMount {
    private final Path directory;
    private int versions;

    public ConfigMapMount(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    /**
     * Replaces the files. It writes a new directory, switches the link {@code ..data} atomically, and then updates the
     * links to the files.
     */
    public void publish(Map<String, String> files) throws IOException {
        Path data = directory.resolve("..data");
        Path before = Files.isSymbolicLink(data) ? directory.resolve(Files.readSymbolicLink(data)) : null;
        Path version = Files.createDirectory(directory.resolve("..2026_01_01_00_00_00." + ++versions));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(version.resolve(file.getKey()), file.getValue());
        }
        Path next = Files.createSymbolicLink(directory.resolve("..data_tmp"), version.getFileName());
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);
        for (String name : files.keySet()) {
            Path link = directory.resolve(name);
            if (!Files.isSymbolicLink(link)) {
                Files.createSymbolicLink(link, Path.of("..data", name));
            }
        }
        try (DirectoryStream<Path> links = Files.newDirectoryStream(
                directory, path -> !path.getFileName().toString().startsWith(".."))) {
            for (Path link : links) {
                if (!files.containsKey(link.getFileName().toString())) {
                    Files.delete(link);
                }
            }
        }
        if (before != null) {
            delete(before);
        }
    }

    private static void delete(Path version) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(version)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(version);
    }
}
