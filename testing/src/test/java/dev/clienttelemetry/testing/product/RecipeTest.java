/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecipeTest {
    private static final String MARKER = "<!-- recipe: a -->";

    @TempDir
    Path directory;

    @Test
    void aRecipeIsTheBlockOrSpanAfterItsMarker() throws IOException {
        assertThat(read("- " + MARKER + "\n  ```yaml\n  a:\n    b: c\n  ```\n```\nother\n```"))
                .isEqualTo("a:\n  b: c\n");
        assertThat(read("`first`, " + MARKER + "`second`, `third`")).isEqualTo("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"`a`", MARKER + "`a` " + MARKER + "`b`", MARKER + "\nprose\n```\na\n```"})
    void aMissingRepeatedOrMisplacedMarkerIsAnError(String page) {
        assertThatThrownBy(() -> read(page)).hasMessageContaining(MARKER);
    }

    private String read(String page) throws IOException {
        return Recipe.read(Files.writeString(directory.resolve("page.md"), page), "a");
    }
}
