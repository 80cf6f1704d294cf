/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import dev.clienttelemetry.core.message.Quoted;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression that was probably meant as a glob, because a {@code *} repeats a literal character of a name.
 * For example, {@code orders-*} matches {@code orders--} but not {@code orders-17}.
 *
 * @param regex the expression as it was written
 * @param correction the expression in which each such {@code *} matches any text
 */
public record MistakenGlob(String regex, String correction) {
    private static final String REPEATED_LITERAL = "(?<literal>[\\p{L}\\p{N}_:/@=-]|\\\\[.-])\\*";

    /** An escape whose last character looks like a literal, such as {@code \pL} or {@code \x41}. */
    private static final String LONG_ESCAPE = "\\\\[pP]\\w|\\\\x\\p{XDigit}{2}";

    /** Also matches escapes and character classes, so that the search skips their content. */
    private static final Pattern TOKEN =
            Pattern.compile(REPEATED_LITERAL + "|" + LONG_ESCAPE + "|" + UnboundedQuantifiers.CHARACTERS);

    /** Returns the mistake in a valid regular expression, if it has one. */
    public static Optional<MistakenGlob> find(String regex) {
        StringBuilder corrected = new StringBuilder();
        Matcher token = TOKEN.matcher(regex);
        while (token.find()) {
            if (token.group("literal") != null) {
                token.appendReplacement(corrected, "${literal}.*");
            }
        }
        String correction = token.appendTail(corrected).toString();
        return correction.equals(regex) ? Optional.empty() : Optional.of(new MistakenGlob(regex, correction));
    }

    /** Returns what is wrong and how to correct it. */
    public String message() {
        return reason() + ". " + remedy();
    }

    String reason() {
        return "'" + Quoted.text(regex) + "' is a regular expression, in which * only repeats the preceding character";
    }

    String remedy() {
        return "To match any text, write '" + Quoted.text(correction)
                + "'. To repeat the character, put it in square brackets.";
    }
}
