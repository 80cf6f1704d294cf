/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import dev.clienttelemetry.testing.junit.TestResult.Outcome;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Prints the totals of a build's test reports, and each skipped test class with the reason. */
public final class TestSummary {
    private TestSummary() {}

    /**
     * Exits with 1 if no test was found, so that a misspelt {@code -Dtest} fails the build.
     *
     * @param arguments the checkout; the start of the build in ISO 8601, before which reports are ignored; and the tags that
     *     the build has excluded, which may be empty
     */
    public static void main(String[] arguments) throws Exception {
        List<TestResult> results = TestResult.readAll(Path.of(arguments[0]), Instant.parse(arguments[1]));
        if (results.isEmpty()) {
            System.out.println("No test was found. Check the name after -Dtest or -Dit.test.");
            System.exit(1);
        }
        print(results);
        if (List.of(arguments).subList(2, arguments.length).contains("extended")) {
            System.out.println(
                    "To run the extended tests too, add -Dextended, or use .ci/run, which also installs the programs that they need.");
        }
    }

    static void print(List<TestResult> results) {
        System.out.printf(
                "%d passed, %d failed, %d skipped%n",
                count(results, Outcome.PASSED), count(results, Outcome.FAILED), count(results, Outcome.SKIPPED));
        results.stream()
                .filter(result -> result.outcome() == Outcome.SKIPPED)
                .map(result -> "  skipped in " + result.simpleClassName() + ": " + result.skipReason())
                .distinct()
                .sorted()
                .forEach(System.out::println);
        System.out.println("Logs: */target/*-reports/*-output.txt");
    }

    /** Counts a test once, even if it has run in both suites. */
    private static long count(List<TestResult> results, Outcome outcome) {
        return results.stream()
                .filter(result -> result.outcome() == outcome)
                .map(result -> List.of(result.module(), result.className(), result.name()))
                .distinct()
                .count();
    }
}
