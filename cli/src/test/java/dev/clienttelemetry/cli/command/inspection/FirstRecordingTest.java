/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static dev.clienttelemetry.cli.doctor.SavedFleet.SAVED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.doctor.SavedFleet;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.recording.Recordings;
import dev.clienttelemetry.core.label.Label;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads a recording of the first version. After its last snapshot, it has entries with every property, label and kind
 * of gap of that version. Playback rejects unknown names, so these tests fail if a Java name that the format uses is
 * changed without a {@code @JsonProperty} that keeps the old one.
 */
class FirstRecordingTest {
    @Test
    void givesTheSameAlerts(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("recording"), SavedFleet.file("recording"));

        Replay.Result result = Replay.of(file, new Doctor(RuleSettings.defaults()), Assertions::fail);

        assertThat(result.diagnosis().errors()).isEmpty();
        assertThat(result.diagnosis().findings())
                .filteredOn(each -> each.severity() != Severity.ADVICE)
                .extracting(each -> each.subject() + " " + each.rule() + " "
                        + (each.start().toEpochMilli() - Story.ms(SAVED)) / 1000)
                .containsExactlyInAnyOrder(
                        "client checkout send-errors -1710",
                        "consumers of cache partition-stuck -435",
                        "group stuck partition-stuck -450",
                        "group recovering partition-stuck -450",
                        "group checkpoints group-empty 570",
                        "group gone group-empty -450",
                        "group slow lag-grows -825",
                        "group rewound offsets-reset -300");
    }

    @Test
    void everyNameKeepsItsMeaning() throws IOException {
        List<Observation> all = Recordings.read(new ByteArrayInputStream(SavedFleet.file("recording")));

        TopicRecord push = (TopicRecord) all.get(all.size() - 4);
        ClusterSample sample = (ClusterSample) all.get(all.size() - 2);
        assertThat(push.record().labels()).containsEntry(Label.PRINCIPAL, "principal");
        assertThat(sample.clusterId()).isEqualTo("cluster-a");
        assertThat(sample.groups().get(0).shareLags()).isEqualTo(Map.of(new TopicPartition("a-b", 1), 7L));
        assertThat(sample.topics().get(0).partitions().get(0).replicas()).containsExactly(2, 3);
        assertThat(sample.deferred().groupIds()).containsExactly("old");
        assertThat(sample.selection().topics().excluded()).containsExactly("tmp-*");
        assertThat(sample.gaps())
                .filteredOn(CoverageGap::isFailure)
                .extracting(CoverageGap::message)
                .containsExactly("unavailable", "denied");
    }
}
