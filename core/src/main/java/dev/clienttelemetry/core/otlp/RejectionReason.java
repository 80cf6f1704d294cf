/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/**
 * The ways in which a push can be malformed OTLP, for which it is rejected with INVALID_RECORD. That error makes the
 * client stop pushing permanently, so it must only ever be caused by the payload itself.
 */
public enum RejectionReason {
    /** A length or a field runs past the end of its message. */
    TRUNCATED,
    /** A tag with field number 0, a field number above 536870911, or a reserved wire type. */
    INVALID_TAG,
    /** A varint of more than 64 bits. */
    INVALID_VARINT,
    /** A known field whose wire type does not match the schema. */
    WRONG_WIRE_TYPE,
    /** A string that is not UTF-8. */
    INVALID_UTF8,
    /** A singular field twice in one message. */
    REPEATED_SINGULAR,
    /** Two members of a oneof in one message. */
    ONEOF_CONFLICT,
    /** A group, which no OTLP message has. */
    GROUP,
    /** More than 32 levels of nested messages. */
    TOO_DEEP,
    /** A compressed payload, as Kafka 3.7 passes it to the plugin, that cannot be decompressed. */
    UNDECOMPRESSABLE
}
