/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import dev.clienttelemetry.application.ApplicationSettings;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.name.MetricPrefixes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes names in the entries of the settings that list metrics or attributes. */
final class FilterEntries {
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern NAME_CHARACTERS = Pattern.compile("[\\p{L}\\p{M}\\p{N}._:/@-]+");

    /** What a properties file leaves around the entries of a list that is written as in a shell or in YAML. */
    private static final Pattern QUOTES_AND_BRACKETS = Pattern.compile("^[\"'\\[]+|[\"'\\]]+$");

    private FilterEntries() {}

    /** Returns whether a text has a letter or a digit, and no quotes, spaces or syntax of a pattern. */
    static boolean canBeName(String text) {
        return NAME_CHARACTERS.matcher(text).matches()
                && !withoutPunctuation(text).isEmpty();
    }

    /** Returns the known name from which an entry differs at most in letter case and punctuation. */
    static Optional<String> findSpelling(String entry, List<String> known) {
        String letters = withoutPunctuation(entry);
        return known.stream()
                .filter(name -> withoutPunctuation(name).equalsIgnoreCase(letters))
                .findFirst();
    }

    static boolean meansDefault(String entry) {
        return MetricPrefixes.parse(unquoted(entry)).equalsIgnoreCase(ApplicationSettings.DEFAULT_METRICS);
    }

    static String unquoted(String entry) {
        return QUOTES_AND_BRACKETS.matcher(entry).replaceAll("");
    }

    /** Returns the text of a warning that follows an entry, unless the entry already has the right form. */
    static Optional<String> expect(String entry, String rightForm) {
        return entry.equals(rightForm)
                ? Optional.empty()
                : Optional.of("is not in the form that this setting expects. Write it as " + Quoted.whole(rightForm));
    }

    private static String withoutPunctuation(String text) {
        return PUNCTUATION.matcher(text).replaceAll("");
    }
}
