/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.otlp.Label;
import java.util.Arrays;

/** The labels of a client, as the headers of a record have them. Immutable. */
public final class ClientLabels {
    /**
     * The longest label that is kept, in characters. A client chooses its client id, and ten thousand are remembered.
     */
    public static final int MAX_LENGTH = 256;

    private final String[] values;

    ClientLabels(String[] values) {
        this.values = values;
    }

    /** Cuts a text to the longest label. */
    public static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }

    /** Returns a label's value, empty if it is unknown. */
    public String get(Label label) {
        String value = values[label.ordinal()];
        return value == null ? "" : value;
    }

    /**
     * Returns the labels that define an application: the client id, the principal and the software with its version.
     */
    public Application application() {
        return new Application(
                get(Label.CLIENT_ID),
                get(Label.PRINCIPAL),
                get(Label.CLIENT_SOFTWARE_NAME),
                get(Label.CLIENT_SOFTWARE_VERSION));
    }

    /**
     * Client instances that run the same program.
     *
     * @param clientId the client id
     * @param principal the principal
     * @param softwareName the software's name
     * @param softwareVersion the software's version
     */
    public record Application(String clientId, String principal, String softwareName, String softwareVersion) {}

    @Override
    public boolean equals(Object other) {
        return other instanceof ClientLabels labels && Arrays.equals(labels.values, values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
