/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedFilesTest {
    private final List<String> loaded = new ArrayList<>();
    private final List<Exception> failures = new ArrayList<>();
    private Path file;
    private ReloadedFiles<Integer> number;

    @BeforeEach
    void create(@TempDir Path directory) {
        file = directory.resolve("number");
        number = new ReloadedFiles<>(
                List.of(file),
                files -> {
                    String text = new String(files.apply(file).bytes(), UTF_8);
                    loaded.add(text);
                    return Integer.valueOf(text);
                },
                failures::add);
    }

    @Test
    void onlyAChangeOfTheContentIsLoaded() throws IOException {
        FileTime modified = Files.getLastModifiedTime(Files.writeString(file, "1"));
        number.current();
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        number.current();

        Files.setLastModifiedTime(Files.writeString(file, "2"), modified);

        assertThat(number.current()).isEqualTo(2);
        assertThat(loaded).containsExactly("1", "2");
    }

    @Test
    void eachFailureIsReportedOnceAndTheLastValueStays() throws IOException {
        Files.writeString(file, "1");
        number.current();

        Files.writeString(file, "one");
        assertThat(List.of(number.current(), number.current())).containsOnly(1);
        Files.delete(file);
        assertThat(List.of(number.current(), number.current())).containsOnly(1);

        assertThat(failures).hasSize(2);
        assertThat(failures.get(1)).hasMessage("cannot read " + file + ", which does not exist");
    }

    @Test
    void aFailureIsThrownUntilTheFilesHaveBeenValid() throws IOException {
        Files.createDirectory(file);
        assertThatThrownBy(number::current).hasMessageContaining("not a regular file");
        assertThatThrownBy(number::current).hasMessageContaining("not a regular file");

        Files.delete(file);
        Files.writeString(file, "\uFEFF1");

        assertThat(number.current()).isEqualTo(1);
        assertThat(failures).isEmpty();
    }

    @Test
    void aPartlyWrittenFileDoesNotSettle() throws IOException {
        Files.writeString(file, "1");
        assertThat(number.settled()).isEqualTo(1);

        Files.writeString(file, "2");
        assertThat(number.settled()).isEqualTo(1);
        Files.writeString(file, "23");

        assertThat(List.of(number.settled(), number.settled())).containsExactly(1, 23);
    }

    @Test
    void anExpiredValueIsLoadedAgainOnlyWhileTheFilesAreValid() throws IOException {
        for (String content : List.of("1", "one", "2")) {
            Files.writeString(file, content);
            number.current();
            number.expire();
            number.current();
            number.current();
        }

        assertThat(loaded).containsExactly("1", "1", "one", "2", "2");
        assertThat(failures).hasSize(1);
    }
}
