/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import dev.clienttelemetry.core.connection.ByteOrderMark;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads the file of {@code --command-config}: a properties file, or a pipe such as a shell's {@code <(...)}, which
 * keeps secrets off the disk.
 */
final class CommandConfig {
    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private final Duration timeout;
    private final String name;

    /** The settings, which contain secrets, and whether the file means the same in every encoding. */
    record Content(Map<String, String> settings, boolean isAscii) {}

    /**
     * Creates an instance without opening the file.
     *
     * @param file the file
     * @param timeout how long to wait for the writer to close a pipe
     */
    CommandConfig(Path file, Duration timeout) {
        this.file = file;
        this.timeout = timeout;
        this.name = "--command-config " + Quoted.text(file.toString());
    }

    /**
     * Reads the settings as UTF-8, or like Kafka's own tools as ISO-8859-1 if they are not valid UTF-8. A pipe can be read only once.
     *
     * @throws SettingsException if the file cannot be read; the message says why
     */
    Content read() {
        if (!Files.exists(file)) {
            throw new SettingsException(name + " does not exist");
        }
        if (Files.isDirectory(file)) {
            throw new SettingsException(
                    name + " is a directory, but must be a properties file with the Admin client's settings");
        }
        Properties properties = new Properties();
        try {
            byte[] bytes = Files.isRegularFile(file) ? bytes() : bytesOfPipe();
            if (bytes.length > MAX_BYTES) {
                throw new SettingsException(name + " has more than " + MAX_BYTES + " bytes");
            }
            String text = decoded(ByteOrderMark.strip(bytes));
            properties.load(new StringReader(text));
            Map<String, String> settings = new HashMap<>();
            properties.stringPropertyNames().forEach(key -> settings.put(key, properties.getProperty(key)));
            return new Content(settings, StandardCharsets.US_ASCII.newEncoder().canEncode(text));
        } catch (AccessDeniedException e) {
            throw new SettingsException(name + " cannot be read: permission denied");
        } catch (IOException | IllegalArgumentException e) {
            throw new SettingsException(name + " cannot be read: " + ExceptionText.text(e));
        }
    }

    private static String decoded(byte[] bytes) {
        String utf8 = new String(bytes, StandardCharsets.UTF_8);
        boolean valid = Arrays.equals(bytes, utf8.getBytes(StandardCharsets.UTF_8));
        return valid ? utf8 : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private byte[] bytes() throws IOException {
        try (InputStream in = FileOrPipe.open(file)) {
            return in.readNBytes(MAX_BYTES + 1);
        }
    }

    /** Reads on another thread, because opening a pipe without a writer blocks forever and cannot be interrupted. */
    private byte[] bytesOfPipe() throws IOException {
        FutureTask<byte[]> reading = new FutureTask<>(this::bytes);
        Thread thread = new Thread(reading, "command-config");
        thread.setDaemon(true);
        thread.start();
        try {
            return reading.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SettingsException(name + " is not a regular file, and did not end within " + timeout.toMillis()
                    + " ms; the process that writes to it must close it");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(e.getCause());
        }
    }
}
