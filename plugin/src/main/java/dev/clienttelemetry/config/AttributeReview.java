/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.otlp.ReservedKeys;
import java.util.Optional;

/**
 * Finds mistakes in the lists of attributes. Each method returns the text of a warning that follows the entry. An
 * unknown name is not a mistake, because applications have their own attributes.
 */
final class AttributeReview {
    private AttributeReview() {}

    /** Reviews an entry of {@code attributes.exclude}, where every spelling of a standard attribute takes effect. */
    static Optional<String> ofExcludedAttribute(String entry) {
        String remedy = "To hide it, omit it from both " + Keys.LABELS + " and " + Keys.APPLICATIONS_LABELS + ".";
        return ofReservedKey(entry, remedy).or(() -> ofSyntax(entry));
    }

    /** Reviews an entry of {@code applications.attributes}. */
    static Optional<String> ofApplicationAttribute(String entry) {
        if (FilterEntries.meansDefault(entry)) {
            return Optional.of("is a keyword only in " + Keys.APPLICATIONS_METRICS + ". Write it as "
                    + String.join(",", Keys.DEFAULT_APPLICATION_ATTRIBUTES));
        }
        return ofReservedKey(entry, "To keep it, add it to " + Keys.APPLICATIONS_LABELS + ".")
                .or(() -> StandardAttributes.find(entry).flatMap(key -> FilterEntries.expect(entry, key)))
                .or(() -> ofSyntax(entry));
    }

    private static Optional<String> ofReservedKey(String entry, String remedyForLabel) {
        return FilterEntries.findSpelling(entry, ReservedKeys.NAMES)
                .map(key -> Label.of(key) != null
                        ? "does not apply to " + key + ", which is a label. " + remedyForLabel
                        : "does not apply to " + key
                                + ", which the plugin or the backend adds. List only attributes that clients push.");
    }

    private static Optional<String> ofSyntax(String entry) {
        String name = FilterEntries.unquoted(entry);
        return FilterEntries.canBeName(name)
                ? FilterEntries.expect(entry, name)
                : Optional.of("is not the name of an attribute, and patterns are not supported. List whole names,"
                        + " separated by commas, such as group_id,topic");
    }
}
