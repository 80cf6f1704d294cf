/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.recording.Playback;
import dev.clienttelemetry.cli.source.recording.Recording;
import dev.clienttelemetry.cli.source.recording.Recordings;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Replays a recording of the drill as a console, or a {@code doctor} that started later, would have seen it. */
public final class Replay {
    /** The ages for which a new process looks up offsets by time. */
    private static final long[] LOOKUP_AGES_MS = {15_000, 50_000, 150_000, 420_000};

    private static final Map<Integer, Replay> BUNDLED = new HashMap<>();

    private final List<Observation> observations;
    private final List<ClusterSample> samples;

    Replay(InputStream recording) throws IOException {
        observations = Recordings.read(recording);
        samples = observations.stream()
                .filter(ClusterSample.class::isInstance)
                .map(ClusterSample.class::cast)
                .toList();
    }

    /** Returns the committed recording for a push interval. */
    public static synchronized Replay bundled(int intervalSeconds) throws IOException {
        if (!BUNDLED.containsKey(intervalSeconds)) {
            BUNDLED.put(
                    intervalSeconds,
                    new Replay(Replay.class.getResourceAsStream("drill-" + intervalSeconds + "s.recording")));
        }
        return BUNDLED.get(intervalSeconds);
    }

    /** Copies a recording with trimmed pushes. */
    static void trim(Path source, Path target) throws IOException {
        try (Playback playback = new Playback(Files.newInputStream(source));
                Recording recording = Recordings.create(target)) {
            playback.play(observation -> recording.add(trimmed(observation)), recording::mark);
        }
    }

    /** Keeps a recording small by removing the client metrics that the model does not use, except one that identifies Streams. */
    static Observation trimmed(Observation observation) {
        if (!(observation instanceof TopicRecord record)) {
            return observation;
        }
        Set<String> signals = Stream.of(Signal.values()).map(Signal::metric).collect(Collectors.toSet());
        MetricsData.Builder push = MetricsData.newBuilder();
        try {
            push.mergeFrom(record.record().value());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        push.getResourceMetricsBuilderList()
                .forEach(resource -> resource.getScopeMetricsBuilderList().forEach(scope -> {
                    List<Metric> kept = scope.getMetricsList().stream()
                            .filter(metric -> signals.contains(metric.getName())
                                    || metric.getName().startsWith("client_telemetry.")
                                    || metric.getName().endsWith(".thread.state"))
                            .toList();
                    scope.clearMetrics().addAllMetrics(kept);
                }));
        return record.withValue(push.build().toByteArray());
    }

    /** Returns the length of the recording. */
    public int seconds() {
        return (int) ((samples.get(samples.size() - 1).timeMs() - samples.get(0).timeMs()) / 1000);
    }

    /** Returns all pushes, and the samples from the given second on. */
    public List<Observation> from(int second) {
        long startMs = samples.get(0).timeMs() + 1000L * second;
        ClusterSample first = samples.stream()
                .filter(sample -> sample.timeMs() >= startMs)
                .findFirst()
                .orElseThrow();
        return observations.stream()
                .filter(each -> !(each instanceof ClusterSample) || each.timeMs() >= startMs)
                .map(each -> each == first ? withLookups(first) : each)
                .toList();
    }

    /** Returns the diagnosis after each sample of a process that starts at the given second and runs for the given time. */
    List<Diagnosis> examine(int second, int seconds) {
        return examine(second, seconds, observation -> true);
    }

    /** Like {@link #examine(int, int)}, but the process receives only the selected observations. */
    List<Diagnosis> examine(int second, int seconds, Predicate<Observation> selected) {
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        ExaminationLoop loop = new ExaminationLoop(new Doctor(RuleSettings.defaults())).follow(fleet);
        List<Diagnosis> all = new ArrayList<>();
        long startMs = 0;
        for (Observation observation : from(second)) {
            if (selected.test(observation)) {
                fleet.add(observation);
            }
            if (observation instanceof ClusterSample) {
                startMs = all.isEmpty() ? observation.timeMs() : startMs;
                Diagnosis diagnosis = loop.examine(fleet.snapshot(observation.timeMs()));
                assertThat(diagnosis.errors()).isEmpty();
                all.add(diagnosis);
                if (observation.timeMs() - startMs >= 1000L * seconds) {
                    break;
                }
            }
        }
        return all;
    }

    /** Answers the offset lookups of a later start from earlier samples, because the recorder made them only at its own start. */
    private ClusterSample withLookups(ClusterSample sample) {
        Set<TopicPartition> consumed = sample.groups().stream()
                .flatMap(group -> Stream.concat(
                        group.committed().keySet().stream(),
                        group.members().stream().flatMap(member -> member.assignment().stream())))
                .collect(Collectors.toSet());
        List<TopicSample> topics = new ArrayList<>();
        for (TopicSample topic : sample.topics()) {
            List<PartitionSample> partitions = topic.partitions().stream()
                    .map(each -> new PartitionSample(
                            each.partition(),
                            each.leader(),
                            each.start(),
                            each.lastStable(),
                            each.end(),
                            consumed.contains(new TopicPartition(topic.name(), each.partition()))
                                    ? earlierEnds(topic.name(), each.partition(), sample.timeMs())
                                    : Map.of(),
                            each.producers()))
                    .toList();
            topics.add(new TopicSample(topic.name(), topic.id(), partitions, topic.configs()));
        }
        return new ClusterSample(
                sample.timeMs(),
                sample.groupIds(),
                sample.groups(),
                sample.topicNames(),
                topics,
                sample.transactions(),
                sample.gaps(),
                sample.failure());
    }

    private Map<Long, Long> earlierEnds(String name, int partition, long nowMs) {
        Map<Long, Long> ends = new TreeMap<>();
        for (long ageMs : LOOKUP_AGES_MS) {
            samples.stream()
                    .filter(sample -> sample.timeMs() <= nowMs - ageMs)
                    .reduce((earlier, later) -> later)
                    .ifPresentOrElse(
                            sample -> sample.topics().stream()
                                    .filter(topic -> topic.name().equals(name))
                                    .flatMap(topic -> topic.partitions().stream())
                                    .filter(each -> each.partition() == partition)
                                    .forEach(each -> ends.put(sample.timeMs(), each.end())),
                            () -> ends.put(samples.get(0).timeMs() - 1, 0L));
        }
        return ends;
    }
}
