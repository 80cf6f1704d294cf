/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.topic;

/** Reports a record that is not in the topic's format. It has no stack trace and contains no text from the record. */
public final class MalformedRecordException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The parts of a record that can be malformed. */
    enum Part {
        /** The key is neither a client instance id nor a broker key. */
        KEY,
        /** A header is repeated or invalid, or there are too many. */
        HEADERS
    }

    MalformedRecordException(Part part) {
        super("Malformed record: " + part, null, false, false);
    }
}
