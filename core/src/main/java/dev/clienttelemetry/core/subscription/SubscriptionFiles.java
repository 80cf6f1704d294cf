/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads subscriptions from a YAML file or a directory of YAML files. A directory's files are those that end in
 * {@code .yaml} or {@code .yml} and do not start with a dot, and together they form one set.
 *
 * <p>A properties file is reported as an error, because ignoring it could delete its subscriptions from the cluster.
 */
public final class SubscriptionFiles {
    /** The maximum size of a file in bytes. */
    static final int MAX_FILE_BYTES = 1 << 20;

    private static final String PROPERTIES = ".properties";

    private SubscriptionFiles() {}

    /**
     * Reads a file or a directory.
     *
     * @param path the file or directory
     * @param unterminated receives a file that does not end with a newline, which may be incomplete
     * @return the subscriptions of all files together
     * @throws InvalidSourceException with all errors of all files
     */
    public static SubscriptionSet read(Path path, Consumer<Path> unterminated) throws InvalidSourceException {
        Map<Path, ByteBuffer> files = bytes(path, AllowedPaths.ALL);
        unterminated(files).ifPresent(unterminated);
        return parse(files);
    }

    /**
     * Writes a set as YAML that {@link #read} parses back into the same set.
     *
     * @param set the subscriptions; each has metrics, an interval or selectors
     */
    public static String toYaml(SubscriptionSet set) {
        return SubscriptionYaml.write(set);
    }

    /**
     * Returns why a subscription that Kafka accepts cannot be written to a file, or null if it can.
     *
     * @param subscription the subscription
     */
    public static @Nullable String problemOfFile(Subscription subscription) {
        String problem = SubscriptionData.problemOfName(subscription.name());
        if (problem != null) {
            return "a file needs " + problem;
        }
        return subscription.toConfig().isEmpty() ? "it has only empty values" : null;
    }

    public static SubscriptionSet parse(Map<Path, ByteBuffer> files) throws InvalidSourceException {
        SubscriptionYaml yaml = new SubscriptionYaml();
        files.forEach((file, content) -> {
            byte[] bytes = new byte[content.limit()];
            content.get(0, bytes);
            yaml.read(file.toString(), bytes);
        });
        return yaml.subscriptions();
    }

    /** Returns a file that does not end with a newline, and may therefore be incomplete. */
    public static Optional<Path> unterminated(Map<Path, ByteBuffer> files) {
        return files.entrySet().stream()
                .filter(file -> {
                    ByteBuffer bytes = file.getValue();
                    return bytes.limit() == 0 || bytes.get(bytes.limit() - 1) != '\n';
                })
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Reads the bytes of a file, or of the files of a directory, by path.
     *
     * @param path the file or directory
     * @param allowed the paths that may be read; a symbolic link that points outside them is an error
     */
    public static Map<Path, ByteBuffer> bytes(Path path, AllowedPaths allowed) throws InvalidSourceException {
        List<SourceError> errors = new ArrayList<>();
        Map<Path, ByteBuffer> files = new TreeMap<>();
        try {
            for (Path file : Files.isDirectory(path) ? filesOf(path) : List.of(path)) {
                SourceError error = error(file, allowed);
                if (error != null) {
                    errors.add(error);
                    continue;
                }
                byte[] content = readBounded(file);
                if (content.length <= MAX_FILE_BYTES) {
                    files.put(file, ByteBuffer.wrap(content));
                } else {
                    errors.add(new SourceError(
                            file, "more than " + MAX_FILE_BYTES + " bytes", "a smaller file, or several"));
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            errors.add(new SourceError(path, "an unreadable file (" + e + ")", "a readable YAML file"));
        }
        if (files.isEmpty() && errors.isEmpty()) {
            // This is usually a wrong mount. Treating it as "no subscriptions" would delete them from the cluster.
            errors.add(new SourceError(
                    path,
                    "no .yaml or .yml file in the directory",
                    "at least one; for no subscriptions, write 'subscriptions: []'"));
        }
        InvalidSourceException.throwIfAny(errors);
        return files;
    }

    /** Reads at most one byte more than a file may have. Some files in /proc report a size of 0 and have gigabytes. */
    private static byte[] readBounded(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_FILE_BYTES + 1);
        }
    }

    private static Set<Path> filesOf(Path directory) throws IOException {
        Set<Path> files = new TreeSet<>();
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(directory, SubscriptionFiles::isSubscriptionFile)) {
            entries.forEach(files::add);
        }
        return files;
    }

    private static boolean isSubscriptionFile(Path file) {
        String name = file.getFileName().toString();
        return !name.startsWith(".") && (name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(PROPERTIES));
    }

    /**
     * Returns why a file cannot be read, or null if it can. A bad entry in a directory is never skipped, because its
     * subscriptions would then be deleted.
     */
    private static @Nullable SourceError error(Path file, AllowedPaths allowed) {
        if (file.toString().endsWith(PROPERTIES)) {
            return new SourceError(
                    file,
                    "a properties file",
                    "YAML; org.apache.kafka.common.config.provider.FileConfigProvider reads properties files");
        }
        if (!Files.exists(file)) {
            return new SourceError(file, "no file or directory", "a readable YAML file, or a directory of them");
        }
        if (!allowed.contain(file)) {
            return new SourceError(file, "a link that leads out of allowed.paths", "a file within the allowed paths");
        }
        if (!Files.isRegularFile(file)) {
            // Reading a pipe without a writer would block forever.
            return new SourceError(file, "something other than a regular file", "a file");
        }
        return null;
    }
}
