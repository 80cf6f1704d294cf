/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SubscriptionFiles;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Polls the files that {@link ClientMetricsConfigProvider} reads.
 *
 * <p>While a file is being rewritten in place, its partial content is often valid YAML with a different meaning.
 * {@link #read} therefore uses changed files only after two consecutive polls have returned the same content, or four
 * if a file does not end with a newline.
 */
final class FileSource implements SubscriptionSource {
    private static final int UNCHANGED_POLLS = 1;
    private static final int UNCHANGED_POLLS_WITHOUT_NEWLINE = 3;

    private final ClientMetricsConfigProvider provider;
    private final String path;

    private @Nullable Map<Path, ByteBuffer> latestFiles;
    private int unchangedPolls;
    private @Nullable Map<Path, ByteBuffer> completeFiles;

    FileSource(ClientMetricsConfigProvider provider, String path) {
        this.provider = provider;
        this.path = path;
    }

    @Override
    public Optional<SubscriptionSet> read() throws InvalidSourceException {
        Map<Path, ByteBuffer> files = provider.files(path);
        unchangedPolls = files.equals(latestFiles) ? unchangedPolls + 1 : 0;
        latestFiles = files;
        boolean terminated = SubscriptionFiles.unterminated(files).isEmpty();
        if (!files.equals(completeFiles)
                && unchangedPolls >= (terminated ? UNCHANGED_POLLS : UNCHANGED_POLLS_WITHOUT_NEWLINE)) {
            completeFiles = files;
            warnIfIncomplete(files);
        }
        return completeFiles == null ? Optional.empty() : Optional.of(SubscriptionFiles.parse(completeFiles));
    }

    @Override
    public SubscriptionSet readNow() throws InvalidSourceException {
        Map<Path, ByteBuffer> files = provider.files(path);
        warnIfIncomplete(files);
        return SubscriptionFiles.parse(files);
    }

    private static void warnIfIncomplete(Map<Path, ByteBuffer> files) {
        SubscriptionFiles.unterminated(files)
                .ifPresent(file -> ClientMetricsConfigProvider.warnIncomplete(file.toString()));
    }

    @Override
    public long nextReadMs() {
        return provider.pollMs();
    }

    @Override
    public void close() {
        provider.close();
    }
}
