/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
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

    private boolean rereadable;
    private String applied = "";
    private String lastRead = "";
    private @Nullable String lastFailure;

    RuleSettings settings() {
        if (file == null) {
            return RuleSettings.defaults();
        }
        // A pipe can be read only once.
        rereadable = Files.isRegularFile(file);
        applied = read(file);
        return parse(file, applied);
    }

    /**
     * Returns the rules if the file has changed and is valid. Two consecutive calls must see the same text, because a
     * partly written file can be valid too.
     */
    Optional<RuleSettings> changed(Consumer<String> log) {
        if (file == null || !rereadable) {
            return Optional.empty();
        }
        try {
            String previous = lastRead;
            lastRead = read(file);
            if (!lastRead.equals(previous) || (lastRead.equals(applied) && lastFailure == null)) {
                return Optional.empty();
            }
            RuleSettings settings = parse(file, lastRead);
            applied = lastRead;
            lastFailure = null;
            log.accept("Applied --rules " + Quoted.text(file.toString()) + ".");
            return Optional.of(settings);
        } catch (SettingsException e) {
            if (!Objects.equals(e.getMessage(), lastFailure)) {
                lastFailure = e.getMessage();
                log.accept("The last valid rules stay active: " + lastFailure);
            }
            return Optional.empty();
        }
    }

    private static String read(Path path) {
        try {
            return Files.readString(path);
        } catch (IOException e) {
            throw new SettingsException(
                    "cannot read --rules " + Quoted.text(path.toString()) + ": " + ExceptionText.text(e));
        }
    }

    private static RuleSettings parse(Path path, String text) {
        try {
            return RuleSettings.parse(text);
        } catch (IllegalArgumentException e) {
            throw new SettingsException("--rules " + Quoted.text(path.toString()) + ": " + e.getMessage());
        }
    }
}
