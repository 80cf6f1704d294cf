/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import dev.clienttelemetry.testing.junit.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fails {@code .ci/run} if its builds have left out tests. Maven stays green if a module does not bind Failsafe, or if a test
 * is skipped because a program is missing. This class therefore compares the reports with the sources.
 */
public final class MissingTests {
    /** {@code .ci/run} gives the reports of the extended tests this suffix. */
    private static final String EXTENDED_REPORT = "-extended.xml";

    private static final Pattern EXTENDED_TEST = Pattern.compile("(?m)^ *@([\\w.]*Tag\\(\"extended\"\\)|Property\\b)");

    private MissingTests() {}

    /**
     * Prints the totals of all builds, and exits with 1 if tests are missing.
     *
     * @param arguments the checkout; the start of the first build in ISO 8601, before which reports are ignored; and the
     *     tests that may be skipped, each as {@code Class#method}
     */
    public static void main(String[] arguments) throws Exception {
        Path checkout = Path.of(arguments[0]);
        List<TestResult> results = TestResult.readAll(checkout, Instant.parse(arguments[1]));
        TestSummary.print(results);
        List<String> problems = find(checkout, results, List.of(arguments).subList(2, arguments.length));
        problems.forEach(System.err::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    /** Returns a message for each class that lacks a report, and for each test that was skipped unexpectedly. */
    static List<String> find(Path checkout, List<TestResult> results, List<String> expectedSkips) throws IOException {
        Set<Path> reported = new HashSet<>();
        Set<Path> reportedAsExtended = new HashSet<>();
        Set<String> problems = new TreeSet<>();
        for (TestResult result : results) {
            reported.add(source(result));
            if (result.report().toString().endsWith(EXTENDED_REPORT)) {
                reportedAsExtended.add(source(result));
            }
            String test = result.simpleClassName() + "#" + result.name().split("\\(")[0];
            if (result.outcome() == Outcome.SKIPPED && !expectedSkips.contains(test)) {
                problems.add(
                        test + " was skipped. If it needs a program, tag it as extended and install that in .ci/run.");
            }
        }
        for (Path source : testSources(checkout)) {
            if (!reported.contains(source)) {
                problems.add(checkout.relativize(source)
                        + " ran no test. Check that its module runs Surefire and Failsafe.");
            } else if (!reportedAsExtended.contains(source)
                    && EXTENDED_TEST.matcher(Files.readString(source)).find()) {
                problems.add(checkout.relativize(source)
                        + " ran none of its extended tests. Check which modules and tests .ci/run selects.");
            }
        }
        return List.copyOf(problems);
    }

    private static Path source(TestResult result) {
        return result.module().resolve("src/test/java/" + result.className().replace('.', '/') + ".java");
    }

    private static List<Path> testSources(Path checkout) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(checkout)) {
            for (Path tests : modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(tests)) {
                    files.filter(file -> file.toString().matches(".*(Test|IT)\\.java"))
                            .forEach(sources::add);
                }
            }
        }
        return sources;
    }
}
