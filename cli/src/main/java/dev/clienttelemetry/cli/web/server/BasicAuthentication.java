/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import dev.clienttelemetry.core.connection.ByteOrderMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the {@code Authorization} header (RFC 7617) against the users of a file. Immutable. */
final class BasicAuthentication {
    private static final String SCHEME = "Basic ";
    private static final Pattern HTPASSWD_HASH = Pattern.compile("[^:]+:(\\$(2[aby]|apr1|[156])\\$|\\{SHA}).*");

    private final List<byte[]> tokens = new ArrayList<>();

    /** Reads the file. Error messages never quote its content. */
    BasicAuthentication(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException("cannot read " + file);
        }
        List<String> lines = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(ByteOrderMark.strip(Files.readAllBytes(file))))
                .toString()
                .lines()
                .toList();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (!line.matches("[^:]+:.+") || HTPASSWD_HASH.matcher(line).matches()) {
                throw new IOException(
                        file + ", line " + (index + 1) + ": must be user:password, with the password in plain text");
            }
            tokens.add(Base64.getEncoder().encode(line.getBytes(StandardCharsets.UTF_8)));
        }
        if (tokens.isEmpty()) {
            throw new IOException(file + " has no user; add a line user:password");
        }
    }

    boolean accepts(@Nullable String header) {
        if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        byte[] presented = header.substring(SCHEME.length()).strip().getBytes(StandardCharsets.UTF_8);
        // The time of isEqual depends only on the length of its first argument.
        return tokens.stream().anyMatch(token -> MessageDigest.isEqual(presented, token));
    }
}
