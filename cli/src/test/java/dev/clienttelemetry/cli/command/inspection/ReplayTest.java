/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.luben.zstd.ZstdOutputStream;
import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.recording.Recording;
import dev.clienttelemetry.cli.source.recording.Recordings;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.message.ExceptionText;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("extended")
class ReplayTest {
    private static final long START_MS = 1_800_000_000_000L;
    private static final int HEADER_BYTES = "client-metrics recording\n".length() + 1;

    @TempDir
    private Path directory;

    /** Returns the pushes of a producer that has errors in the given minutes, with one sample a minute. */
    private static List<Observation> producer(int fromMinute, int toMinute, IntPredicate fails) {
        List<Observation> observations = new ArrayList<>();
        for (int minute = fromMinute; minute <= toMinute; minute++) {
            long timeMs = START_MS + 60_000L * minute;
            long errors = 50 * IntStream.rangeClosed(0, minute).filter(fails).count();
            observations.add(Records.of(1, "checkout")
                    .at(
                            timeMs,
                            PushBytes.cumulative(1, timeMs)
                                    .with(Signal.RECORD_ERRORS, errors)
                                    .bytes()));
            observations.add(new TopicStatus(timeMs, 0, 0, null));
            observations.add(new Samples().at(timeMs));
        }
        return observations;
    }

    private Path incident() throws IOException {
        return Recordings.write(directory.resolve("incident"), producer(0, 90, minute -> minute >= 5 && minute < 10));
    }

