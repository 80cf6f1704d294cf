/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * Parses the formats in which clients, brokers and backends write a client instance id: 22 characters of URL-safe
 * Base64 (Kafka), standard Base64 with or without padding (librdkafka), 32 hexadecimal digits (franz-go), and a UUID
 * with dashes.
 */
public final class InstanceIdText {
    /** The accepted forms, for error messages. */
    public static final String FORMS =
            "22 characters such as 6Vob0uS6RPqrN0FtDYlUiQ, standard Base64, 32 hexadecimal digits or a UUID"
                    + " with dashes";

    private static final int BYTES = 16;
    private static final int BASE64_LENGTH = 22;

    private InstanceIdText() {}

    /** Returns the id, or empty if the text has none of the forms. */
    public static Optional<Uuid> parse(String text) {
        try {
            if (text.matches("[0-9A-Fa-f]{32}")) {
                return Optional.of(id(HexFormat.of().parseHex(text)));
            }
            if (text.matches("[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}")) {
                UUID uuid = UUID.fromString(text);
                return Optional.of(new Uuid(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits()));
            }
            String base64 = text.replaceFirst("==$", "").replace('+', '-').replace('/', '_');
            byte[] bytes =
                    base64.length() == BASE64_LENGTH ? Base64.getUrlDecoder().decode(base64) : new byte[0];
            // Rejects a text whose last character has bits beyond the 16 bytes.
            return bytes.length == BYTES && id(bytes).toString().equals(base64)
                    ? Optional.of(id(bytes))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Uuid id(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Uuid(buffer.getLong(), buffer.getLong());
    }
}
