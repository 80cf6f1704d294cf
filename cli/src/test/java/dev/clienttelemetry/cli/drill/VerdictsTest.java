/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the replay of each recording with the verdict file beside it, so that every change of the doctor's behaviour
 * appears in a diff. The files say what the doctor does, and the other tests of this package say what it should do.
 */
@Tag("extended")
class VerdictsTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/dev/clienttelemetry/cli/drill");
    private static final String SUFFIX = ".recording";
    private static final String REWRITE = "verdicts.rewrite";

    static List<String> recordings() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recordings")
    void theVerdictsHaveNotChanged(String name) throws IOException {
        Path file = DIRECTORY.resolve(name + ".verdicts");
        String replayed = Verdicts.of(name).text();
        if (System.getProperty(REWRITE) != null) {
            Files.writeString(file, replayed);
        }

        assertThat(file)
                .as("the verdicts on %s; if the change is intended, run this test with -D%s", name, REWRITE)
                .hasContent(replayed);
    }
}
