/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A subscription's name or value that does not fit into a string of Kafka's protocol. It must never reach an Admin client,
 * whose thread would die without completing the request.
 *
 * @param reason which text is too long, with its length and the limit
 * @param remedy what can be done, as a sentence
 */
record OverlongText(String reason, String remedy) {
    private static final int MAX_BYTES = Short.MAX_VALUE;

    /** Returns the first text that is too long among those that a change would send. */
    static Optional<OverlongText> in(SubscriptionChange change) {
        return inName(change.name()).or(() -> change.fields().stream()
                .flatMap(field -> inValue(field.key(), field.to()).stream())
                .findFirst());
    }

    /** Returns the first text of a subscription that is too long. */
    static Optional<OverlongText> in(Subscription subscription) {
        return inName(subscription.name()).or(() -> subscription.toConfig().entrySet().stream()
                .flatMap(entry -> inValue(entry.getKey(), entry.getValue()).stream())
                .findFirst());
    }

    private static Optional<OverlongText> inName(String name) {
        return check("its name", name, "Use a shorter name.");
    }

    private static Optional<OverlongText> inValue(String key, @Nullable String value) {
        return check(
                "the value of '" + key + "'", value, "Shorten the value, or divide it among several subscriptions.");
    }

    private static Optional<OverlongText> check(String description, @Nullable String text, String remedy) {
        int bytes = text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes <= MAX_BYTES) {
            return Optional.empty();
        }
        String reason = description + " has " + bytes + " bytes, but Kafka accepts at most " + MAX_BYTES;
        return Optional.of(new OverlongText(reason, remedy));
    }
}
