/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.Quoted;

/**
 * A problem that a valid set of subscriptions is likely to cause.
 *
 * @param subscription the subscription's name
 * @param kind the kind of problem
 * @param reason what is wrong
 * @param remedy what can be done
 */
public record SubscriptionWarning(String subscription, Kind kind, String reason, String remedy) {

    /** What a warning is about. */
    public enum Kind {
        /** librdkafka clients of some versions abort or lose their connection. */
        LIBRDKAFKA,
        /** librdkafka clients of some versions see only one of several prefixes. */
        SEVERAL_PREFIXES,
        /** Java clients of some versions fail if they cannot load zstd. */
        ZSTD,
        /** Java clients of some versions are harmed by any subscription. */
        JAVA_VERSION,
        /** Some clients treat {@code *} as a literal prefix and push nothing. */
        ALL_METRICS,
        /** Pushes of Kafka Streams may exceed {@code telemetry.max.bytes}. */
        BROAD,
        /** Too many pushes. */
        LOAD,
        /** No known client has such a metric. */
        UNKNOWN_METRIC,
        /** The requested metrics are dropped, because they are not included. */
        NOT_INCLUDED,
        /** The interval never takes effect. */
        LONG_INTERVAL,
        /** No metrics are requested. */
        NO_METRICS,
        /** A client can make the broker's match of a pattern very slow. */
        OPEN_PATTERN,
        /** A selector is written as a glob, but is matched as a regular expression. */
        GLOB,
        /** A client instance id is written in hexadecimal, so it never matches. */
        HEXADECIMAL_ID,
        /** The name or a value is too long to be stored in a cluster. The gateway has no such limit. */
        TOO_LONG
    }

    /**
     * Returns whether another warning is about the same problem. Load warnings are compared without their text, because
     * the numbers in it vary.
     */
    public boolean isSameProblem(SubscriptionWarning other) {
        return subscription.equals(other.subscription)
                && kind == other.kind
                && (kind == Kind.LOAD || reason.equals(other.reason));
    }

    @Override
    public String toString() {
        return "Subscription " + Quoted.text(subscription) + ": " + reason + ". " + remedy;
    }
}
