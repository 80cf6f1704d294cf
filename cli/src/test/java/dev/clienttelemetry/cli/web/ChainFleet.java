/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.web.server.ServerSettings;
import dev.clienttelemetry.core.label.Label;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Feeds the real model with applications that each read one topic and write the next. Of every hundred, the second gets
 * stuck, the third does not push, and the fourth is slow. Every twentieth reads the same topic.
 */
final class ChainFleet {
    static final int STUCK_FROM_MINUTE = 8;

    private static final List<String> NAMES =
            List.of("checkout", "billing", "ledger", "customer-profile-enrichment-and-deduplication-stream");
    private static final int RECORDS_PER_MINUTE = 1200;

    private final FleetHistory fleet =
            new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).keepingMetrics(record -> true));
    private final int applications;
    private volatile long timeMs = Instant.parse("2026-03-02T09:00:00Z").toEpochMilli();
    private int minute;
    private boolean repaired;

    ChainFleet(int applications) {
        this.applications = applications;
    }

    static String name(int application) {
        return NAMES.get(application % NAMES.size()) + (application < NAMES.size() ? "" : "-eu" + application);
    }

    private static String output(int application) {
        return application < 0 ? "carts.v1" : name(application) + ".events";
    }

    private static String input(int application) {
        return output(application % 20 == 1 ? 0 : application - 1);
    }

    /** Lets the stuck applications catch up. */
    void repair() {
        repaired = true;
    }

    /** Runs for some minutes, and lets a console examine each. */
    void run(int minutes, Console console) {
        for (int i = 0; i < minutes; i++) {
            console.update(nextMinute());
        }
    }

    Snapshot run(int minutes) {
        for (int i = 1; i < minutes; i++) {
            nextMinute();
        }
        return nextMinute();
    }

    /** Returns the snapshot after a minute in which neither source could be read. */
    Snapshot fail(CoverageGap.Kind kind) {
        return fail(new CoverageGap(kind, "Cannot read pushes."));
    }

    Snapshot fail(CoverageGap gap) {
        timeMs += 60_000;
        fleet.add(new TopicStatus(timeMs, 0, 0, gap));
        fleet.add(ClusterSample.failed(timeMs, gap));
        return fleet.snapshot(timeMs);
    }

    private Snapshot nextMinute() {
        minute++;
        timeMs += 60_000;
        fleet.add(new TopicStatus(timeMs, 0, 0, null));
        Map<String, GroupSample> groups = new TreeMap<>();
        Map<String, TopicSample> topics = new TreeMap<>();
        for (int application = 0; application < applications; application++) {
            if (application % 100 != 2) {
                push(application);
            }
            groups.put(name(application), group(application));
            topics.computeIfAbsent(input(application), this::topic);
            topics.computeIfAbsent(output(application), this::topic);
        }
        fleet.add(new ClusterSample(
                        timeMs,
                        groups.keySet(),
                        List.copyOf(groups.values()),
                        topics.keySet(),
                        List.copyOf(topics.values()),
                        List.of(),
                        List.of(),
                        null)
                .withBrokers(Stream.of(1, 2)
                        .map(id -> new BrokerSample(id, "kafka-" + id, 9092, "euw1-az" + id))
                        .toList()));
        return fleet.snapshot(timeMs);
    }

    private TopicSample topic(String name) {
        long end = (long) minute * RECORDS_PER_MINUTE;
        return new TopicSample(
                name,
                name,
                Stream.of(0, 1)
                        .map(number -> new PartitionSample(number, 1, 0, end, end, Map.of(), null))
                        .toList(),
                Map.of());
    }

    private GroupSample group(int application) {
        long offset = application % 100 == 3
                ? (long) minute * RECORDS_PER_MINUTE / 2
                : (long) minute * RECORDS_PER_MINUTE - application % 17;
        Map<TopicPartition, Long> committed = Map.of(
                new TopicPartition(input(application), 0),
                offset,
                new TopicPartition(input(application), 1),
                application % 100 == 1 && !repaired
                        ? Math.min(offset, STUCK_FROM_MINUTE * RECORDS_PER_MINUTE - 1)
                        : offset);
        MemberSample member = new MemberSample(
                "member-" + application, "", name(application), "10.4.0.17", List.copyOf(committed.keySet()));
        return new GroupSample(name(application), GroupType.CLASSIC, GroupState.STABLE, List.of(member), committed);
    }

    private void push(int application) {
        int records = 2 * RECORDS_PER_MINUTE + (minute * 137 + application * 31) % 300;
        fleet.add(client(application, 0)
                .at(
                        timeMs,
                        PushBytes.delta(timeMs - 60_000, timeMs)
                                .sum("org.apache.kafka.producer.record.send.total", records)
                                .sum("org.apache.kafka.producer.record.error.total", 0)
                                .gauge("org.apache.kafka.producer.request.latency.avg", 4.5 + minute % 3)
                                .with(Signal.TOPIC_RECORDS_SENT, records, "topic", output(application))
                                .bytes()));
        fleet.add(client(application, 1)
                .at(
                        timeMs,
                        PushBytes.delta(timeMs - 60_000, timeMs)
                                .resource("group_id", name(application))
                                .resource("group_member_id", "member-" + application)
                                .gauge("org.apache.kafka.consumer.last.poll.seconds.ago", 0)
                                .resource("client_rack", application % 2 == 0 ? "" : "euw1-az1")
                                .with(Signal.NODE_BYTES_RECEIVED, 900.0 * records, "node_id", "node-1")
                                .with(Signal.NODE_BYTES_RECEIVED, 800.0 * records, "node_id", "node-2")
                                .with(Signal.TOPIC_RECORDS_CONSUMED, records, "topic", input(application))
                                .bytes()));
    }

    private static Records client(int application, int number) {
        return Records.of(2 * application + number, name(application) + "-" + number)
                .with(Label.CLIENT_APPLICATION, name(application))
                .with(Label.CLIENT_SOFTWARE_VERSION, application % 7 == 0 ? "3.9.1" : "4.4.0")
                .with(Label.PRINCIPAL, "User:team-" + application % 9)
                .with("push_interval_ms", "60000");
    }

    /** Feeds another record to the model. */
    void add(Observation observation) {
        fleet.add(observation);
    }

    /** Starts a console under a path prefix, with the real doctor and this fleet's time. */
    Console console() throws IOException {
        return console(loop()::examine, line -> {});
    }

    /** Returns a new doctor that follows this fleet. */
    ExaminationLoop loop() {
        return new ExaminationLoop(new Doctor(RuleSettings.defaults())).follow(fleet);
    }

    Console console(Function<Snapshot, Diagnosis> doctor, Consumer<String> log) throws IOException {
        return new Console(
                new ServerSettings(ServerSettings.loopback(0).address(), "/kafka", null, null, false, null, null),
                "broker:9092",
                true,
                doctor,
                () -> Instant.ofEpochMilli(timeMs),
                log);
    }
}
