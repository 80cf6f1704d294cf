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
import dev.clienttelemetry.cli.simulation.Application.Protocol;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Simulates one consumer instance, which pushes the same metrics as the Java client. */
final class Client {
    private static final String PRINCIPAL = "User:shop";

    private final Cluster cluster;
    private final Application application;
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

    Client(Cluster cluster, Application application, String groupId, String clientId) {
        this.cluster = cluster;
        this.application = application;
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
            nextPushMs = cluster.time.nowMs() + application.pushGapMs.getAsLong();
            push();
        }
    }

    void close() {
        records.with("terminating", "true");
        push();
    }

    private void push() {
        if (!application.pushes || !cluster.isUp()) {
            return;
        }
        long nowMs = cluster.time.nowMs();
        PushBytes push =
                PushBytes.delta(lastPushMs, nowMs).resource("group_id", groupId).with(Signal.START_TIME, startMs);
        if (application.protocol != Protocol.ASSIGN) {
            push.resource("group_member_id", memberId);
        }
        if (application.protocol == Protocol.SHARE) {
            push.with(Signal.SHARE_RECORDS, consumed)
                    .gauge("org.apache.kafka.consumer.share.last.poll.seconds.ago", application.secondsSincePoll());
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
                .with(Signal.LAST_POLL, application.secondsSincePoll())
                .with(Signal.POLL_IDLE, application.idleRatio());
        if (application.protocol != Protocol.ASSIGN) {
            push.with(Signal.REBALANCES, rebalances).with(Signal.ASSIGNED_PARTITIONS, assignment.size());
        }
        for (Cursor cursor : assignment) {
            String[] partition = {"topic", cursor.log.id.topic(), "partition", "" + cursor.log.id.partition()};
            cursor.pushed = cursor.position;
            push.with(Signal.LEAD, cursor.lead, partition).with(Signal.LAG, cursor.lag, partition);
        }
    }
}
