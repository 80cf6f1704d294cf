/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Simulates the consumers of an application. By default, they are members of a classic group and commit after each poll. */
final class Application {
    private static final long SESSION_TIMEOUT_MS = 45 * SECOND;
    private static final long MAX_POLL_INTERVAL_MS = 5 * MINUTE;
    private static final long OFFSETS_RETENTION_MS = 7 * DAY;

    /** The records in a fetch of 1 MiB. The Java consumer returns all of them before it turns to the next partition. */
    private static final long FETCH_RECORDS = 5000;

    final List<Cursor> cursors = new ArrayList<>();
    Protocol protocol = Protocol.CLASSIC;
    Commits commits = Commits.EACH_POLL;
    boolean pushes = true;
    LongSupplier pushGapMs = () -> MINUTE;
    int replicas = 1;
    boolean exitsAtEnd;

    /** Whether a deployment may replace one consumer after the other, instead of all at once. */
    boolean rolls = true;

    /** Runs at each deployment. */
    Runnable deployment = this::replaceConsumers;

    double recordsPerSecond = 10_000;
    String groupId;
    UnaryOperator<String> clientIdOfGroup = group -> "consumer-" + group + "-1";

    /** Runs before each start, and applies the changes of a new release. */
    Runnable onStart = () -> {};

    private final Cluster cluster;
    private final Timeline time;
    private final Chance chance;
    private final List<Client> clients = new ArrayList<>();
    private @Nullable Stop stop;
    private boolean hasStarted;
    private long pausedUntilMs;
    private long rebalancingUntilMs;
    private long lastPollMs;
    private long lastReadMs;
    private double idleRatio = 1;
    /** The work that has been done on the next record, as a share of it. */
    private double partialRecord;

    private int fetched;
    private long fetchedRecords = FETCH_RECORDS;

    enum Protocol {
        CLASSIC,
        SHARE,
        /** The consumers assign partitions themselves, so the group has no members. */
        ASSIGN
    }

    enum Commits {
        EACH_POLL,
        /** Commits only in {@link #commit} and {@link #close}. */
        ON_REQUEST,
        NEVER
    }

    Application(Cluster cluster, String groupId, List<Log> logs) {
        this.cluster = cluster;
        this.groupId = groupId;
        time = cluster.time;
        chance = cluster.chance;
        logs.forEach(log -> cursors.add(new Cursor(log)));
    }

    /** Starts the application, and replaces its consumers every other day on average. */
    Application runsAsService() {
        start();
        time.every(() -> HOUR + chance.exponential(2 * DAY), this::deploy);
        return this;
    }

    private void deploy() {
        if (stop == null && isRunning()) {
            deployment.run();
        }
    }

    private void replaceConsumers() {
        if (protocol == Protocol.ASSIGN) {
            restart(chance.between(30 * SECOND, 90 * SECOND));
        } else if (!rolls || chance.oneIn(3)) {
            restart(chance.between(15 * SECOND, 75 * SECOND));
        } else {
            long delayMs = 0;
            for (Client client : clients) {
                time.after(delayMs, () -> replace(client));
                delayMs += chance.between(20 * SECOND, 60 * SECOND);
            }
        }
    }

    void restart(long downMs) {
        close();
        time.after(downMs, this::start);
    }

    /** Replaces one consumer in a rolling deployment. Some are killed, and stay members until their session times out. */
    private void replace(Client client) {
        if (stop != null || !clients.remove(client)) {
            return;
        }
        if (chance.oneIn(5)) {
            rebalancingUntilMs = time.nowMs() + SESSION_TIMEOUT_MS;
        } else {
            commit();
            client.close();
        }
        join();
    }

    void start() {
        if (isRunning() || stop == Stop.LEAVE) {
            return;
        }
        onStart.run();
        hasStarted = true;
        lastPollMs = time.nowMs();
        lastReadMs = time.nowMs();
        for (int i = 0; i < replicas; i++) {
            join();
        }
        if (stop == Stop.HANG) {
            time.after(MAX_POLL_INTERVAL_MS, this::leaveAfterHang);
        }
    }

    private void join() {
        clients.add(new Client(cluster, this, groupId, clientIdOfGroup.apply(groupId)));
        List<Cursor> subscribed =
                cursors.stream().filter(each -> each.subscribed).toList();
        for (int i = 0; i < clients.size(); i++) {
            int member = i;
            clients.get(i)
                    .assign(subscribed.stream()
                            .filter(each ->
                                    protocol == Protocol.SHARE || each.log.id.partition() % clients.size() == member)
                            .toList());
        }
        rebalancingUntilMs = Math.max(rebalancingUntilMs, time.nowMs() + chance.between(SECOND, 6 * SECOND));
    }

    void close() {
        if (stop != Stop.HANG) {
            commit();
            clients.forEach(Client::close);
            clients.clear();
        }
    }

