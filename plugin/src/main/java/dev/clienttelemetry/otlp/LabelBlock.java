/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.otlp;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes, once for each client, the attributes that the plugin adds to each resource of the client's pushes: {@code
 * Resource.attributes} fields (1), one for each label, and the two attributes that identify the client in Prometheus.
 */
final class LabelBlock {
    /** The longest label value in bytes, for values of clients and of the configuration. */
    static final int MAX_VALUE_BYTES = 1024;

    private static final long HASH_DOMAIN = 1;

    private final Client client;
    private final byte[] bytes;
    private final long hashHigh;
    private final long hashLow;

    LabelBlock(ConversionSettings settings, ClientInstance instance, Client client, KeyedHash hash) {
        this.client = client;
        ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        for (Label label : Label.values()) {
            String value = label.value(settings.brokerId(), settings.clusterId(), instance, client);
            if (value != null && !value.isEmpty() && settings.labels().contains(label)) {
                attribute(out, label.key(), value);
            }
        }
        attribute(out, "service.name", serviceName(settings, instance, client));
        attribute(out, "service.instance.id", instance.idText());
        this.bytes = out.toByteArray();
        hash.hash(HASH_DOMAIN, bytes, 0, bytes.length);
        this.hashHigh = hash.high;
        this.hashLow = hash.low;
    }

    /** Returns whether the block is encoded from the same client. */
    boolean isOf(Client now) {
        return client == now || client.equals(now);
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the first half of the labels' hash, which is part of the identity of each resource. */
    long hashHigh() {
        return hashHigh;
    }

    long hashLow() {
        return hashLow;
    }

    private static String serviceName(ConversionSettings settings, ClientInstance instance, Client client) {
        String rule = settings.serviceName();
        String name = null;
        if (rule.startsWith("=")) {
            name = rule.substring(1);
        } else {
            for (Label label : Label.values()) {
                if (label.key().equals(rule)) {
                    name = label.value(settings.brokerId(), settings.clusterId(), instance, client);
                }
            }
        }
        return name == null || name.isEmpty() ? ConversionSettings.UNKNOWN_SERVICE : name;
    }

    private static void attribute(ByteArrayOutputStream out, String key, String value) {
        ByteArrayOutputStream any = new ByteArrayOutputStream();
        FieldWriter.bytes(any, Tag.STRING_VALUE, utf8(value));
        ByteArrayOutputStream keyValue = new ByteArrayOutputStream();
        FieldWriter.bytes(keyValue, Tag.KEY, key.getBytes(StandardCharsets.UTF_8));
        FieldWriter.bytes(keyValue, Tag.VALUE, any.toByteArray());
        FieldWriter.bytes(out, Tag.RESOURCE_ATTRIBUTES, keyValue.toByteArray());
    }

    /**
     * Encodes a value and cuts it at the end of a character. A lone surrogate, which UTF-8 cannot encode, becomes
     * {@code ?}.
     */
    private static byte[] utf8(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        if (encoded.length <= MAX_VALUE_BYTES) {
            return encoded;
        }
        int end = MAX_VALUE_BYTES;
        while ((encoded[end] & 0xc0) == 0x80) {
            end--;
        }
        return Arrays.copyOf(encoded, end);
    }
}
