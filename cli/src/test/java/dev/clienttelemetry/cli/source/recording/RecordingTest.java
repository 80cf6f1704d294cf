/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {
    @Test
    void replaysWhatWasRecorded(@TempDir Path directory) throws IOException {
        List<Observation> observations = List.of(
                Records.of(1, "billing").at(1, PushBytes.recorded("java-4.4.0-consumer-1")),
                new TopicStatus(2, 3, 4, new CoverageGap(CoverageGap.Kind.DENIED, "denied")),
                new Samples()
                        .topic("a-1", "id", 9)
                        .group("g", "a-1", List.of("m"), 5)
                        .replicas("a-1", 1, List.of(2, 1), List.of(1))
                        .at(3)
                        .withBrokers(List.of(new BrokerSample(1, "kafka-1", 9092, "zone-a"))));
        Path file = Recordings.write(directory.resolve("recording"), observations);

        assertThat(Recordings.read(Files.newInputStream(file)))
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*hash")
                .isEqualTo(observations);
    }

    @Test
    void readsASampleWithoutBrokersAndInSyncReplicas() throws IOException {
        String json = """
                {"timeMs": 3, "groupIds": [], "groups": [], "topicNames": ["t"], "transactions": [], "gaps": [],
                 "topics": [{"name": "t", "id": "id", "configs": {}, "partitions": [
                   {"partition": 0, "leader": 1, "start": 0, "lastStable": 9, "end": 9, "earlierEnds": {}}]}]}
                """;

        assertThat(Recording.MAPPER.readValue(json, ClusterSample.class))
                .isEqualTo(new Samples().topic("t", "id", 9).at(3));
    }
}
