/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.core.connection.ReloadedFiles;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the rules file. */
final class RulesOptions {
    @Option(
            names = "--rules",
            paramLabel = "FILE",
            description = "A YAML file that changes thresholds, disables rules, or silences findings.")
    private @Nullable Path file;

    private @Nullable ReloadedFiles<RuleSettings> reloaded;
    private RuleSettings applied = RuleSettings.defaults();
    private Consumer<String> log = line -> {};

    /** Returns the latest valid rules. A change counts once it has settled, since a partly written file can be valid. */
    RuleSettings settings() {
        Path path = file;
        if (path == null) {
            return applied;
        }
        if (reloaded == null && Files.isRegularFile(path)) {
            reloaded = new ReloadedFiles<>(
                    List.of(path),
                    files -> parse(path, files.apply(path).bytes()),
                    e -> log.accept("The last valid rules stay active: " + e.getMessage()));
        }
        try {
            applied = reloaded == null ? parse(path, Files.readAllBytes(path)) : reloaded.settled();
            return applied;
        } catch (IOException e) {
            throw new SettingsException(
                    "cannot read --rules " + Quoted.text(path.toString()) + ": " + ExceptionText.text(e));
        }
    }

    /** Returns the rules if they have changed since the last call. A pipe is not read again. */
    Optional<RuleSettings> changed(Consumer<String> log) {
        this.log = log;
        RuleSettings previous = applied;
        if (reloaded == null || settings().equals(previous)) {
            return Optional.empty();
        }
        log.accept("Applied --rules " + Quoted.text(String.valueOf(file)) + ".");
        return Optional.of(applied);
    }

    private static RuleSettings parse(Path path, byte[] content) {
        try {
            return RuleSettings.parse(new String(content, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new SettingsException("--rules " + Quoted.text(path.toString()) + ": " + e.getMessage());
        }
    }
}
