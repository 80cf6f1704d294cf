/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.Quoted;
import java.util.List;

/** Thrown for a subscription that Apache Kafka would reject. */
public final class InvalidSubscriptionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param subscription the subscription's name
     * @param problems everything that is wrong with it
     */
    InvalidSubscriptionException(String subscription, List<String> problems) {
        super("Subscription '" + Quoted.text(subscription) + "': " + String.join("; ", problems));
    }
}
