/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * The paths that a provider may read. Kafka's own file providers interpret {@code allowed.paths} in the same way, but
 * the class that they use for it is internal and missing in 3.7.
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
     * Reads the setting.
     *
     * @param value comma-separated paths; null or empty allows every path
     * @throws ConfigException if a path is not absolute or does not exist
     */
    public static AllowedPaths of(@Nullable String value) {
        if (value == null || value.isEmpty()) {
            return ALL;
        }
        List<Path> allowed = new ArrayList<>();
        for (String text : value.split(",")) {
            Path path = Path.of(text).normalize();
            if (!path.isAbsolute()) {
                throw invalid(value, "Path " + path + " is not absolute");
            }
            if (!Files.exists(path)) {
                throw invalid(value, "Path " + path + " does not exist");
            }
            try {
                allowed.add(path.toRealPath());
            } catch (IOException e) {
                throw invalid(value, "Path " + path + " cannot be resolved: " + e);
            }
        }
        return new AllowedPaths(List.copyOf(allowed));
    }

    private static ConfigException invalid(String value, String reason) {
        return new ConfigException("config.providers.<name>.param." + CONFIG, value, reason);
    }

    /**
     * Returns whether a path may be read, after resolving its symbolic links. If paths are restricted, a path that does
     * not exist is not allowed.
     */
    public boolean contain(Path path) {
        if (allowed == null) {
            return true;
        }
        try {
            Path real = path.toRealPath();
            return allowed.stream().anyMatch(real::startsWith);
        } catch (IOException e) {
            return false;
        }
    }
}
