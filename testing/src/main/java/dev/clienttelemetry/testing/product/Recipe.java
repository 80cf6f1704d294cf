/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.product;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the commands, settings and queries that tests take from the documentation. A recipe is a fenced code block or a
 * code span that directly follows the marker {@code <!-- recipe: name -->}, so the prose around it can change freely.
 */
public final class Recipe {
    private static final Path PAGES = Path.of("../src/site/markdown");
    private static final Pattern CODE =
            Pattern.compile("`(?<span>[^`]+)`|\\R(?<indent> *)```.*\\R(?<block>(?s:.*?))(?m:^) *```");

    private Recipe() {}

    /** Returns a recipe from a page of the user guide, such as {@code topic.md}. */
    public static String read(String page, String name) throws IOException {
        return read(PAGES.resolve(page), name);
    }

    /**
     * Returns a recipe from a Markdown file, without the indentation of its fence.
     *
     * @throws IllegalArgumentException unless the file has the marker exactly once, followed by code
     */
    public static String read(Path file, String name) throws IOException {
        String marker = "<!-- recipe: " + name + " -->";
        String[] parts = Files.readString(file).split(Pattern.quote(marker), -1);
        Matcher code = CODE.matcher(parts[parts.length - 1]);
        if (parts.length != 2 || !code.lookingAt()) {
            throw new IllegalArgumentException(file + " must have " + marker + " once, directly before its code");
        }
        return code.group("span") != null
                ? code.group("span")
                : code.group("block").indent(-code.group("indent").length());
    }
}
