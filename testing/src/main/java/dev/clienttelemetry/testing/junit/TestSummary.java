/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Prints the totals of a build's test reports, and each skipped test class with the reason. */
public final class TestSummary {
    private final Map<String, String> skipReasons = new TreeMap<>();
    private int passed;
    private int failed;
    private int skipped;

    private TestSummary() {}

    /**
     * Exits with 1 if no test was found, so that a misspelt {@code -Dtest} fails the build.
     *
     * @param arguments the checkout, and the start of the build in ISO 8601; older reports are ignored
     */
    public static void main(String[] arguments) throws Exception {
        TestSummary summary = new TestSummary();
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        for (Path report : reports(Path.of(arguments[0]), Instant.parse(arguments[1]))) {
            NodeList tests = parser.parse(report.toFile()).getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                summary.add((Element) tests.item(i));
            }
        }
        if (summary.passed + summary.failed + summary.skipped == 0) {
            System.out.println("No test was found. Check the name after -Dtest or -Dit.test.");
            System.exit(1);
        }
        summary.print();
    }

    private static List<Path> reports(Path checkout, Instant start) throws IOException {
        try (Stream<Path> files = Files.find(
                checkout,
                4,
                (file, attributes) -> file.getFileName().toString().matches("TEST-.*\\.xml")
                        && attributes.lastModifiedTime().toInstant().isAfter(start))) {
            return files.toList();
        }
    }

    private void add(Element test) {
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            skipped++;
            String reason = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
            skipReasons.put(
                    test.getAttribute("classname").replaceAll(".*\\.", ""),
                    reason.lines().findFirst().orElse(""));
        } else if (Stream.of("failure", "error")
                .anyMatch(tag -> test.getElementsByTagName(tag).getLength() > 0)) {
            failed++;
        } else {
            passed++;
        }
    }

    private void print() {
        System.out.printf("%d passed, %d failed, %d skipped%n", passed, failed, skipped);
        skipReasons.forEach((name, reason) -> System.out.printf("  skipped in %s: %s%n", name, reason));
        if (skipped > 0) {
            System.out.println(".ci/run installs the other software and runs all tests.");
        }
        System.out.println("Logs: */target/*-reports/*-output.txt");
    }
}
