/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static dev.clienttelemetry.cli.drill.Replay.bundled;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.doctor.SavedFleet;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.source.recording.Recordings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
    private final List<String> log = new ArrayList<>();
    private final Doctor doctor = new Doctor(RuleSettings.defaults());

    @TempDir
    private Path directory;

    private Diagnosis examineAnEmptyCluster() {
        return doctor.examine(new Story().runUntil(ofSeconds(0)).snapshot());
    }

    @Test
    @Tag("extended")
    void aRestartedDoctorWatchesTheGroupsOfItsOpenFindings() throws IOException {
        Path file = directory.resolve("state");
        Replay.of(Recordings.write(directory.resolve("drill"), bundled(60).from(230)), doctor, log::add);
        new StateFile(file, doctor, log::add).close();
        Doctor restarted = new Doctor(RuleSettings.defaults());

        new StateFile(file, restarted, log::add).close();

        assertThat(restarted.watchedGroups()).contains("paused");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(log).isEmpty();
    }

    @Test
    void savesOnceAMinute() throws IOException {
        Path file = directory.resolve("state");
        Diagnosis unchanged = examineAnEmptyCluster();
        try (StateFile state = new StateFile(file, doctor, log::add)) {
            state.update(unchanged, 1_000_000);
            Files.delete(file);

            state.update(unchanged, 1_059_000);
            assertThat(file).doesNotExist();
            state.update(unchanged, 1_060_000);
            assertThat(file).exists();
        }
    }

    @Test
    void aDamagedFileIsReportedAndSetAside() throws IOException {
        byte[] damaged = Arrays.copyOf(doctor.save(), 20);
        Path file = Files.write(directory.resolve("state"), damaged);

        new StateFile(file, doctor, log::add).close();

        assertThat(log).singleElement().asString().contains("cannot be read", "state.damaged");
        assertThat(directory.resolve("state.damaged")).hasBinaryContent(damaged);
        doctor.restore(Files.readAllBytes(file));
    }

    @Test
    void aFindingOfAnUnknownRuleIsReportedAndTheFileStaysInUse() throws IOException {
        byte[] state = SavedFleet.editedState(
                root -> root.withObject("/findings/resolved/0").put("rule", "of-a-later-release"));

        new StateFile(Files.write(directory.resolve("state"), state), doctor, log::add).close();

        assertThat(log).singleElement().asString().contains("cannot understand 1 finding", "the rest was restored");
        assertThat(doctor.watchedGroups()).contains("stuck", "gone");
    }

    @Test
    void theFileOfAnotherClusterIsReportedAndSetAside() throws IOException {
        byte[] foreign = new Story().clusterId("staging").runUntil(ofSeconds(0)).savedState();

        try (StateFile state = new StateFile(Files.write(directory.resolve("state"), foreign), doctor, log::add)) {
            state.update(
                    doctor.examine(new Story()
                            .clusterId("production")
                            .runUntil(ofSeconds(0))
                            .snapshot()),
                    Story.ms(0));
        }

        assertThat(log).singleElement().asString().contains("staging", "production", "state.other-cluster");
        assertThat(directory.resolve("state.other-cluster")).hasBinaryContent(foreign);
    }

    @Test
    void anUnwritableFileIsReportedOnceAndFailsUntilItIsWritten() throws IOException {
        Diagnosis diagnosis = examineAnEmptyCluster();
        try (StateFile state = new StateFile(directory.resolve("missing/state"), doctor, log::add)) {
            state.update(diagnosis, 1_000_000);
            state.update(diagnosis, 2_000_000);
            assertThat(log).singleElement().asString().contains("cannot be written");
            assertThat(state.isFailing()).isTrue();

            Files.createDirectory(directory.resolve("missing"));
            state.update(diagnosis, 3_000_000);
            assertThat(state.isFailing()).isFalse();
        }

        assertThat(log).hasSize(2).last().asString().contains("can be written again");
    }

    @Test
    void aDirectoryIsNeverSetAside() {
        assertThatThrownBy(() -> new StateFile(directory, doctor, log::add)).hasMessageContaining("regular file");
    }
}
