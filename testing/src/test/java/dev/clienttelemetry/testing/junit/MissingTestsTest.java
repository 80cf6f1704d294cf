/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingTestsTest {
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
    private static final String PASSED = "<testcase name='works'/>";
    private static final String SKIPPED = "<testcase name='shows(Path)'><skipped message='needs Chromium'/></testcase>";
    private static final String LIVE_RAN_NO_TEST = "cli/src/test/java/a/LiveIT.java ran no test";

    @TempDir
    private Path checkout;

    @BeforeEach
    void runOnlyTheUnitTests() throws IOException {
        for (String name : List.of("DoctorTest", "LiveIT", "Story")) {
            write("cli/src/test/java/a/" + name + ".java", "");
        }
        report("cli/target/surefire-reports/TEST-a.DoctorTest.xml", PASSED);
    }

    @Test
    void aModuleThatRunsNoIntegrationTestIsReported() throws Exception {
        assertThat(problems()).singleElement().asString().startsWith(LIVE_RAN_NO_TEST);
    }

    @Test
    void aReportOfAnEarlierBuildDoesNotCount() throws Exception {
        Path report = report("cli/target/failsafe-reports/TEST-a.LiveIT.xml", PASSED);
        Files.setLastModifiedTime(report, FileTime.from(START.minusSeconds(1)));

        assertThat(problems()).singleElement().asString().startsWith(LIVE_RAN_NO_TEST);
    }

    @Test
    void aClassOfTheSameNameInAnotherModuleDoesNotCount() throws Exception {
        report("plugin/target/failsafe-reports/TEST-a.LiveIT.xml", PASSED);

        assertThat(problems()).singleElement().asString().startsWith(LIVE_RAN_NO_TEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TEST-a.LiveIT.xml", "TEST-a.LiveIT-extended.xml"})
    void aSkippedTestIsReportedUnlessThatIsExpected(String report) throws Exception {
        report("cli/target/failsafe-reports/" + report, PASSED + SKIPPED);

        assertThat(problems("LiveIT#shows")).isEmpty();
        assertThat(problems("LiveIT#works")).singleElement().asString().startsWith("LiveIT#shows was skipped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@Tag(\"extended\")", "@org.junit.jupiter.api.Tag(\"extended\")", "@Property(runs = 5)"})
    void aClassWithExtendedTestsMustRunThemToo(String annotation) throws Exception {
        write("cli/src/test/java/a/LiveIT.java", "class LiveIT {\n    " + annotation);
        report("cli/target/failsafe-reports/TEST-a.LiveIT.xml", PASSED);

        assertThat(problems()).singleElement().asString().contains("LiveIT.java ran none of its extended tests");

        report("cli/target/failsafe-reports/TEST-a.LiveIT-extended.xml", PASSED);

        assertThat(problems()).isEmpty();
    }

    private List<String> problems(String... expectedSkips) throws Exception {
        return MissingTests.find(checkout, TestResult.readAll(checkout, START), List.of(expectedSkips));
    }

    private Path report(String path, String testCases) throws IOException {
        return write(path, "<testsuite>" + testCases + "</testsuite>");
    }

    private Path write(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
