/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * The paths that a provider may read. The setting has the syntax of Kafka's own file providers, but its paths are
 * resolved for each read, so they may be missing for a while, or be symbolic links that move.
 */
public final class AllowedPaths {
    public static final String CONFIG = "allowed.paths";
    /** No restriction. */
    public static final AllowedPaths ALL = new AllowedPaths(null);

    private final @Nullable List<Path> allowed;

    private AllowedPaths(@Nullable List<Path> allowed) {
        this.allowed = allowed;
    }

    /**
     * Parses the setting without accessing the file system.
     *
     * @param value comma-separated paths; null or empty allows every path
     * @throws ConfigException if a path is not absolute
     */
    public static AllowedPaths of(@Nullable String value) {
        if (value == null || value.isEmpty()) {
            return ALL;
        }
        List<Path> allowed = new ArrayList<>();
        for (String text : value.split(",")) {
            Path path = Path.of(text.strip()).normalize();
            if (!path.isAbsolute()) {
                throw new ConfigException(
                        "config.providers.<name>.param." + CONFIG, value, "Path " + path + " is not absolute");
            }
            allowed.add(path);
        }
        return new AllowedPaths(List.copyOf(allowed));
    }

    /**
     * Returns whether a path may be read, after resolving its symbolic links. If paths are restricted, a path that does
     * not exist is not allowed.
     */
    public boolean contain(Path path) {
        return allowed == null || allowed.stream().anyMatch(root -> isWithin(path, root));
    }

    private static boolean isWithin(Path path, Path root) {
        try {
            return path.toRealPath().startsWith(root.toRealPath());
        } catch (IOException e) {
            return false;
        }
    }
}
