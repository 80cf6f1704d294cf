/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.export.MetricPoints;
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
import dev.clienttelemetry.cli.source.ClusterSample.Producers;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.cli.view.TrafficView;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.server.Reply;
import dev.clienttelemetry.cli.web.state.ConsoleState;
import dev.clienttelemetry.cli.web.state.Evaluation;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.testing.broker.JavaProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends random and hostile pushes and samples through the model, the doctor and every view. */
class FuzzTest {
    private static final double[] NUMBERS = {
        0,
        1,
        2,
        4,
        -1,
        0.5,
        300,
        1e4,
        1e9,
        1e19,
        -1e19,
        1e300,
        1.7e308,
        -1.7e308,
        4.9e-324,
        Double.NaN,
        Double.POSITIVE_INFINITY
    };
    private static final long[] OFFSETS = {0, 1, 2, 1000, 1L << 53, Long.MAX_VALUE};
    private static final String[] NAMES = {
        "a",
        "b",
        "a.b",
        "a_b",
        "a-dlt",
        "",
        " ",
        "<script>%s{}\"",
        "\u001b[2J\n\u202e\ud800",
        "x".repeat(5_000),
        "a-StreamThread-1-consumer",
        "a-admin"
    };
    private static final String[] TOPICS = {"a", "b", "a.b", "a-dlt"};

