/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.GroupsAndTopics;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.core.label.Label;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Simulates a cluster for the real model and doctor, with a sample every 15 s. A time is the {@link Duration} since
 * the story began, and an input that varies is a function of that time in seconds.
 * By default, the partition {@code orders-0} receives ten records per second.
 */
public final class Story {
    public static final Duration NEVER = Duration.ofMillis(Long.MAX_VALUE);
    private static final GroupMember WORKER = GroupMember.member("worker");
    private static final long START_MS = 1_800_000_000_000L;
    private static final CoverageGap AWAY = new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "Away.");
    private static final CoverageGap DENIED = new CoverageGap(CoverageGap.Kind.DENIED, "Denied.");

    private final Map<TopicPartition, Log> logs = new LinkedHashMap<>();
    private final List<Consumers> groups = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<FindingChange> changes = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private final Map<String, String> configs = new HashMap<>();
    private final Map<String, LongPredicate> hiddenTopics = new HashMap<>();
    private final Set<String> seenTopics = new HashSet<>();
    private Selection selection = Selection.ALL;
    private FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
    private RuleSettings settings = RuleSettings.defaults();
    private Doctor doctor = new Doctor(settings, logged::add);
    private ExaminationLoop loop = new ExaminationLoop(doctor).follow(fleet);
    private List<Transaction> transactions = List.of();
    private LongPredicate adminUnavailable = second -> false;
    private LongPredicate telemetryUnavailable = second -> false;
    private String clusterId = "";
    private LongUnaryOperator aheadSeconds = second -> 0;
    private long stepSeconds = 15;
    private long samplePeriod = 1;
    private long next;
    private long pushedUntil = -1;
    private Snapshot snapshot;
    private Diagnosis diagnosis;

    public Story() {
        log("orders", 0);
    }

    public static long ms(long second) {
        return START_MS + 1000 * second;
    }

    public Log log(String topic, int partition) {
        return logs.computeIfAbsent(new TopicPartition(topic, partition), id -> new Log());
    }

    public Log orders() {
        return log("orders", 0);
    }

    /** Adds a group with one member, {@code worker}, which is assigned all partitions in which the group commits. */
    public Consumers group(String id, LongUnaryOperator committed) {
        Consumers group = new Consumers(id).commits("orders", 0, committed);
        groups.add(group);
        return group;
    }

    /** Adds a consumer that pushes once a minute, starting at second 30. */
    public Client client(String clientId) {
        clients.add(new Client(clientId));
        return clients.get(clients.size() - 1);
    }

    /** Adds the Admin client of a Streams application, which pushes the numbers of its threads and never polls. */
    public Client streamsAdmin(String clientId, LongToDoubleFunction failedThreads, LongToDoubleFunction aliveThreads) {
        return client(clientId)
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.FAILED_THREADS, failedThreads)
                .with(Signal.ALIVE_THREADS, aliveThreads);
    }

    /** Adds the client instance of the member {@code worker}. */
    public Client pushingMember(String group) {
        return client(group).group(group, second -> WORKER.id());
    }

    public Story rules(String yaml) {
        settings = RuleSettings.parse(yaml);
        doctor.use(settings);
        return this;
    }

    public Story config(String key, String value) {
        configs.put(key, value);
        return this;
    }

    public Story transactions(Transaction... all) {
        transactions = List.of(all);
        return this;
    }

    /** Makes the Admin API unavailable, so that samples of the cluster fail. */
    public Story adminUnavailable(LongPredicate when) {
        adminUnavailable = when;
        return this;
    }

    /** Makes the telemetry topic unreadable. The pushes of that time are lost. */
    public Story telemetryUnavailable(LongPredicate when) {
        telemetryUnavailable = when;
        return this;
    }

    /** Hides a topic and its committed offsets, as an ACL does. Its name stays known if it was seen before, or is assigned. */
    public Story hidden(String topic, LongPredicate when) {
        hiddenTopics.put(topic, when);
        return this;
    }

    private boolean isHidden(String topic, long second) {
        return hiddenTopics.containsKey(topic) && hiddenTopics.get(topic).test(second);
    }

    public Story excluding(String topic) {
        selection = new Selection(Selection.ALL.groups(), new Selection.Patterns(List.of(), List.of(topic)));
        return this;
    }

    public Story clusterId(String id) {
        clusterId = id;
        return this;
    }

    /** Sets by how many seconds the console's clock is ahead. The sources convert all times to that clock. */
    public Story clockAhead(LongUnaryOperator seconds) {
        aheadSeconds = seconds;
        return this;
    }

    private long clockMs(long second) {
        return ms(second + aheadSeconds.applyAsLong(second));
    }

    /** Examines the fleet every 15 s, as the console does, but samples the cluster only at multiples of a period. */
    public Story sampledEvery(Duration period) {
        samplePeriod = period.toSeconds();
        return this;
    }

    public Story examinedEvery(Duration period) {
        stepSeconds = period.toSeconds();
        return this;
    }

    public Story add(Observation observation) {
        fleet.add(observation);
        return this;
    }

    /** Starts a new process without any state. The process replays the pushes and looks up the age of records. */
    public Story startAt(Duration time) {
        fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        doctor = new Doctor(settings, logged::add);
        loop = new ExaminationLoop(doctor).follow(fleet);
        next = time.toSeconds();
        pushedUntil = Math.max(-1, next - 600);
        seenTopics.clear();
        logs.values().forEach(log -> log.lookedUp = false);
        return this;
    }

    /** Starts a new process with the saved state. */
    public Story restartAt(Duration time) throws IOException {
        return restartAt(time, doctor.save());
    }

    /** Starts a new process with the content of a state file. */
    public Story restartAt(Duration time, byte[] state) throws IOException {
        startAt(time).doctor.restore(state);
        loop.follow(fleet);
        return this;
    }

    /** Advances the simulation to the given time, and examines the fleet at each step. */
    public Story runUntil(Duration end) {
        for (; next <= end.toSeconds(); next += stepSeconds) {
            long second = next;
            for (long time = pushedUntil + 1; !clients.isEmpty() && time <= second; time++) {
                for (Client client : telemetryUnavailable.test(time) ? List.<Client>of() : clients) {
                    client.push(time);
                }
            }
            pushedUntil = second;
            fleet.add(new TopicStatus(clockMs(second), 0, 0, telemetryUnavailable.test(second) ? AWAY : null));
            if (aheadSeconds.applyAsLong(second) != aheadSeconds.applyAsLong(second - stepSeconds)) {
                logs.values().forEach(log -> log.lookedUp = false);
            }
            if (second % samplePeriod == 0) {
                fleet.add(adminUnavailable.test(second) ? ClusterSample.failed(clockMs(second), AWAY) : sample(second));
            }
            snapshot = fleet.snapshot(clockMs(second));
            diagnosis = loop.examine(snapshot);
            assertThat(diagnosis.errors()).isEmpty();
            diagnosis.changes().forEach(change -> changes.add(FindingChange.of(Duration.ofSeconds(second), change)));
        }
        return this;
    }

    private ClusterSample sample(long second) {
        Map<String, List<PartitionSample>> topics = new TreeMap<>();
        logs.forEach((id, log) -> {
            if (second >= log.createdAt && second < log.deletedAt && !isHidden(id.topic(), second)) {
                topics.computeIfAbsent(id.topic(), name -> new ArrayList<>())
                        .add(log.sample(id.partition(), second, aheadSeconds.applyAsLong(second)));
            }
        });
        List<Consumers> existing =
                groups.stream().filter(group -> group.exists.test(second)).toList();
        List<GroupSample> readable = existing.stream()
                .filter(group -> !group.unreadable.test(second))
                .map(group -> group.sample(second))
                .toList();
        seenTopics.removeIf(topic -> !isHidden(topic, second));
        seenTopics.addAll(topics.keySet());
        Set<String> topicNames = new HashSet<>(seenTopics);
        readable.stream()
                .flatMap(group -> group.members().stream())
                .flatMap(member -> member.assignment().stream())
                .map(TopicPartition::topic)
                .filter(topic -> isHidden(topic, second))
                .forEach(topicNames::add);
        List<CoverageGap> gaps = topicNames.size() > topics.size() ? List.of(DENIED) : List.of();
        topics.keySet().removeIf(topic -> !selection.topics().selects(topic));
        return new ClusterSample(
                clockMs(second),
                existing.stream().map(group -> group.id).collect(Collectors.toSet()),
                readable,
                topicNames,
                topics.entrySet().stream()
                        .map(each -> new TopicSample(each.getKey(), "id", each.getValue(), Map.copyOf(configs)))
                        .toList(),
                transactions,
                readable.size() < existing.size() ? List.of(AWAY) : gaps,
                null,
                clusterId,
                GroupsAndTopics.NONE,
                selection,
                List.of());
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    public byte[] savedState() {
        return doctor.save();
    }

    /** Returns whether the doctor asks for further samples of any group. */
    public boolean needsSamples() {
        return !diagnosis.suspectGroups().isEmpty();
    }

    public Diagnosis diagnosis() {
        return diagnosis;
    }

    /** Returns each start, change and end of a warning or critical finding, with its time. */
    public List<FindingChange> changes() {
        return changes;
    }

    /** Returns the changes as text for a table of cases, such as {@code critical group-empty at 1050 s; resolved at 1605 s}. */
    public String timeline() {
        return changes.stream().map(FindingChange::toString).collect(Collectors.joining("; "));
    }

    /** Returns the lines that the doctor has logged. */
    public List<String> logged() {
        return logged;
    }

    /** Returns the findings about consumer groups and standalone consumers. */
    public List<Finding> findings() {
        return diagnosis.findings().stream()
                .filter(each -> each.subject().matches("group .*|consumers of .*"))
                .toList();
    }

    public Finding finding() {
        assertThat(findings()).hasSize(1);
        return findings().get(0);
    }

    public String verdicts() {
        return findings().stream().map(Story::verdict).collect(Collectors.joining(", "));
    }

    private static String verdict(Finding finding) {
        return finding.severity() + " " + finding.rule();
    }

    /** One partition. */
    public static final class Log {
        private LongUnaryOperator start = second -> 0;
        private LongUnaryOperator end = steady();
        private LongUnaryOperator stable = steady();
        private LongPredicate offline = second -> false;
        private long createdAt;
        private long deletedAt = Long.MAX_VALUE;
        private boolean lookedUp;
        private boolean answersLookups = true;

        public Log start(LongUnaryOperator offsets) {
            start = offsets;
            return this;
        }

        public Log end(LongUnaryOperator offsets) {
            end = offsets;
            stable = offsets;
            return this;
        }

        public Log stable(LongUnaryOperator offsets) {
            stable = offsets;
            return this;
        }

        public Log offline(LongPredicate when) {
            offline = when;
            return this;
        }

        /** Makes all later lookups of offsets by time fail. */
        public Log withoutLookups() {
            answersLookups = false;
            return this;
        }

        public Log createdAt(Duration time) {
            createdAt = time.toSeconds();
            return end(second -> 10 * Math.max(0, second - createdAt));
        }

        public Log deletedAt(Duration time) {
            deletedAt = time.toSeconds();
            return this;
        }

        private PartitionSample sample(int partition, long second, long ahead) {
            if (offline.test(second)) {
                return PartitionSample.unread(partition, -1, List.of(1));
            }
            Map<Long, Long> earlier = new HashMap<>();
            for (long age = 15; answersLookups && !lookedUp && age < 2 * second; age *= 2) {
                earlier.put(ms(Math.max(0, second - age) + ahead), end.applyAsLong(Math.max(0, second - age)));
            }
            lookedUp = true;
            return new PartitionSample(
                    partition,
                    1,
                    start.applyAsLong(second),
                    stable.applyAsLong(second),
                    end.applyAsLong(second),
                    earlier,
                    null);
        }
    }

    /** One group. */
    public final class Consumers {
        private final String id;
        private final Map<TopicPartition, LongUnaryOperator> committed = new LinkedHashMap<>();
        private LongFunction<List<GroupMember>> members = second -> List.of(WORKER);
        private LongPredicate exists = second -> true;
        private LongPredicate unreadable = second -> false;
        private LongFunction<GroupState> state = second -> GroupState.STABLE;
        private GroupType type = GroupType.CLASSIC;
        private UnaryOperator<String> clientIds;

        private Consumers(String id) {
            this.id = id;
            this.clientIds = member -> id;
        }

        /** Sets the committed offsets in a partition. A negative offset means that nothing is committed. */
        public Consumers commits(String topic, int partition, LongUnaryOperator offsets) {
            log(topic, partition);
            committed.put(new TopicPartition(topic, partition), offsets);
            return this;
        }

        public Consumers members(LongFunction<List<GroupMember>> bySecond) {
            members = bySecond;
            return this;
        }

        public Consumers members(GroupMember... all) {
            return members(second -> List.of(all));
        }

        public Consumers withoutMembers() {
            return members();
        }

        public Consumers leavesAt(Duration time) {
            return members(second -> second <= time.toSeconds() ? List.of(WORKER) : List.of());
        }

        public Consumers exists(LongPredicate when) {
            exists = when;
            return this;
        }

        public Consumers unreadable(LongPredicate when) {
            unreadable = when;
            return this;
        }

        public Consumers state(GroupState value) {
            return state(second -> value);
        }

        /** Sets the state that the group has while it has members. */
        public Consumers state(LongFunction<GroupState> bySecond) {
            state = bySecond;
            return this;
        }

        public Consumers type(GroupType value) {
            type = value;
            return this;
        }

        public Consumers clientId(String value) {
            return clientIds(member -> value);
        }

        public Consumers clientIds(UnaryOperator<String> byMemberId) {
            clientIds = byMemberId;
            return this;
        }

        private GroupSample sample(long second) {
            List<MemberSample> all =
                    members.apply(second).stream().map(this::member).toList();
            Map<TopicPartition, Long> offsets = new HashMap<>();
            committed.forEach((partition, offset) -> offsets.put(partition, offset.applyAsLong(second)));
            offsets.values().removeIf(offset -> offset < 0);
            offsets.keySet().removeIf(partition -> isHidden(partition.topic(), second));
            return new GroupSample(id, type, all.isEmpty() ? GroupState.EMPTY : state.apply(second), all, offsets);
        }

        private MemberSample member(GroupMember member) {
            return new MemberSample(
                    member.id(),
                    "",
                    clientIds.apply(member.id()),
                    "127.0.0.1",
                    Objects.requireNonNullElse(member.assignment(), List.copyOf(committed.keySet())));
        }
    }

    /** One client instance. */
    public final class Client {
        private final Records records;
        private final Map<List<Object>, LongToDoubleFunction> values = new LinkedHashMap<>();
        private final Map<String, LongFunction<String>> resource = new HashMap<>();
        private long first = 30;
        private long last = Long.MAX_VALUE;
        private long interval = 60;
        private boolean closes;

        private Client(String clientId) {
            records = Records.of(clients.size() + 1, clientId);
            with(Signal.LAST_POLL, second -> 0);
        }

        public Client group(String id, LongFunction<String> memberId) {
            resource.put("group_id", second -> id);
            return resource("group_member_id", memberId);
        }

        public Client resource(String key, LongFunction<String> value) {
            resource.put(key, value);
            return this;
        }

        public Client as(String user) {
            records.with(Label.PRINCIPAL, "User:" + user);
            return this;
        }

        /** A value that is NaN is not pushed. */
        public Client with(Signal signal, LongToDoubleFunction value, String... attributes) {
            values.put(List.of(signal, List.of(attributes)), value);
            return this;
        }

        public Client position(LongUnaryOperator offsets) {
            return position(0, offsets, second -> 0);
        }

        public Client position(int partition, LongUnaryOperator offsets, LongUnaryOperator lag) {
            String[] attributes = {"topic", "orders", "partition", Integer.toString(partition)};
            return with(Signal.LEAD, offsets::applyAsLong, attributes).with(Signal.LAG, lag::applyAsLong, attributes);
        }

        public Client hangsAt(Duration time) {
            return position(steady().stoppingAt(time))
                    .with(Signal.LAST_POLL, second -> Math.max(0, second - time.toSeconds()));
        }

        public Client firstPushAt(Duration time) {
            first = time.toSeconds();
            return this;
        }

        /** Ends the pushes after the given time, without a terminating push. */
        public Client lastPushAt(Duration time) {
            last = time.toSeconds();
            return this;
        }

        public Client pushesEvery(Duration period) {
            interval = period.toSeconds();
            return this;
        }

        public Client closesAt(Duration time) {
            closes = true;
            return lastPushAt(time);
        }

        private void push(long second) {
            if (second < first || second > last || ((second - first) % interval != 0 && !(closes && second == last))) {
                return;
            }
            PushBytes push = PushBytes.cumulative(1, ms(second));
            resource.forEach((key, value) -> push.resource(key, value.apply(second)));
            values.forEach((key, value) -> {
                if (!Double.isNaN(value.applyAsDouble(second))) {
                    push.with(
                            (Signal) key.get(0),
                            value.applyAsDouble(second),
                            ((List<?>) key.get(1)).toArray(String[]::new));
                }
            });
            fleet.add(records.with("push_interval_ms", Long.toString(1000 * interval))
                    .with("terminating", Boolean.toString(closes && second == last))
                    .at(clockMs(second), push.bytes()));
        }
    }
}
