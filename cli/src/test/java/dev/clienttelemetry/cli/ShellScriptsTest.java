/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.product.ClientMetricsScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With an exported {@code CDPATH}, {@code cd} can choose another directory, and prints the directory's name. */
class ShellScriptsTest {
    private static final Pattern CD = Pattern.compile("(?m)^[^#\n]*\\b(cd|pushd) ");
    private static final Set<String> GENERATED = Set.of(".git", "target", "node_modules");

    @ParameterizedTest
    @CsvSource({"archive, '.:/'", "archive, ../elsewhere", "linked, ''", "linked, '.:/'"})
    void theLauncherFindsItsJarFromARelativePath(String start, String cdPath, @TempDir Path directory)
            throws Exception {
        Path bin = Files.createDirectories(directory.resolve("archive/bin"));
        Files.copy(ClientMetricsScript.SCRIPT, bin.resolve("client-metrics"), StandardCopyOption.COPY_ATTRIBUTES);
        Path jar = Files.createFile(bin.resolveSibling("client-metrics.jar"));
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("linked")).resolve("bin"), bin);
        Path java = Files.createDirectories(directory.resolve("elsewhere/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder builder = new ProcessBuilder("bash", "bin/client-metrics")
                .directory(directory.resolve(start).toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", directory.resolve("elsewhere").toString());
        builder.environment().put("CDPATH", cdPath);

        byte[] output = builder.start().getInputStream().readAllBytes();

        assertThat(output).asString(StandardCharsets.UTF_8).contains("-cp " + jar.toRealPath());
    }

    @Test
    void everyScriptUnsetsCdPathBeforeItChangesTheDirectory() throws IOException {
        Map<Path, String> beginnings = new HashMap<>();
        Files.walkFileTree(Path.of(".."), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return GENERATED.contains(directory.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile() && file.getFileName().toString().matches("[^.]+|.+\\.sh")) {
                    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                    Matcher cd = CD.matcher(text);
                    if (text.startsWith("#!") && cd.find()) {
                        beginnings.put(file, text.substring(0, cd.start()));
                    }
                }
                return FileVisitResult.CONTINUE;
            }
        });

        assertThat(beginnings)
                .containsKey(Path.of("../cli/src/main/dist/bin/client-metrics"))
                .allSatisfy((file, beginning) ->
                        assertThat(beginning).as("%s", file).contains("\nunset CDPATH\n"));
    }
}
