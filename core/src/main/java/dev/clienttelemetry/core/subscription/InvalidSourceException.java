/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import java.util.ArrayList;
import java.util.List;

/** Thrown if a source of subscriptions cannot be read or is invalid. None of its subscriptions are used. */
public final class InvalidSourceException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int MAX_ERRORS_IN_MESSAGE = 20;

    private final transient List<SourceError> errors;

    private InvalidSourceException(List<SourceError> errors) {
        super(text(errors, "\n"));
        this.errors = List.copyOf(errors);
    }

    public InvalidSourceException(String message) {
        super(message);
        this.errors = List.of();
    }

    /** Throws if there are errors. */
    static void throwIfAny(List<SourceError> errors) throws InvalidSourceException {
        if (!errors.isEmpty()) {
            throw new InvalidSourceException(errors);
        }
    }

    /** Returns the first errors as text, and how many more there are. */
    static String text(List<?> errors, String separator) {
        List<String> lines = new ArrayList<>();
        errors.stream().limit(MAX_ERRORS_IN_MESSAGE).forEach(error -> lines.add(error.toString()));
        if (errors.size() > MAX_ERRORS_IN_MESSAGE) {
            lines.add("and " + (errors.size() - MAX_ERRORS_IN_MESSAGE) + " more");
        }
        return String.join(separator, lines);
    }

    /** Returns the errors found in files, or an empty list if the source is not a file. */
    public List<SourceError> errors() {
        return errors;
    }
}
