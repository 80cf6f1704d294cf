/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.product;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** Follows the hints that convert a private key with {@code openssl}. A test is skipped if that is not installed. */
public final class OpenSsl {
    private static final Pattern COMMAND = Pattern.compile("['`](openssl [^'`]+)['`]");

    private OpenSsl() {}

    /** Returns a copy of a PKCS#8 key in OpenSSL's traditional format, which Java cannot read. */
    public static Path traditional(Path key) throws IOException, InterruptedException {
        return convert("openssl pkey -traditional -in FILE -out NEW_FILE", key);
    }

    /** Runs the command that a hint quotes, and returns the new file. Only the file's owner may get to see the key. */
    public static Path follow(String hint, Path key) throws IOException, InterruptedException {
        Matcher command = COMMAND.matcher(hint);
        Assertions.assertTrue(command.find(), "no command in: " + hint);
        Path converted = convert(command.group(1), key);
        Assertions.assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(converted)));
        return converted;
    }

    private static Path convert(String command, Path key) throws IOException, InterruptedException {
        String name = key.getFileName().toString();
        ProcessBuilder builder = new ProcessBuilder(command.replace("NEW_FILE", "new-" + name)
                        .replace("FILE", name)
                        .split(" "))
                .directory(key.getParent().toFile())
                .redirectErrorStream(true);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return Assumptions.abort("needs openssl on the PATH");
        }
        process.getOutputStream().close();
        Assertions.assertEquals(
                "", new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8), command);
        Assertions.assertEquals(0, process.waitFor(), command);
        return key.resolveSibling("new-" + name);
    }
}
