/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.Objects;
import java.util.stream.Stream;

/** Searches an exception and its causes. */
final class Causes {
    private Causes() {}

    /** Returns the exception and its causes, outermost first. */
    static Stream<Throwable> of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    /** Returns whether a class with the given simple name is on the stack trace of the exception itself. */
    static boolean wasThrownIn(Throwable failure, String simpleName) {
        return Stream.of(failure.getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith(simpleName));
    }
}
