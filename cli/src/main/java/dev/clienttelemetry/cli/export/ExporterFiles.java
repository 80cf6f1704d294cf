/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import dev.clienttelemetry.cli.tls.PemFiles;
import dev.clienttelemetry.core.connection.FileContent;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the certificates and the key of an OTLP exporter, in the same way at the start and after a renewal. The SDK
 * accepts an empty file of certificates and the key of another certificate, and then fails every export.
 */
final class ExporterFiles {
    private final List<String> variables = new ArrayList<>();
    private final @Nullable Path trusted;
    private final @Nullable Path chain;
    private final @Nullable Path key;

    /** Finds the files of a signal such as {@code metrics}. */
    ExporterFiles(ConfigProperties config, String signal) {
        trusted = find(config, signal, "certificate");
        chain = find(config, signal, "client.certificate");
        key = find(config, signal, "client.key");
    }

    private @Nullable Path find(ConfigProperties config, String signal, String option) {
        String setting = OtelSettings.keyInForce(config, signal, option);
        String file = config.getString(setting, "");
        if (file.isEmpty()) {
            return null;
        }
        String variable = setting.toUpperCase(Locale.ROOT).replace('.', '_');
        variables.add(System.getProperty(setting, "").isBlank() ? variable : "-D" + setting);
        return Path.of(file);
    }

    List<Path> paths() {
        return Stream.of(trusted, chain, key).filter(Objects::nonNull).toList();
    }

    /** Reads the files, and throws a ConfigurationException that names their variables if one of them is invalid. */
    void checkAtStart() {
        try {
            check(FileContent::of);
        } catch (IOException e) {
            throw new ConfigurationException(
                    "check the certificate or key files in " + String.join(", ", variables) + ": " + e.getMessage());
        }
    }

    void check(Function<Path, FileContent> contents) throws IOException {
        if (trusted != null) {
            PemFiles.certificates(contents.apply(trusted));
        }
        if (chain != null && key != null) {
            new PemFiles(chain, key).load(contents);
        }
    }
}
