/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.simulation.Reader.Commits;
import dev.clienttelemetry.cli.simulation.Reader.Protocol;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;

/** The kinds of healthy readers. Each draws its rates and periods from the seed. */
enum Kind {
    STEADY(10 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            reader.replicas = 2;
            return reader.runsAsService();
        }
    },

    STEADY_WITHOUT_PUSHES(10 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = STEADY.create(cluster);
            reader.pushes = false;
            return reader;
        }
    },

    /** Busy 85 % of the time. The load changes each minute, and often exceeds the capacity. */
    BUSY(10 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            double capacity = cluster.chance.magnitude(10, 200);
            Rate rate = new Rate();
            cluster.time.every(() -> MINUTE, () -> rate.value = capacity * cluster.chance.between(50, 120) / 100);
            Reader reader = billing(cluster, rate);
            reader.recordsPerSecond = capacity;
            return reader.runsAsService();
        }
    },

    /** A daily import leaves a backlog of 5 to 60 minutes, which the consumer reads one fetch after the other. */
    CATCHING_UP(DAY, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            double capacity = cluster.chance.magnitude(20, 100);
            Reader reader = billing(cluster, daily(cluster, capacity / 5));
            reader.recordsPerSecond = capacity;
            eachDay(cluster, () -> {
                long records = (long) (capacity * cluster.chance.between(300, 3600)) / reader.cursors.size();
                reader.cursors.forEach(cursor -> cursor.log.append(records));
            });
            return reader.runsAsService();
        }
    },

    /** A sink that commits after each file, every 2 to 15 minutes. */
    RARE_COMMITS(16 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
            reader.commits = Commits.ON_REQUEST;
            long periodMs = cluster.chance.between(2, 15) * MINUTE;
            cluster.time.every(() -> periodMs + cluster.chance.between(0, 20 * SECOND), reader::commit);
            return reader.runsAsService();
        }
    },

    RARE_COMMITS_WITHOUT_PUSHES(16 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = RARE_COMMITS.create(cluster);
            reader.pushes = false;
            return reader;
        }
    },

    /** Reads sparse transactions. Their markers stay as lag: one, or two if two producers overlap. */
    EXACTLY_ONCE(10 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(0.01, 1)));
            reader.cursors.forEach(cursor -> cursor.log.endsWritesWith(() -> cluster.chance.oneIn(20) ? 2 : 1));
            return reader.runsAsService();
        }
    },

    /** Commits at each checkpoint. Its group has no members. */
    FLINK(11 * MINUTE, Stop.HANG, Stop.LEAVE) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = flink(cluster, Commits.ON_REQUEST);
            eachCheckpoint(cluster, reader::commit);
            return reader.runsAsService();
        }
    },

    /** Known only by pushes. A hang ends them, which cannot be told from the end of its telemetry. */
    FLINK_WITHOUT_CHECKPOINTS(10 * MINUTE, Stop.LEAVE) {
        @Override
        Reader create(Cluster cluster) {
            return flink(cluster, Commits.NEVER).runsAsService();
        }
    },

    /** Reads committed records of a Flink job, whose transaction is open from one checkpoint to the next. */
    BEHIND_FLINK(11 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
            List<TopicPartition> partitions =
                    reader.cursors.stream().map(cursor -> cursor.log.id).toList();
            Runnable nextTransaction = () -> {
                reader.cursors.forEach(cursor -> cursor.log.openFrom = ++cursor.log.end);
                int id = cluster.nextNumber();
                cluster.transactions = List.of(new Transaction(
                        "enrich-0-" + id, TransactionState.ONGOING, id, cluster.time.nowMs(), HOUR, partitions));
            };
            nextTransaction.run();
            eachCheckpoint(cluster, nextTransaction);
            return reader.runsAsService();
        }
    },

    /** Spring's retry topic with a delay of 2 or 4 minutes, and a record or two a minute. */
    RETRY_TOPIC(15 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            return retries(cluster, cluster.chance.between(1, 2) * 2 * MINUTE, cluster.chance.magnitude(1, 2) / 60);
        }
    },

    /** A retry topic with a delay of 10 to 30 minutes, and one to ten records an hour. */
    SPARSE_RETRY_TOPIC(12 * HOUR, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            return retries(cluster, cluster.chance.between(10, 30) * MINUTE, cluster.chance.magnitude(1, 10) / 3600);
        }
    },

    /** Drains its topic and exits. Its pod needs a varying time to start. */
    JOB_EVERY_5_MINUTES(6 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = job(cluster, 30);
            cluster.time.every(
                    () -> 5 * MINUTE,
                    () -> cluster.time.after(cluster.chance.between(2 * SECOND, 30 * SECOND), reader::start));
            return reader;
        }
    },

    NIGHTLY_JOB(DAY + HOUR, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = job(cluster, 50);
            eachDay(cluster, reader::start);
            return reader;
        }
    },

    /** KEDA's defaults: it checks the lag every 30 s, and waits five minutes before it removes the last pod. */
    SCALES_TO_ZERO(6 * HOUR, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Chance chance = cluster.chance;
            Rate rate = new Rate();
            cluster.time.every(() -> 30 * MINUTE + chance.exponential(90 * MINUTE), () -> {
                rate.value = chance.magnitude(0.1, 20);
                cluster.time.after(chance.between(MINUTE, 30 * MINUTE), () -> rate.value = 0);
            });
            Reader reader = billing(cluster, rate);
            reader.start();
            scale(cluster, reader);
            return reader;
        }

        @Override
        String helpfulRules() {
            return "rules: {partition-stuck: {stall-seconds: 240}}";
        }

        private void scale(Cluster cluster, Reader reader) {
            long delayMs = 30 * SECOND;
            if (reader.isRunning() && reader.hasCaughtUp() && reader.idleMs() >= 5 * MINUTE) {
                reader.close();
            } else if (!reader.isRunning() && !reader.hasCaughtUp()) {
                // One pod in ten has to wait for a new node.
                delayMs = cluster.chance.oneIn(10)
                        ? cluster.chance.between(90 * SECOND, 3 * MINUTE)
                        : cluster.chance.between(10 * SECOND, 45 * SECOND);
                cluster.time.after(delayMs, reader::start);
            }
            cluster.time.after(delayMs, () -> scale(cluster, reader));
        }
    },

    IDLE_AT_NIGHT(DAY, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            double rate = cluster.chance.magnitude(0.1, 100);
            return billing(cluster, () -> cluster.time.nowMs() % DAY < 10 * HOUR ? 0 : rate)
                    .runsAsService();
        }
    },

    /** Fills a cache, and takes a new group id at each start. */
    RANDOM_GROUP_ID(10 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            reader.onStart = () -> reader.moveTo("cache-" + cluster.chance.uuid());
            reader.rolls = false;
            return reader.runsAsService();
        }
    },

    /** Someone watches a topic for up to three hours, every other day. Some of these consumers commit. */
    CONSOLE_CONSUMER(0) {
        @Override
        Reader create(Cluster cluster) {
            Chance chance = cluster.chance;
            Reader reader = billing(cluster, daily(cluster, chance.magnitude(0.5, 500)));
            reader.clientIdOfGroup = group -> "console-consumer";
            reader.onStart = () -> {
                reader.moveTo("console-consumer-" + chance.between(0, 99_999));
                reader.commits = chance.oneIn(2) ? Commits.EACH_POLL : Commits.NEVER;
                cluster.time.after((long) chance.magnitude(MINUTE, 3 * HOUR), reader::close);
            };
            reader.start();
            cluster.time.every(() -> chance.exponential(2 * DAY), reader::start);
            return reader;
        }
    },

    /** Each release drops the second topic, or reads it again from its old offsets. */
    DROPS_A_TOPIC(10 * MINUTE, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            List<Cursor> refunds = cluster.topic("refunds", daily(cluster, 2)).stream()
                    .map(Cursor::new)
                    .toList();
            reader.cursors.addAll(refunds);
            reader.runsAsService();
            reader.onStart = () -> refunds.forEach(cursor -> cursor.subscribed = !cursor.subscribed);
            reader.rolls = false;
            return reader;
        }
    },

    /** Commits nothing, and pushes only while it polls, every 1 to 3 minutes. A hang ends the pushes. */
    SPARK(10 * MINUTE, Stop.LEAVE) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
            reader.protocol = Protocol.ASSIGN;
            reader.commits = Commits.NEVER;
            reader.pushGapMs = () -> cluster.chance.between(MINUTE, 3 * MINUTE);
            reader.onStart = () -> reader.groupId = "spark-kafka-source-" + cluster.chance.uuid() + "-1-executor";
            // A micro-batch reads up to the end offsets that the driver saw when it planned the batch.
            long triggerMs = cluster.chance.between(10, 60) * SECOND;
            cluster.time.every(() -> triggerMs, () -> reader.cursors.forEach(cursor -> cursor.due = cursor.log.end));
            return reader.runsAsService();
        }
    },

    SHARE_GROUP(10 * MINUTE, Stop.HANG, Stop.LEAVE) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            reader.protocol = Protocol.SHARE;
            reader.replicas = 2;
            return reader.runsAsService();
        }
    },

    /** Processes each record 15 minutes to 4 hours after it was produced. The load changes every ten minutes. */
    FIXED_DELAY(4 * HOUR, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            DoubleSupplier daily = daily(cluster, cluster.chance.magnitude(0.5, 500));
            Rate share = new Rate();
            share.value = 1;
            cluster.time.every(() -> 10 * MINUTE, () -> share.value = cluster.chance.between(50, 150) / 100.0);
            return delayed(
                    cluster,
                    (long) cluster.chance.magnitude(15 * MINUTE, 4 * HOUR),
                    () -> share.value * daily.getAsDouble());
        }

        /** Until its first records are due, a new consumer cannot be told from one that is stuck. */
        @Override
        long headStartMs() {
            return 5 * HOUR;
        }
    },

    /** Receives 1.4 to 1.6 times its capacity for an hour each day, and ends up about half an hour behind. */
    DAILY_PEAK(DAY + 4 * HOUR, Stop.values()) {
        @Override
        Reader create(Cluster cluster) {
            double capacity = cluster.chance.magnitude(20, 200);
            DoubleSupplier usual = daily(cluster, capacity / 3);
            Rate peak = new Rate();
            eachDay(cluster, () -> {
                peak.value = capacity * cluster.chance.between(140, 160) / 100;
                cluster.time.after(HOUR, () -> peak.value = 0);
            });
            Reader reader = billing(cluster, () -> Math.max(peak.value, usual.getAsDouble()));
            reader.recordsPerSecond = capacity;
            return reader.runsAsService();
        }
    },

    /** Every three days on average, an operator resets the offsets by 1 to 24 hours. It reads 2 to 10 times its input. */
    BACKFILL(10 * MINUTE) {
        @Override
        Reader create(Cluster cluster) {
            Chance chance = cluster.chance;
            double rate = chance.magnitude(20, 200);
            Reader reader = billing(cluster, daily(cluster, rate));
            reader.recordsPerSecond = rate * chance.magnitude(2, 10);
            cluster.time.every(() -> DAY + chance.exponential(2 * DAY), () -> {
                long records = (long) (rate * chance.between(HOUR, DAY) / SECOND) / reader.cursors.size();
                reader.restart(chance.between(30 * SECOND, 75 * SECOND));
                reader.cursors.forEach(cursor -> cursor.rewind(cursor.committed - records));
            });
            return reader.runsAsService();
        }
    },

    /** Each deployment stops all consumers for two to five minutes. */
    SLOW_DEPLOYMENTS(10 * MINUTE) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = STEADY.create(cluster);
            reader.deployment = () -> reader.restart(cluster.chance.between(2 * MINUTE, 5 * MINUTE));
            return reader;
        }

        @Override
        String helpfulRules() {
            return "rules: {partition-stuck: {stall-seconds: 360}}";
        }
    },

    /** Each deployment starts the other one of two groups. Both run for one to six hours, and then the old one stops. */
    BLUE_GREEN(10 * MINUTE) {
        @Override
        Reader create(Cluster cluster) {
            List<Log> logs = cluster.topic("orders", daily(cluster, cluster.chance.magnitude(0.5, 500)));
            Reader reader = new Reader(cluster, "billing-blue", logs);
            reader.clientIdOfGroup = group -> "billing";
            reader.deployment = () -> {
                Reader old = new Reader(cluster, reader.groupId, logs);
                old.clientIdOfGroup = reader.clientIdOfGroup;
                reader.close();
                cluster.predecessors.forEach(Reader::close);
                cluster.predecessors.clear();
                cluster.predecessors.add(old);
                reader.groupId = old.groupId.endsWith("blue") ? "billing-green" : "billing-blue";
                old.start();
                reader.start();
                cluster.time.after(cluster.chance.between(HOUR, 6 * HOUR), old::close);
            };
            return reader.runsAsService();
        }

        @Override
        String helpfulRules() {
            return "silence: [{rule: group-empty, group: billing-*}]";
        }
    },

    /** Is stopped from Saturday to Monday, while its topic still receives records. */
    RESTS_AT_WEEKENDS(10 * MINUTE) {
        @Override
        Reader create(Cluster cluster) {
            Reader reader = STEADY.create(cluster);
            // Day 0 of the epoch was a Thursday.
            cluster.time.every(() -> 7 * DAY - (cluster.time.nowMs() - 2 * DAY) % (7 * DAY), () -> {
                reader.close();
                cluster.time.after(2 * DAY, reader::start);
            });
            return reader;
        }

        @Override
        String helpfulRules() {
            return "overrides: [{group: billing, max-lag: 50h}]";
        }
    };

    /** Two of the longest cycles that this kind can have. */
    final long learningMs;

    final List<Stop> stops;

    /** A rate that events change. */
    private static final class Rate implements DoubleSupplier {
        private double value;

        @Override
        public double getAsDouble() {
            return value;
        }
    }

    Kind(long cycleMs, Stop... stops) {
        this.learningMs = 2 * cycleMs;
        this.stops = List.of(stops);
    }

    /** Creates the topics and the reader, and schedules all that they do. */
    abstract Reader create(Cluster cluster);

    /** Returns the rules file with which this kind meets the goal for false pages, or "" if the defaults must meet it. */
    String helpfulRules() {
        return "";
    }

    /** Returns how long the application has been running when the console starts. */
    long headStartMs() {
        return 0;
    }

    private static Reader billing(Cluster cluster, DoubleSupplier recordsPerSecond) {
        return new Reader(cluster, "billing", cluster.topic("orders", recordsPerSecond));
    }

    /** Returns a rate that goes from half of its mean at midnight to one and a half at noon. */
    private static DoubleSupplier daily(Cluster cluster, double mean) {
        return () -> mean * (1.5 - 2 * Math.abs((double) (cluster.time.nowMs() % DAY) / DAY - 0.5));
    }

    /** Runs an action between two and three o'clock. */
    private static void eachDay(Cluster cluster, Runnable action) {
        Timeline time = cluster.time;
        time.every(
                () -> DAY - (time.nowMs() - 2 * HOUR) % DAY, () -> time.after(cluster.chance.between(0, HOUR), action));
    }

    private static Reader flink(Cluster cluster, Commits commits) {
        Reader reader = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
        reader.protocol = Protocol.ASSIGN;
        reader.commits = commits;
        reader.clientIdOfGroup = group -> group + "-0";
        return reader;
    }

    /** Runs an action every 1 to 10 minutes. Checkpoints take a varying time, and one in a thousand fails. */
    private static void eachCheckpoint(Cluster cluster, Runnable action) {
        Chance chance = cluster.chance;
        long periodMs = chance.between(1, 10) * MINUTE;
        cluster.time.every(() -> periodMs, () -> {
            if (!chance.oneIn(1000)) {
                cluster.time.after((long) chance.magnitude(SECOND, 30 * SECOND), action);
            }
        });
    }

    private static Reader retries(Cluster cluster, long delayMs, double recordsPerSecond) {
        return delayed(cluster, delayMs, () -> recordsPerSecond);
    }

    private static Reader delayed(Cluster cluster, long delayMs, DoubleSupplier recordsPerSecond) {
        Reader reader = billing(cluster, recordsPerSecond);
        for (Cursor cursor : reader.cursors) {
            cursor.due = cursor.position;
            cursor.seeksBack = true;
            cluster.time.every(() -> Cluster.STEP_MS, () -> {
                long end = cursor.log.end;
                cluster.time.after(delayMs, () -> cursor.due = end);
            });
        }
        return reader.runsAsService();
    }

    /** Returns a reader that is so many times faster than the producers, and exits when it has caught up. */
    private static Reader job(Cluster cluster, int speed) {
        double rate = cluster.chance.magnitude(1, 100);
        Reader reader = billing(cluster, daily(cluster, rate));
        reader.recordsPerSecond = speed * rate;
        reader.exitsAtEnd = true;
        reader.start();
        return reader;
    }
}
