/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a value up to date with the files that it is made from, such as a token or a certificate and its key. Each call
 * reads the files and compares their content, because a new secret can have the size and modification time of the old
 * one. While the files are invalid, the last valid value stays in use. Thread-safe.
 *
 * @param <T> the type of the value
 */
public final class ReloadedFiles<T> {
    private final List<Path> paths;
    private final Loader<T> loader;
    private final Consumer<Exception> onFailure;

    @GuardedBy("this")
    private Map<Path, FileContent> lastRead = Map.of();

    @GuardedBy("this")
    private @Nullable Map<Path, FileContent> lastLoaded;

    @GuardedBy("this")
    private boolean invalid;

    @GuardedBy("this")
    private @Nullable T value;

    /** Makes a value from the content of the files. */
    @FunctionalInterface
    public interface Loader<T> {
        /**
         * Returns the value, or throws any exception if the files are invalid. The exception is logged, so it must not
         * quote a file that can contain a secret.
         */
        T load(Function<Path, FileContent> files) throws IOException;
    }

    /**
     * Creates an instance without reading the files.
     *
     * @param onFailure called once for each invalid content that would have replaced a valid value
     */
    public ReloadedFiles(List<Path> paths, Loader<T> loader, Consumer<Exception> onFailure) {
        this.paths = List.copyOf(paths);
        this.loader = loader;
        this.onFailure = onFailure;
    }

    /**
     * Returns the latest valid value.
     *
     * @throws IOException the loader's exception, if the files have never been valid
     */
    public T current() throws IOException {
        return reload(false);
    }

    /**
     * Works like {@link #current}, but loads a change only when two consecutive calls have read the same content. Use
     * it if a partly written file can be valid.
     */
    public T settled() throws IOException {
        return reload(true);
    }

    /** Makes the next call create a new value even if the files have not changed, unless they are known to be invalid. */
    public synchronized void expire() {
        if (!invalid) {
            lastLoaded = null;
        }
    }

    private synchronized T reload(boolean onlyIfSettled) throws IOException {
        Map<Path, FileContent> read = new HashMap<>();
        paths.forEach(path -> read.put(path, FileContent.of(path)));
        boolean unsettled = onlyIfSettled && !read.equals(lastRead);
        lastRead = read;
        T latest = value;
        if (latest != null && (unsettled || read.equals(lastLoaded))) {
            return latest;
        }
        lastLoaded = read;
        try {
            latest = loader.load(path -> Objects.requireNonNull(read.get(path)));
            value = latest;
            invalid = false;
        } catch (IOException | RuntimeException e) {
            invalid = true;
            if (latest == null) {
                throw e;
            }
            onFailure.accept(e);
        }
        return latest;
    }
}
