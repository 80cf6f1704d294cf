/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.SubscriptionReview;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import dev.clienttelemetry.core.subscription.SubscriptionWarning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for the review of subscriptions. */
final class ReviewOptions {
    // These options are fields, because the help lists fields in source order but methods in an order that depends on
    // the JVM.
    @Option(names = "--strict", description = "Treat warnings as errors.")
    private boolean strict;

    @Option(
            names = "--clients",
            paramLabel = "N",
            converter = NumberOfClients.class,
            description = "How many clients the cluster has, for the warnings about short intervals; 1000 by default.")
    private long clients;

    /** Reads a number of clients. */
    static final class NumberOfClients implements ITypeConverter<Long> {
        @Override
        public Long convert(String value) {
            try {
                long number = Long.parseLong(value);
                if (number >= 1) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // Reported below as an invalid number.
            }
            throw new TypeConversionException("'" + Quoted.text(value) + "' must be a whole number of at least 1");
        }
    }

    boolean strict() {
        return strict;
    }

    List<SubscriptionWarning> review(SubscriptionSet active) {
        return SubscriptionReview.of(active, clients);
    }

    static Map<String, Object> json(SubscriptionWarning warning) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subscription", warning.subscription());
        json.put("kind", warning.kind().name().toLowerCase(Locale.ROOT));
        json.put("reason", warning.reason());
        json.put("remedy", warning.remedy());
        return json;
    }
}
