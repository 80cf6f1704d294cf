/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that must hold for all generated data. Its only parameter is a {@link Generator}. It runs once for each
 * seed, on the same instance of the test class, and stops at the first failure.
 *
 * <p>The seeds are 1, 2, 3 and so on, so that a run is repeatable. The system properties {@code fuzz.seed}
 * and {@code fuzz.runs} set the first seed and the number of runs. The data also depends on the name of the method.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
@Tag("property")
@ExtendWith(PropertyRuns.class)
public @interface Property {
    /** The number of runs with {@code -Dextended}. The default build makes a tenth as many, and {@code fuzz.runs} overrides both. */
    int runs() default 100;
}
