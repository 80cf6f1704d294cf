/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * One test case in a report of Surefire or Failsafe.
 *
 * @param report the file {@code MODULE/target/*-reports/TEST-CLASS[-SUFFIX].xml}
 * @param name the method, with the number of its invocation if it has parameters
 * @param skipReason the first line of the reason for a skipped test, and otherwise empty
 */
record TestResult(Path report, String name, Outcome outcome, String skipReason) {
    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    /** Reads the reports of all modules that were written after a time. */
    static List<TestResult> readAll(Path checkout, Instant start)
            throws IOException, ParserConfigurationException, SAXException {
        List<TestResult> results = new ArrayList<>();
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        for (Path report : reports(checkout, start)) {
            NodeList tests = parser.parse(report.toFile()).getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                results.add(of(report, (Element) tests.item(i)));
            }
        }
        return results;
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

    private static TestResult of(Path report, Element test) {
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            String reason = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
            return new TestResult(
                    report,
                    test.getAttribute("name"),
                    Outcome.SKIPPED,
                    reason.lines().findFirst().orElse(""));
        }
        boolean failed = Stream.of("failure", "error")
                .anyMatch(tag -> test.getElementsByTagName(tag).getLength() > 0);
        return new TestResult(report, test.getAttribute("name"), failed ? Outcome.FAILED : Outcome.PASSED, "");
    }

    /** Returns the directory of the test's module. */
    Path module() {
        return report.getParent().getParent().getParent();
    }

    /** Returns the qualified name of the test's class. */
    String className() {
        return report.getFileName().toString().split("-|\\.xml$")[1];
    }

    String simpleClassName() {
        return className().replaceAll(".*\\.", "");
    }
}
