/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.simulation.Reader.Protocol;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** One consumer instance, from its start to its end. It pushes what the Java client pushes. */
final class Client {
    private static final String PRINCIPAL = "User:shop";

    private final Cluster cluster;
    private final Reader reader;
    private final String groupId;
    private final String clientId;
    private final String memberId;
    private final String host;
    private final Records records;
    private final long startMs;
    private long lastPushMs;
    private long nextPushMs;
    private long consumed;
    private long commits;
    private long rebalances;
    private List<Cursor> assignment = List.of();

    Client(Cluster cluster, Reader reader, String groupId, String clientId) {
        this.cluster = cluster;
        this.reader = reader;
        this.groupId = groupId;
        this.clientId = clientId;
        int number = cluster.nextNumber();
        memberId = clientId + "-" + cluster.chance.uuid();
        host = "10.0." + number / 256 % 256 + "." + number % 256;
        records = Records.of(number, clientId)
                .with(Label.PRINCIPAL, PRINCIPAL)
                .with(Label.CLIENT_SOURCE_ADDRESS, host)
                .with(
                        Label.CLIENT_APPLICATION,
                        ApplicationRules.BUILT_IN
                                .match(clientId, groupId, PRINCIPAL)
                                .name())
                .with("push_interval_ms", Long.toString(MINUTE));
        startMs = cluster.time.nowMs();
        lastPushMs = startMs;
        // KIP-714 spreads the first push over 0.5 to 1.5 intervals.
        nextPushMs = startMs + cluster.chance.between(30 * SECOND, 90 * SECOND);
    }

    void assign(List<Cursor> cursors) {
        assignment = cursors;
        rebalances++;
    }

    void count(long records, long commitRequests) {
        consumed += records;
        commits += commitRequests;
    }

    MemberSample sample(boolean rebalancing) {
        List<TopicPartition> partitions = new ArrayList<>();
        if (!rebalancing) {
            assignment.forEach(cursor -> partitions.add(cursor.log.id));
        }
        return new MemberSample(memberId, "", clientId, host, partitions);
    }

    void pushIfDue() {
        // The clock advances in steps, so a push goes out in the nearest one.
        if (cluster.time.nowMs() + Cluster.STEP_MS / 2 >= nextPushMs) {
            nextPushMs = cluster.time.nowMs() + reader.pushGapMs.getAsLong();
            push();
        }
    }

    void close() {
        records.with("terminating", "true");
        push();
    }

    private void push() {
        if (!reader.pushes || !cluster.isUp()) {
            return;
        }
        long nowMs = cluster.time.nowMs();
        PushBytes push =
                PushBytes.delta(lastPushMs, nowMs).resource("group_id", groupId).with(Signal.START_TIME, startMs);
        if (reader.protocol != Protocol.ASSIGN) {
            push.resource("group_member_id", memberId);
        }
        if (reader.protocol == Protocol.SHARE) {
            push.with(Signal.SHARE_RECORDS, consumed)
                    .gauge("org.apache.kafka.consumer.share.last.poll.seconds.ago", reader.secondsSincePoll());
        } else {
            addConsumerMetrics(push);
        }
        cluster.publish(records.at(nowMs, push.bytes()));
        lastPushMs = nowMs;
        consumed = 0;
        commits = 0;
        rebalances = 0;
    }

    private void addConsumerMetrics(PushBytes push) {
        push.with(Signal.RECORDS_CONSUMED, consumed)
                .with(Signal.COMMITS, commits)
                .with(Signal.LAST_POLL, reader.secondsSincePoll())
                .with(Signal.POLL_IDLE, reader.idleRatio());
        if (reader.protocol != Protocol.ASSIGN) {
            push.with(Signal.REBALANCES, rebalances).with(Signal.ASSIGNED_PARTITIONS, assignment.size());
        }
        for (Cursor cursor : assignment) {
            String[] partition = {"topic", cursor.log.id.topic(), "partition", "" + cursor.log.id.partition()};
            cursor.pushed = cursor.position;
            push.with(Signal.LEAD, cursor.lead, partition).with(Signal.LAG, cursor.lag, partition);
        }
    }
}
