/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * Implements tiered storage in a local directory, and runs inside a broker. While the file {@link #GATE} exists, reads
 * of segments do not return. Each such read appends the number of reads in progress to the file {@link #READS}.
 */
public final class GatedStorage implements RemoteStorageManager {
    static final String GATE = "gate";
    static final String READS = "reads";

    private final AtomicInteger reading = new AtomicInteger();
    private Path directory;

    /** Writes a jar with this class, for the broker's {@code libs}. */
    static Path jar(Path file) throws IOException {
        String name = GatedStorage.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file));
                InputStream in = GatedStorage.class.getResourceAsStream("/" + name)) {
            out.putNextEntry(new JarEntry(name));
            in.transferTo(out);
        }
        return file;
    }

    @Override
    public void configure(Map<String, ?> configs) {
        directory = Path.of((String) configs.get("directory"));
    }

    @Override
    public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
            RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
        try {
            Files.copy(data.logSegment(), file(segment, "LOG"));
            Files.copy(data.offsetIndex(), file(segment, IndexType.OFFSET));
            Files.copy(data.timeIndex(), file(segment, IndexType.TIMESTAMP));
            return Optional.empty();
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        try {
            Files.writeString(
                    directory.resolve(READS),
                    reading.incrementAndGet() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            while (Files.exists(directory.resolve(GATE))) {
                LockSupport.parkNanos(10_000_000);
                if (Thread.interrupted()) {
                    throw new RemoteStorageException("The broker has cancelled the read.");
                }
            }
            InputStream in = Files.newInputStream(file(segment, "LOG"));
            in.skipNBytes(start);
            return in;
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        } finally {
            reading.decrementAndGet();
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end)
            throws RemoteStorageException {
        return fetchLogSegment(segment, start);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        try {
            return Files.newInputStream(file(segment, type));
        } catch (IOException e) {
            throw new RemoteResourceNotFoundException(e);
        }
    }

    private Path file(RemoteLogSegmentMetadata segment, Object type) {
        return directory.resolve(segment.remoteLogSegmentId().id() + "." + type);
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {}

    @Override
    public void close() {}
}
