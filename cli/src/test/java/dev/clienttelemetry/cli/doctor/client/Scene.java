/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Report;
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
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.core.label.Label;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** Feeds pushes and samples to the real model, and runs all checks. Times are seconds from the start. */
final class Scene {
    private static final long START_MS = 1_800_000_000_000L;

    private final FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
    private RuleSettings settings = RuleSettings.defaults();
    private int clients;

    static long ms(long second) {
        return START_MS + 1000 * second;
    }

    static Instant instant(long second) {
        return Instant.ofEpochMilli(ms(second));
    }

    void rules(String yaml) {
        settings = RuleSettings.parse(yaml);
    }

    /** Starts a new instance, which pushes every 60 s from second 0. */
    Client client(String clientId) {
        return new Client(Records.of(++clients, clientId));
    }

    /** Adds a record of a broker for each value, one a minute from second 0. */
    void broker(int node, String metric, String values, String... attributes) {
        String[] each = values.split(" ");
        for (int i = 0; i < each.length; i++) {
            PushBytes push = PushBytes.cumulative(1, ms(60L * i));
            push.gauge("client_telemetry." + metric, Double.parseDouble(each[i]), attributes);
            fleet.add(Records.ofBroker(node).at(ms(60L * i), push.bytes()));
        }
    }

    void add(Observation observation) {
        fleet.add(observation);
    }

    void sample(long second, List<TopicSample> topics, List<GroupSample> groups, Transaction... transactions) {
        add(new ClusterSample(
                ms(second),
                groups.stream().map(GroupSample::id).collect(Collectors.toSet()),
                groups,
                topics.stream().map(TopicSample::name).collect(Collectors.toSet()),
                topics,
                List.of(transactions),
                List.of(),
                null));
    }

    static TopicSample topic(String name, PartitionSample... partitions) {
        return new TopicSample(name, name, List.of(partitions), Map.of());
    }

    static TopicSample topic(String name, long end) {
        return topic(name, new PartitionSample(0, 1, 0, end, end, Map.of(), null));
    }

    /** Returns a group that has committed in the first partition of a topic. */
    static GroupSample group(String id, String topic, long committed, String... members) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return new GroupSample(
                id,
                GroupType.CLASSIC,
                members.length == 0 ? GroupState.EMPTY : GroupState.STABLE,
                Stream.of(members)
                        .map(member -> new MemberSample(member, "", id, "10.0.0.1", List.of(partition)))
                        .toList(),
                Map.of(partition, committed));
    }

    Snapshot snapshot(long second) {
        fleet.add(new TopicStatus(ms(second), 0, 0, null));
        return fleet.snapshot(ms(second));
    }

    List<Report> reports(long second) {
        Examination examination = new Examination(snapshot(second), settings);
        Checks.examine(examination);
        assertThat(examination.errors()).isEmpty();
        return examination.reports();
    }

    List<Finding> findings(long second) {
        return reports(second).stream()
                .map(Report::finding)
                .sorted(Finding.WORST_FIRST)
                .toList();
    }

    Finding only(long second) {
        List<Finding> findings = findings(second);
        assertThat(findings).hasSize(1);
        return findings.get(0);
    }

    String verdicts(long second) {
        return findings(second).stream()
                .map(each -> each.severity() + " " + each.rule())
                .collect(Collectors.joining(", "));
    }

    /** One client instance. */
    final class Client {
        private final Records records;
        private final Map<String, String> resource = new HashMap<>();
        private int firstSecond;
        private int intervalSeconds = 60;
        private int done;
        private boolean closes;

        private Client(Records records) {
            this.records = records;
        }

        Client label(Label label, String value) {
            records.with(label, value);
            return this;
        }

        Client as(String user) {
            return label(Label.PRINCIPAL, "User:" + user);
        }

        Client resource(String key, String value) {
            resource.put(key, value);
            return this;
        }

        Client transactional(String id) {
            return resource("transactional_id", id);
        }

        Client member(String group, String memberId) {
            return resource("group_id", group).resource("group_member_id", memberId);
        }

        Client from(int second) {
            firstSecond = second;
            return this;
        }

        Client every(int seconds) {
            intervalSeconds = seconds;
            return this;
        }

        /** Makes the last push a terminating one. */
        Client closing() {
            closes = true;
            return this;
        }

        /**
         * Pushes signals such as {@code RECORDS_SENT=+600; TOPIC_ERRORS@orders=0 0 5}, and continues them if called again.
         * A list has one value for each push, and repeats its last. {@code +600} starts at 0 and rises with each push.
         * {@code @} names a topic or a broker.
         */
        void pushes(int count, String signals) {
            records.with("push_interval_ms", Integer.toString(1000 * intervalSeconds));
            for (int last = done + count - 1; done <= last; done++) {
                long timeMs = ms(firstSecond + (long) done * intervalSeconds);
                PushBytes push = PushBytes.cumulative(1, timeMs);
                resource.forEach(push::resource);
                for (String signal : signals.split("; ")) {
                    String[] name = signal.split("=")[0].split("@");
                    String[] attributes = name.length == 1
                            ? new String[0]
                            : new String[] {name[0].startsWith("NODE") ? "node_id" : "topic", name[1]};
                    push.with(Signal.valueOf(name[0]), value(signal.split("=")[1].split(" ")), attributes);
                }
                records.with("terminating", Boolean.toString(closes && done == last));
                fleet.add(records.at(timeMs, push.bytes()));
            }
        }

        private double value(String[] values) {
            String value = values[Math.min(done, values.length - 1)];
            return Double.parseDouble(value) * (value.startsWith("+") ? done : 1);
        }
    }
}
