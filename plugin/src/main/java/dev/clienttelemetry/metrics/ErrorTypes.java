/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/**
 * Determines the {@code error.type} of a failure, which is the name of its class or nearest superclass that belongs to
 * the JDK. Library class names are avoided, because they change between versions and the build relocates them.
 */
public final class ErrorTypes {
    private static final String JDK = "java";

    private ErrorTypes() {}

    /** Returns the {@code error.type} of a failure. */
    public static String of(Throwable failure) {
        Class<?> type = failure.getClass();
        while (!type.getName().startsWith(JDK)) {
            type = type.getSuperclass();
        }
        return type.getName();
    }
}