    private final FleetHistory fleet =
            new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).keepingMetrics(record -> true));
    private final Doctor doctor = new Doctor(RuleSettings.defaults());
    private final ExaminationLoop loop = new ExaminationLoop(doctor).follow(fleet);
    private Random random = new Random(0);
    private long nowMs = 1_800_000_000_000L;
    private int step;

    @Test
    void nothingThrowsInAShortRun() throws IOException {
        run(0, 15);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("extended")
    void nothingThrows(int seed) throws IOException {
        run(seed, 60);
    }

    private void run(int seed, int steps) throws IOException {
        random = new Random(seed);
        for (step = 0; step < steps; step++) {
            nowMs += random.nextInt(15) == 0 ? random.nextInt(4_000_000) : 1 + random.nextInt(40_000);
            for (int instance = 0; instance < 10; instance++) {
                if (random.nextInt(4) > 0) {
                    push(instance, new Random(31L * seed + instance));
                }
            }
            CoverageGap failure = new CoverageGap(pick(CoverageGap.Kind.values()), pick(NAMES));
            fleet.add(new TopicStatus(nowMs, 0, 0, random.nextInt(20) == 0 ? failure : null));
            fleet.add(random.nextInt(20) == 0 ? ClusterSample.failed(nowMs, failure) : sample(seed));
            examine(step % 15 == 14);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("fuzz.seeds", 6));
    }

    @Test
    @Tag("extended")
    void aFloodOfInventedTopicsFitsIntoTheDefaultHeap(@TempDir Path directory) throws Exception {
        JavaProcess.run(directory, JavaProcess.classPathWithout(), FuzzTest.class, "-Xmx512m");
    }

    /** Runs the flood, in a JVM with a small heap. */
    public static void main(String[] arguments) throws IOException {
        FuzzTest test = new FuzzTest();
        List<Evaluation> held = new ArrayList<>();
        for (int instance = 0; instance < 80; instance++) {
            PushBytes push = PushBytes.cumulative(1, test.nowMs);
            Signal signal = List.of(Signal.TOPIC_RECORDS_SENT, Signal.TOPIC_RECORDS_CONSUMED, Signal.LEAD)
                    .get(instance % 3);
            for (int topic = 0; topic < 25_000; topic++) {
                push.with(signal, 1, "topic", instance + "-" + topic, "partition", "0");
            }
            test.fleet.add(Records.of(instance, "flood" + instance).at(test.nowMs, push.bytes()));
        }
        test.fleet.add(new TopicStatus(test.nowMs, 0, 0, null));
        test.fleet.add(test.sample(0));
        // The console holds one evaluation while it makes the next.
        held.add(test.examine(false));
        held.add(test.examine(false));
        assertThat(held.get(1).topics()).hasSizeLessThan(2_000);
    }

    private <T> T pick(T[] values) {
        return values[random.nextInt(values.length)];
    }

    /** Pushes for an instance whose names and signals mostly stay, so that rules see trends. */
    private void push(int instance, Random habit) {
        Random chooser = random.nextInt(10) == 0 ? random : habit;
        Supplier<String> name = () -> NAMES[chooser.nextInt(chooser.nextBoolean() ? 2 : NAMES.length)];
        PushBytes push = (habit.nextBoolean() ? PushBytes.delta(nowMs - 1000, nowMs) : PushBytes.cumulative(1, nowMs))
                .resource("group_id", name.get())
                .resource("group_member_id", "m" + chooser.nextInt(4))
                .resource("transactional_id", name.get())
                .resource("client_rack", name.get());
        Records records = Records.of(instance, name.get())
                .with(Label.PRINCIPAL, name.get())
                .with(Label.CLIENT_SOFTWARE_VERSION, chooser.nextBoolean() ? "3.7.0" : name.get())
                .with(
                        "push_interval_ms",
                        Integer.toString(chooser.nextBoolean() ? 30_000 : 1 + chooser.nextInt(Integer.MAX_VALUE)))
                .with("terminating", Boolean.toString(random.nextInt(25) == 0));
        for (Signal signal : Signal.values()) {
            double usual = NUMBERS[habit.nextInt(NUMBERS.length)];
            double value = random.nextInt(8) == 0
                    ? NUMBERS[random.nextInt(NUMBERS.length)]
                    : habit.nextBoolean() ? usual : usual / 60 * step;
            if (chooser.nextInt(3) > 0) {
                String number = Integer.toString(chooser.nextInt(10) == 0 ? Integer.MAX_VALUE : chooser.nextInt(3));
                push.with(signal, value)
                        .with(signal, value, "topic", name.get(), "partition", number)
                        .with(signal, value, "node_id", "node-" + number);
            }
        }
        byte[] bytes = push.bytes();
        if (random.nextInt(20) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        fleet.add(records.at(nowMs + (random.nextInt(20) == 0 ? random.nextInt(600_000) - 300_000 : 0), bytes));
    }

    private long offset(long perStep) {
        return random.nextInt(25) == 0 ? OFFSETS[random.nextInt(OFFSETS.length)] : perStep * step;
    }

    private ClusterSample sample(int seed) {
        Random habit = new Random(seed);
        List<TopicSample> topics = new ArrayList<>();
        for (String name : TOPICS) {
            List<PartitionSample> partitions = new ArrayList<>();
            for (int number = 0; number < (random.nextInt(20) == 0 ? random.nextInt(5) : 3); number++) {
                long end = offset(1000);
                long start = Math.min(end, offset(habit.nextInt(2) * 500L));
                long stable = Math.min(end, offset(habit.nextInt(2) * 1000L));
                Map<Long, Long> earlier = random.nextInt(10) == 0
                        ? Map.of(nowMs - 1 - random.nextInt(Integer.MAX_VALUE), offset(1), nowMs + 10_000, offset(1))
                        : Map.of();
                partitions.add(
                        random.nextInt(15) == 0
                                ? PartitionSample.unread(number, random.nextInt(2) - 1, List.of(1))
                                : new PartitionSample(
                                        number, 1, start, stable, end, earlier, new Producers(step, step)));
            }
            String retention = pick(new String[] {"-1", "0", "60000", "9223372036854775807"});
            if (random.nextInt(15) > 0) {
                topics.add(new TopicSample(
                        name,
                        name + random.nextInt(40) / 39,
                        partitions,
                        Map.of("retention.ms", retention, "cleanup.policy", "delete")));
            }
        }
        List<GroupSample> groups = new ArrayList<>();
        for (String id : NAMES) {
            GroupSample group = group(id, random.nextInt(10) == 0 ? random : new Random(seed + id.hashCode()));
            if (random.nextInt(15) > 0) {
                groups.add(group);
            }
        }
        Transaction open = new Transaction(
                pick(NAMES),
                TransactionState.ONGOING,
                1,
                nowMs - random.nextInt(900_000),
                900_000,
                List.of(partition(random)));
        return new ClusterSample(nowMs, Set.of(NAMES), groups, Set.of(TOPICS), topics, List.of(open), List.of(), null)
                .withBrokers(List.of(new BrokerSample(0, "kafka", 1, "a"), new BrokerSample(1, "kafka", 2, "b")));
    }

    private GroupSample group(String id, Random habit) {
        List<MemberSample> members = new ArrayList<>();
        for (int member = habit.nextInt(4); member > 0; member--) {
            Set<TopicPartition> assignment = new HashSet<>(List.of(partition(habit), partition(habit)));
            members.add(new MemberSample(
                    "m" + (random.nextInt(10) == 0 ? step + 4 + 100 * member : member),
                    "",
                    NAMES[habit.nextInt(NAMES.length)],
                    "127.0.0.1",
                    habit.nextInt(5) == 0 ? List.of() : List.copyOf(assignment)));
        }
        Map<TopicPartition, Long> committed = new HashMap<>();
        for (int i = habit.nextInt(12); i > 0; i--) {
            committed.put(partition(habit), offset(habit.nextInt(4) * 400L));
        }
        GroupState state = habit.nextInt(4) == 0 ? pick(GroupState.values()) : GroupState.STABLE;
        GroupType type = GroupType.values()[habit.nextInt(GroupType.values().length)];
        return new GroupSample(id, type, members.isEmpty() ? GroupState.EMPTY : state, members, committed);
    }

    private static TopicPartition partition(Random chooser) {
        return chooser.nextInt(20) == 0
                ? new TopicPartition(NAMES[chooser.nextInt(NAMES.length)], chooser.nextInt())
                : new TopicPartition(TOPICS[chooser.nextInt(TOPICS.length)], chooser.nextInt(3));
    }

    private Evaluation examine(boolean renders) throws IOException {
        Snapshot snapshot = fleet.snapshot(nowMs);
        Diagnosis diagnosis = loop.examine(snapshot);
        diagnosis.errors().forEach((subject, error) -> {
            throw new AssertionError("The doctor failed at step " + step, error);
        });
        Evaluation evaluation = new Evaluation(snapshot, diagnosis);
        if (renders) {
            new Doctor(RuleSettings.defaults()).restore(doctor.save());
            renderTerminal(evaluation.view());
            renderPages(evaluation);
        }
        return evaluation;
    }

    private void renderTerminal(FleetView view) {
        var tables = new dev.clienttelemetry.cli.terminal.TerminalTables(20 + random.nextInt(200), nowMs);
        List<String> lines = new ArrayList<>(tables.applications(view.applications()));
        lines.addAll(tables.instances(view.instances()));
        lines.addAll(tables.topics(view.topics()));
        lines.addAll(tables.software(view.software()));
        lines.addAll(tables.traffic(new TrafficView(view).rows()));
        view.groups().forEach(group -> lines.addAll(tables.partitions(group.partitions())));
        view.snapshot().instances().values().forEach(instance -> lines.addAll(tables.metrics(instance.metrics())));
        lines.add(Json.line(List.of(view.groups(), view.software())));
        assertThat(lines).noneMatch(line -> line.chars().anyMatch(Character::isISOControl));
    }

    private void renderPages(Evaluation evaluation) throws IOException {
        List<Location> pages = new ArrayList<>();
        Stream.of("", "topics", "traffic", "software", "findings", "metrics")
                .forEach(path -> pages.add(Location.of(path)));
        Stream.of("findings", "resolved", "applications", "instances", "topics", "traffic")
                .forEach(collection -> pages.add(Location.of("api/v1/" + collection)));
        pages.add(Location.of("search").with("q", "a"));
        FleetView view = evaluation.view();
        view.applications().forEach(row -> pages.add(evaluation.locate(row.application(), row.principal())));
        view.topics().forEach(row -> pages.add(Location.named("topic", row.topic())));
        view.snapshot()
                .instances()
                .keySet()
                .forEach(id -> pages.add(Location.of("instance").with("id", id)));
        Instant now = Instant.ofEpochMilli(nowMs);
        MetricPoints reading = new MetricPoints(
                view.snapshot(),
                evaluation.diagnosis(),
                view.snapshot().coverage(),
                true,
                0,
                URI.create("http://console/"),
                true);
        Routes routes = new Routes("cluster", () -> reading, () -> now);
        ConsoleState state = new ConsoleState(evaluation, null, view.snapshot().coverage(), now, 0);
        for (Location page : pages) {
            Reply reply = routes.reply(page, state);
            reply.body().writeTo(OutputStream.nullOutputStream());
            assertThat(reply.status()).as(page.path()).isEqualTo(200);
        }
    }
}
