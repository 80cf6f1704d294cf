/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Holds the content of a file of settings or credentials, or the reason why it could not be read. Immutable.
 *
 * @param path the file
 * @param content the bytes without a byte order mark; empty if there is a problem
 * @param problem a verb phrase such as "does not exist"; empty if the file was read
 */
public record FileContent(Path path, ByteBuffer content, String problem) {
    private static final int MAX_BYTES = 4 << 20;

    /** Reads a regular file of at most 4 MiB. Never throws, and never opens a named pipe, which would block. */
    public static FileContent of(Path path) {
        String problem;
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            if (file.isRegularFile() && file.size() <= MAX_BYTES) {
                return new FileContent(path, ByteBuffer.wrap(ByteOrderMark.strip(Files.readAllBytes(path))), "");
            }
            problem = "is not a regular file of at most 4 MiB";
        } catch (NoSuchFileException e) {
            problem = "does not exist";
        } catch (IOException e) {
            problem = "is not readable (" + e.getClass().getSimpleName() + ")";
        }
        return new FileContent(path, ByteBuffer.allocate(0), problem);
    }

    /**
     * Returns a copy of the bytes.
     *
     * @throws IOException if the file could not be read
     */
    public byte[] bytes() throws IOException {
        if (!problem.isEmpty()) {
            throw new IOException("cannot read " + path + ", which " + problem);
        }
        byte[] bytes = new byte[content.limit()];
        content.get(0, bytes);
        return bytes;
    }
}