    private static CommandRun replay(Path file, String... options) {
        return CommandRun.of(Stream.concat(Stream.of("doctor", "--replay", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private static JsonNode findings(Path file) throws IOException {
        return Json.mapper().readTree(replay(file, "--format", "json").out()).path("findings");
    }

    @Test
    void showsAResolvedFindingWithItsStartAndEnd() throws IOException {
        JsonNode finding = findings(incident()).path(0);
        CommandRun text = replay(incident());

        assertThat(finding.path("start").asText()).isEqualTo("2027-01-15T08:05:00Z");
        assertThat(Instant.parse(finding.path("end").asText())).isAfter("2027-01-15T08:10:00Z");
        assertThat(text.out())
                .containsSubsequence(
                        "send-errors",
                        "2027-01-15T08:05:00Z",
                        finding.path("end").asText());
        assertThat(text.exitCode()).isEqualTo(1);
    }

    @Test
    void appliesRulesAndSelection() throws IOException {
        Path rules = Files.writeString(directory.resolve("rules.yaml"), "silence: [{rule: send-errors}]");

        assertThat(replay(incident(), "--rules", rules.toString()).exitCode()).isZero();
        assertThat(replay(incident(), "--where", "application = billing").exitCode())
                .isZero();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void readsTheRecordingAndTheRulesFromPipes() throws Exception {
        Path rules = Files.writeString(directory.resolve("rules.yaml"), "silence: [{rule: send-errors}]");

        CommandRun piped = replay(pipeOf(incident()));
        CommandRun silenced = replay(incident(), "--rules", pipeOf(rules).toString());

        assertThat(piped.err()).isEmpty();
        assertThat(piped.out()).isEqualTo(replay(incident()).out());
        assertThat(silenced.exitCode()).as(silenced.err()).isZero();
    }

    /** Returns a named pipe that delivers a file's content once, like a shell's {@code <(cat file)}. */
    private static Path pipeOf(Path file) throws Exception {
        Path pipe = Path.of(file + ".pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        byte[] content = Files.readAllBytes(file);
        ForkJoinPool.commonPool().submit(() -> Files.write(pipe, content));
        return pipe;
    }

    @Test
    void aMissingFileIsExplained() {
        Path file = directory.resolve("missing");

        CommandRun run = replay(file);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).endsWith(": " + ExceptionText.text(new NoSuchFileException(file.toString())) + "\n");
    }

    @Test
    void doesNotGuessTheNameOfATopicThatWasDenied() throws IOException {
        Path file = Recordings.write(
                directory.resolve("denied"),
                List.of(
                        new TopicStatus(START_MS, 0, 0, new CoverageGap(CoverageGap.Kind.DENIED, "Denied.")),
                        new Samples().at(START_MS)));

        assertThat(replay(file, "--format", "json").out()).contains("--topic TOPIC");
    }

    @Test
    void startsWithTheLearnedState() throws IOException {
        Doctor doctor = new Doctor(RuleSettings.defaults());
        Replay.of(
                Recordings.write(directory.resolve("first"), producer(0, 8, minute -> minute >= 5)),
                doctor,
                line -> {});
        Path file = directory.resolve("second");

        try (Recording recording =
                new Recording(file, new Recording.Start(600_000, doctor.save()), Recording.MAX_BYTES, line -> {})) {
            producer(9, 12, minute -> minute >= 5).forEach(each -> Recordings.add(recording, each));
        }

        assertThat(findings(file).path(0).path("start").asText()).isEqualTo("2027-01-15T08:05:00Z");
    }

    @Test
    void aRecordingThatWasNeverClosedReplaysUpToItsLastExamination() throws IOException {
        Path file = directory.resolve("killed");
        try (Recording recording = Recordings.create(file)) {
            producer(0, 8, minute -> minute >= 5).forEach(each -> Recordings.add(recording, each));

            CommandRun run = replay(file, "--format", "json");

            assertThat(run.err()).contains("truncated");
            assertThat(run.out()).contains("send-errors", "\"time\" : \"2027-01-15T08:08:00Z\"");
        }
    }

    @Test
    void aTruncatedFileIsReplayedOrExplainedWhereverItEnds() throws IOException {
        byte[] bytes = Files.readAllBytes(incident());
        for (int length = HEADER_BYTES; length < bytes.length - 4; length += 197) {
            Path file = Files.write(directory.resolve("part"), Arrays.copyOf(bytes, length));

            assertThat(replay(file).err()).as("%d bytes", length).contains("truncated");
        }
    }

    @Test
    void aChangedByteIsReported() throws IOException {
        byte[] bytes = Files.readAllBytes(incident());
        for (int index = HEADER_BYTES + 20; index < bytes.length; index += 211) {
            byte[] changed = bytes.clone();
            changed[index] ^= 0x55;

            assertThat(replay(Files.write(directory.resolve("changed"), changed))
                            .err())
                    .as("byte %d", index)
                    .containsAnyOf("cannot read --replay", "truncated")
                    .hasLineCount(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', not a recording",
        "PK archive of something else, not a recording",
        "'client-metrics recording\n7', version 55"
    })
    void rejectsAFileThatIsNotARecording(String content, String message) throws IOException {
        CommandRun run = replay(Files.writeString(directory.resolve("foreign"), content));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message).hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"2, 2147483647, {}", "2, -1, {}", "9, 2, {}", "0, 2, {}", "2, 2, {}", "2, 3, \033[J"})
    void rejectsAForgedEntry(int type, int length, String json) throws IOException {
        Path file = directory.resolve("forged");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(incident()), HEADER_BYTES));
        try (DataOutputStream out =
                new DataOutputStream(new ZstdOutputStream(Files.newOutputStream(file, StandardOpenOption.APPEND)))) {
            String start = "{\"windowMs\":600000,\"state\":\"\"}";
            out.write(3);
            out.writeInt(start.length());
            out.writeBytes(start);
            out.write(type);
            out.writeInt(length);
            out.writeBytes(json);
            out.writeInt(0);
        }

        CommandRun run = replay(file);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("cannot read --replay").doesNotContain("\033");
    }

    @Test
    void aFullRecordingStopsWithOneMessageAndCanBeReplayed() throws IOException {
        List<String> log = new ArrayList<>();
        Path file = directory.resolve("full");

        try (Recording recording = new Recording(file, new Recording.Start(600_000, new byte[0]), 2000, log::add)) {
            producer(0, 500, minute -> true).forEach(each -> Recordings.add(recording, each));
        }

        assertThat(log).singleElement().asString().contains("has stopped");
        assertThat(Files.size(file)).isLessThan(3000);
        assertThat(replay(file).err()).isEmpty();
    }
}
