/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs a {@link Property} with each seed. All runs are one test, so that thousands of them do not fill the reports. */
final class PropertyRuns extends TypeBasedParameterResolver<Generator> implements InvocationInterceptor {
    /** JUnit requires an argument for its own invocation, which is skipped. */
    @Override
    public Generator resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return new Generator(0);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        invocation.skip();
        Method method = call.getExecutable();
        run(
                method.getDeclaringClass().getSimpleName() + "#" + method.getName(),
                Long.getLong("fuzz.seed", 1),
                Integer.getInteger(
                        "fuzz.runs",
                        runs(method.getAnnotation(Property.class).runs(), System.getProperty("extended") != null)),
                random -> ReflectionSupport.invokeMethod(method, context.getRequiredTestInstance(), random));
    }

    /** Returns all declared runs for the extended tests, and otherwise a tenth of them, rounded up. */
    private static int runs(int declared, boolean extended) {
        return extended ? declared : (declared + 9) / 10;
    }

    static void run(String test, long firstSeed, int runs, Consumer<Generator> property) {
        for (int run = 0; run < runs; run++) {
            long seed = firstSeed + run;
            try {
                // Including the name gives different data to properties that share a generator.
                property.accept(new Generator(seed + ((long) test.hashCode() << Integer.SIZE)));
            } catch (Throwable failure) {
                throw new AssertionError(
                        "Seed %d fails. Repeat it with -Dtest=%s -Dfuzz.seed=%d -Dfuzz.runs=1%n%s"
                                .formatted(seed, test, seed, failure),
                        failure);
            }
        }
    }
}