    /** Switches to a new group id and starts at the end offsets. The old group stays until its offsets expire. */
    void moveTo(String newGroupId) {
        GroupSample old = sample();
        if (old != null) {
            cluster.retain(old, OFFSETS_RETENTION_MS);
        }
        groupId = newGroupId;
        for (Cursor cursor : cursors) {
            cursor.position = cursor.log.end;
            cursor.committed = cursor.log.end;
        }
    }

    void stop(Stop how) {
        stop = how;
        switch (how) {
            case HANG -> time.after(MAX_POLL_INTERVAL_MS, this::leaveAfterHang);
            case LEAVE -> close();
            case ONE_PARTITION -> cursors.get(0).stuck = true;
        }
    }

    /** The heartbeat thread of a classic consumer leaves the group and stops pushing, but the process keeps running. */
    private void leaveAfterHang() {
        if (protocol == Protocol.CLASSIC && isRunning()) {
            clients.clear();
            stop = Stop.LEAVE;
        }
    }

    void pause(long durationMs) {
        pausedUntilMs = Math.max(pausedUntilMs, time.nowMs() + durationMs);
    }

    /** Does the work of one step. */
    void work() {
        long nowMs = time.nowMs();
        if (isRunning() && stop != Stop.HANG) {
            lastPollMs = nowMs;
            if (cluster.isUp() && nowMs >= Math.max(pausedUntilMs, rebalancingUntilMs)) {
                poll();
            }
        }
        // Without a heartbeat thread, only a poll sends a push.
        if (stop != Stop.HANG || protocol != Protocol.ASSIGN) {
            clients.forEach(Client::pushIfDue);
        }
    }

    private void poll() {
        partialRecord += recordsPerSecond * Cluster.STEP_MS / SECOND;
        long capacity = (long) partialRecord;
        partialRecord -= capacity;
        long left = capacity;
        for (int idle = 0; left > 0 && idle < cursors.size(); ) {
            long records = cursors.get(fetched).read(Math.min(left, fetchedRecords));
            left -= records;
            fetchedRecords -= records;
            idle = records == 0 ? idle + 1 : 0;
            if (left > 0 || fetchedRecords == 0) {
                fetched = (fetched + 1) % cursors.size();
                // A fetch returns only the records that exist when it is made.
                Cursor next = cursors.get(fetched);
                fetchedRecords = Math.max(1, Math.min(FETCH_RECORDS, next.log.lastStable() - next.position));
            }
        }
        idleRatio = (double) left / Math.max(1, capacity);
        if (left < capacity) {
            lastReadMs = time.nowMs();
            for (Client client : clients) {
                client.count((capacity - left) / clients.size(), 0);
            }
        }
        if (commits == Commits.EACH_POLL) {
            commit();
        }
        if (exitsAtEnd && hasCaughtUp()) {
            time.after(chance.between(0, 5 * SECOND), this::close);
        }
    }

    void commit() {
        if (isRunning() && stop != Stop.HANG && commits != Commits.NEVER && cluster.isUp()) {
            cursors.forEach(Cursor::commit);
            clients.forEach(client -> client.count(0, 1));
        }
    }

    boolean isRunning() {
        return !clients.isEmpty();
    }

    boolean hasCaughtUp() {
        return cursors.stream().allMatch(Cursor::isAtEnd);
    }

    long idleMs() {
        return time.nowMs() - lastReadMs;
    }

    long secondsSincePoll() {
        return (time.nowMs() - lastPollMs) / SECOND;
    }

    double idleRatio() {
        return idleRatio;
    }

    /** Returns the group as the Admin API describes it, if it exists. */
    @Nullable
    GroupSample sample() {
        boolean hasMembers = isRunning() && protocol != Protocol.ASSIGN;
        boolean hasOffsets = hasStarted && commits != Commits.NEVER;
        if (!hasMembers && !hasOffsets) {
            return null;
        }
        boolean rebalancing = protocol == Protocol.CLASSIC && time.nowMs() < rebalancingUntilMs;
        List<MemberSample> members = new ArrayList<>();
        GroupState state = GroupState.EMPTY;
        if (hasMembers) {
            clients.forEach(client -> members.add(client.sample(rebalancing)));
            state = rebalancing ? GroupState.PREPARING_REBALANCE : GroupState.STABLE;
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (hasOffsets) {
            cursors.forEach(cursor -> offsets.put(cursor.log.id, cursor.committed));
        }
        if (protocol != Protocol.SHARE) {
            return new GroupSample(groupId, GroupType.CLASSIC, state, members, offsets);
        }
        Map<TopicPartition, Long> lags = new HashMap<>();
        cursors.forEach(cursor -> lags.put(cursor.log.id, cursor.log.end - cursor.committed));
        return new GroupSample(groupId, GroupType.SHARE, state, members, offsets, lags);
    }
}
