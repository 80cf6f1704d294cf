/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import dev.clienttelemetry.core.message.Quoted;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Rejects a client key in a format that the SDK cannot read, because the SDK's own error message wrongly points to the
 * certificates.
 */
final class ClientKeyFormat {
    /** Only unencrypted PKCS#8 has no word before PRIVATE. Others have RSA (PKCS#1), EC or ENCRYPTED there. */
    private static final Pattern OTHER_FORMAT = Pattern.compile("-----BEGIN \\w+ PRIVATE KEY-----");

    private ClientKeyFormat() {}

    /** Checks the key of a signal such as {@code metrics}, and throws a ConfigurationException with the remedy. */
    static void check(ConfigProperties config, String signal) {
        String specific = "otel.exporter.otlp." + signal + ".client.key";
        String setting = config.getString(specific) != null ? specific : "otel.exporter.otlp.client.key";
        String file = config.getString(setting);
        if (file != null && hasOtherFormat(file)) {
            throw new ConfigurationException("the file in "
                    + setting.toUpperCase(Locale.ROOT).replace('.', '_')
                    + " is not an unencrypted PKCS#8 key. Convert it with: openssl pkcs8 -topk8 -nocrypt -in "
                    + Quoted.text(file));
        }
    }

    private static boolean hasOtherFormat(String file) {
        try {
            return OTHER_FORMAT
                    .matcher(Files.readString(Path.of(file), StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException | InvalidPathException e) {
            // The SDK reports a file that cannot be read.
            return false;
        }
    }
}
