/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.simulation.Application.Commits;
import dev.clienttelemetry.cli.simulation.Application.Protocol;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;

/** The kinds of healthy consumers. Each kind draws its rates and periods from the seed. */
enum Kind {
    STEADY(10 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            application.replicas = 2;
            return application.runsAsService();
        }
    },

    STEADY_WITHOUT_PUSHES(10 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = STEADY.create(cluster);
            application.pushes = false;
            return application;
        }
    },

    /** Is busy 85 % of the time. The load changes each minute, and often exceeds the capacity. */
    BUSY(10 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            double capacity = cluster.chance.magnitude(10, 200);
            Rate rate = new Rate();
            cluster.time.every(() -> MINUTE, () -> rate.value = capacity * cluster.chance.between(50, 120) / 100);
            Application application = billing(cluster, rate);
            application.recordsPerSecond = capacity;
            return application.runsAsService();
        }
    },

    /** A daily import leaves a backlog of 5 to 60 minutes, which the consumer reads one fetch after the other. */
    CATCHING_UP(DAY, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            double capacity = cluster.chance.magnitude(20, 100);
            Application application = billing(cluster, daily(cluster, capacity / 5));
            application.recordsPerSecond = capacity;
            eachDay(cluster, () -> {
                long records = (long) (capacity * cluster.chance.between(300, 3600)) / application.cursors.size();
                application.cursors.forEach(cursor -> cursor.log.append(records));
            });
            return application.runsAsService();
        }
    },

    /** A sink that commits after each file, every 2 to 15 minutes. */
    RARE_COMMITS(16 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
            application.commits = Commits.ON_REQUEST;
            long periodMs = cluster.chance.between(2, 15) * MINUTE;
            cluster.time.every(() -> periodMs + cluster.chance.between(0, 20 * SECOND), application::commit);
            return application.runsAsService();
        }
    },

    RARE_COMMITS_WITHOUT_PUSHES(16 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = RARE_COMMITS.create(cluster);
            application.pushes = false;
            return application;
        }
    },

    /** Like the S3 connector with flush.size, commits a partition after a number of records, which takes 5 to 40 minutes on average. */
    COMMITS_BY_RECORDS(DAY, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            double rate = cluster.chance.magnitude(5, 500);
            Application application = billing(cluster, daily(cluster, rate));
            long records = (long) (rate * cluster.chance.between(300, 2400)) / application.cursors.size();
            application.commits = Commits.ON_REQUEST;
            application.pushes = false;
            cluster.time.every(() -> Cluster.STEP_MS, () -> application.cursors.stream()
                    .filter(cursor -> cursor.position - cursor.committed >= records)
                    .forEach(Cursor::commit));
            return application.runsAsService();
        }
    },

    /** Each record is a job of 90 s on average, and a job arrives every ten minutes. */
    LONG_JOBS(6 * HOUR, Stop.HANG, Stop.LEAVE) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, 1.0 / 600));
            application.recordsPerSecond = 1.0 / 90;
            return application.runsAsService();
        }
    },

    /** Consumes rare transactions. Their markers leave a lag of 1, or of 2 if two producers overlap. */
    EXACTLY_ONCE(10 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(0.01, 1)));
            application.cursors.forEach(cursor -> cursor.log.endsWritesWith(() -> cluster.chance.oneIn(20) ? 2 : 1));
            return application.runsAsService();
        }
    },

    /** Commits at each checkpoint. Its group has no members. */
    FLINK(11 * MINUTE, Stop.HANG, Stop.LEAVE) {
        @Override
        Application create(Cluster cluster) {
            Application application = flink(cluster, Commits.ON_REQUEST);
            eachCheckpoint(cluster, application::commit);
            return application.runsAsService();
        }
    },

    /** Is visible only through its pushes. A hang stops them, which looks as if telemetry had been disabled. */
    FLINK_WITHOUT_CHECKPOINTS(10 * MINUTE, Stop.LEAVE) {
        @Override
        Application create(Cluster cluster) {
            return flink(cluster, Commits.NEVER).runsAsService();
        }
    },

    /** Consumes the committed output of a Flink job, whose transaction is open from one checkpoint to the next. */
    BEHIND_FLINK(11 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
            List<TopicPartition> partitions =
                    application.cursors.stream().map(cursor -> cursor.log.id).toList();
            Runnable nextTransaction = () -> {
                application.cursors.forEach(cursor -> cursor.log.openFrom = ++cursor.log.end);
                int id = cluster.nextNumber();
                cluster.transactions = List.of(new Transaction(
                        "enrich-0-" + id, TransactionState.ONGOING, id, cluster.time.nowMs(), HOUR, partitions));
            };
            nextTransaction.run();
            eachCheckpoint(cluster, nextTransaction);
            return application.runsAsService();
        }
    },

    /** Spring's retry topic with a delay of 2 or 4 minutes, and a record or two a minute. */
    RETRY_TOPIC(15 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            return retries(cluster, cluster.chance.between(1, 2) * 2 * MINUTE, cluster.chance.magnitude(1, 2) / 60);
        }
    },

    /** A retry topic with a delay of 10 to 30 minutes, and one to ten records an hour. */
    SPARSE_RETRY_TOPIC(12 * HOUR, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            return retries(cluster, cluster.chance.between(10, 30) * MINUTE, cluster.chance.magnitude(1, 10) / 3600);
        }

        @Override
        String helpfulRules() {
            return "overrides: [{group: billing, max-lag: 1h}]";
        }
    },

    /** Drains its topic and exits. Its pod needs a varying time to start. */
    JOB_EVERY_5_MINUTES(6 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = job(cluster, 30);
            cluster.time.every(
                    () -> 5 * MINUTE,
                    () -> cluster.time.after(cluster.chance.between(2 * SECOND, 30 * SECOND), application::start));
            return application;
        }
    },

    HOURLY_JOB(HOUR + 5 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = job(cluster, 10);
            cluster.time.every(
                    () -> HOUR, () -> cluster.time.after(cluster.chance.between(0, 5 * MINUTE), application::start));
            return application;
        }
    },

    /** Is stopped from 20:00 to 7:00, while its topic still receives records. */
    OFF_AT_NIGHT(DAY + 4 * HOUR) {
        @Override
        Application create(Cluster cluster) {
            Application application = STEADY.create(cluster);
            cluster.time.every(() -> DAY - (cluster.time.nowMs() - 20 * HOUR) % DAY, () -> {
                application.close();
                cluster.time.after(11 * HOUR, application::start);
            });
            return application;
        }
    },

    NIGHTLY_JOB(DAY + HOUR, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = job(cluster, 50);
            eachDay(cluster, application::start);
            return application;
        }
    },

    /** Uses KEDA's defaults: the lag is checked every 30 s, and the last pod is removed after five idle minutes. */
    SCALES_TO_ZERO(6 * HOUR, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Chance chance = cluster.chance;
            Rate rate = new Rate();
            cluster.time.every(() -> 30 * MINUTE + chance.exponential(90 * MINUTE), () -> {
                rate.value = chance.magnitude(0.1, 20);
                cluster.time.after(chance.between(MINUTE, 30 * MINUTE), () -> rate.value = 0);
            });
            Application application = billing(cluster, rate);
            application.start();
            scale(cluster, application);
            return application;
        }

        @Override
        String helpfulRules() {
            return "rules: {partition-stuck: {stall-seconds: 240}}";
        }

        private void scale(Cluster cluster, Application application) {
            long delayMs = 30 * SECOND;
            if (application.isRunning() && application.hasCaughtUp() && application.idleMs() >= 5 * MINUTE) {
                application.close();
            } else if (!application.isRunning() && !application.hasCaughtUp()) {
                // One pod in ten has to wait for a new node.
                delayMs = cluster.chance.oneIn(10)
                        ? cluster.chance.between(90 * SECOND, 3 * MINUTE)
                        : cluster.chance.between(10 * SECOND, 45 * SECOND);
                cluster.time.after(delayMs, application::start);
            }
            cluster.time.after(delayMs, () -> scale(cluster, application));
        }
    },

    IDLE_AT_NIGHT(DAY, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            double rate = cluster.chance.magnitude(0.1, 100);
            return billing(cluster, () -> cluster.time.nowMs() % DAY < 10 * HOUR ? 0 : rate)
                    .runsAsService();
        }
    },

    /** Fills a cache, and takes a new group id at each start. */
    RANDOM_GROUP_ID(10 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            application.onStart = () -> application.moveTo("cache-" + cluster.chance.uuid());
            application.rolls = false;
            return application.runsAsService();
        }
    },

    /** Someone watches a topic for up to three hours, every other day. Some of these consumers commit. */
    CONSOLE_CONSUMER(0) {
        @Override
        Application create(Cluster cluster) {
            Chance chance = cluster.chance;
            Application application = billing(cluster, daily(cluster, chance.magnitude(0.5, 500)));
            application.clientIdOfGroup = group -> "console-consumer";
            application.onStart = () -> {
                application.moveTo("console-consumer-" + chance.between(0, 99_999));
                application.commits = chance.oneIn(2) ? Commits.EACH_POLL : Commits.NEVER;
                cluster.time.after((long) chance.magnitude(MINUTE, 3 * HOUR), application::close);
            };
            application.start();
            cluster.time.every(() -> chance.exponential(2 * DAY), application::start);
            return application;
        }
    },

    /** Releases alternately drop the second topic, and subscribe to it again from its old offsets. */
    DROPS_A_TOPIC(10 * MINUTE, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            List<Cursor> refunds = cluster.topic("refunds", daily(cluster, 2)).stream()
                    .map(Cursor::new)
                    .toList();
            application.cursors.addAll(refunds);
            application.runsAsService();
            application.onStart = () -> refunds.forEach(cursor -> cursor.subscribed = !cursor.subscribed);
            application.rolls = false;
            return application;
        }
    },

    /** Commits nothing, and pushes only while it polls, every 1 to 3 minutes. A hang stops the pushes. */
    SPARK(10 * MINUTE, Stop.LEAVE) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
            application.protocol = Protocol.ASSIGN;
            application.commits = Commits.NEVER;
            application.pushGapMs = () -> cluster.chance.between(MINUTE, 3 * MINUTE);
            application.onStart =
                    () -> application.groupId = "spark-kafka-source-" + cluster.chance.uuid() + "-1-executor";
            // A micro-batch reads up to the end offsets that the driver saw when it planned the batch.
            long triggerMs = cluster.chance.between(10, 60) * SECOND;
            cluster.time.every(
                    () -> triggerMs, () -> application.cursors.forEach(cursor -> cursor.due = cursor.log.end));
            return application.runsAsService();
        }
    },

    SHARE_GROUP(10 * MINUTE, Stop.HANG, Stop.LEAVE) {
        @Override
        Application create(Cluster cluster) {
            Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(0.5, 500)));
            application.protocol = Protocol.SHARE;
            application.replicas = 2;
            return application.runsAsService();
        }
    },

    /** Processes each record 15 minutes to 4 hours after it was produced. The load changes every ten minutes. */
    FIXED_DELAY(4 * HOUR, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            DoubleSupplier daily = daily(cluster, cluster.chance.magnitude(0.5, 500));
            Rate share = new Rate();
            share.value = 1;
            cluster.time.every(() -> 10 * MINUTE, () -> share.value = cluster.chance.between(50, 150) / 100.0);
            long delayMs = (long) cluster.chance.magnitude(15 * MINUTE, 4 * HOUR);
            return delayed(cluster, () -> delayMs, () -> share.value * daily.getAsDouble());
        }

        /** Until its first records are due, a new consumer cannot be told from one that is stuck. */
        @Override
        long headStartMs() {
            return 5 * HOUR;
        }

        @Override
        String helpfulRules() {
            return "overrides: [{group: billing, max-lag: 5h}]";
        }
    },

    /** Keeps up for six hours, until a release adds a delay of 2 to 30 minutes. */
    RELEASE_ADDS_DELAY(16 * HOUR, Stop.HANG, Stop.LEAVE) {
        @Override
        Application create(Cluster cluster) {
            long releaseMs = cluster.time.nowMs() + 6 * HOUR;
            long delayMs = cluster.chance.between(2, 30) * MINUTE;
            return delayed(
                    cluster,
                    () -> cluster.time.nowMs() < releaseMs ? 0 : delayMs,
                    daily(cluster, cluster.chance.magnitude(5, 500)));
        }
    },

    /** Receives 1.4 to 1.6 times its capacity for an hour each day, and ends up about half an hour behind. */
    DAILY_PEAK(DAY + 4 * HOUR, Stop.values()) {
        @Override
        Application create(Cluster cluster) {
            double capacity = cluster.chance.magnitude(20, 200);
            DoubleSupplier offPeak = daily(cluster, capacity / 3);
            Rate peak = new Rate();
            eachDay(cluster, () -> {
                peak.value = capacity * cluster.chance.between(140, 160) / 100;
                cluster.time.after(HOUR, () -> peak.value = 0);
            });
            Application application = billing(cluster, () -> Math.max(peak.value, offPeak.getAsDouble()));
            application.recordsPerSecond = capacity;
            return application.runsAsService();
        }
    },

    /**
     * Every three days on average, an operator moves the offsets back by 1 to 24 hours. The consumer can process 2 to 10
     * times its input.
     */
    BACKFILL(10 * MINUTE) {
        @Override
        Application create(Cluster cluster) {
            Chance chance = cluster.chance;
            double rate = chance.magnitude(20, 200);
            Application application = billing(cluster, daily(cluster, rate));
            application.recordsPerSecond = rate * chance.magnitude(2, 10);
            cluster.time.every(() -> DAY + chance.exponential(2 * DAY), () -> {
                long records = (long) (rate * chance.between(HOUR, DAY) / SECOND) / application.cursors.size();
                application.restart(chance.between(30 * SECOND, 75 * SECOND));
                application.cursors.forEach(cursor -> cursor.rewind(cursor.committed - records));
            });
            return application.runsAsService();
        }
    },

    /** Each deployment stops all consumers for two to five minutes. */
    SLOW_DEPLOYMENTS(10 * MINUTE) {
        @Override
        Application create(Cluster cluster) {
            Application application = STEADY.create(cluster);
            application.deployment = () -> application.restart(cluster.chance.between(2 * MINUTE, 5 * MINUTE));
            return application;
        }

        @Override
        String helpfulRules() {
            return "rules: {partition-stuck: {stall-seconds: 360}}";
        }
    },

    /** Deployments alternate between two groups. Both run for one to six hours, and then the old group stops. */
    BLUE_GREEN(10 * MINUTE) {
        @Override
        Application create(Cluster cluster) {
            List<Log> logs = cluster.topic("orders", daily(cluster, cluster.chance.magnitude(0.5, 500)));
            Application application = new Application(cluster, "billing-blue", logs);
            application.clientIdOfGroup = group -> "billing";
            application.deployment = () -> {
                Application old = new Application(cluster, application.groupId, logs);
                old.clientIdOfGroup = application.clientIdOfGroup;
                application.close();
                cluster.predecessors.forEach(Application::close);
                cluster.predecessors.clear();
                cluster.predecessors.add(old);
                application.groupId = old.groupId.endsWith("blue") ? "billing-green" : "billing-blue";
                old.start();
                application.start();
                cluster.time.after(cluster.chance.between(HOUR, 6 * HOUR), old::close);
            };
            return application.runsAsService();
        }

        @Override
        String helpfulRules() {
            return "silence: [{rule: group-empty, group: billing-*}]";
        }
    },

    /** Is stopped from Saturday to Monday, while its topic still receives records. */
    RESTS_AT_WEEKENDS(8 * DAY) {
        @Override
        Application create(Cluster cluster) {
            Application application = STEADY.create(cluster);
            // Day 0 of the epoch was a Thursday.
            cluster.time.every(() -> 7 * DAY - (cluster.time.nowMs() - 2 * DAY) % (7 * DAY), () -> {
                application.close();
                cluster.time.after(2 * DAY, application::start);
            });
            return application;
        }
    },

    /** A sink that pushes, and commits a partition after a number of records: every 20 to 60 s by day, and 20 times more rarely at night. */
    SINK_WITH_QUIET_NIGHTS(DAY) {
        @Override
        Application create(Cluster cluster) {
            double rate = cluster.chance.magnitude(20, 500);
            Application application = billing(cluster, () -> cluster.time.nowMs() % DAY < 8 * HOUR ? rate / 20 : rate);
            long records = (long) (rate * cluster.chance.between(20, 60)) / application.cursors.size();
            application.commits = Commits.ON_REQUEST;
            cluster.time.every(() -> Cluster.STEP_MS, () -> application.cursors.stream()
                    .filter(cursor -> cursor.position - cursor.committed >= records)
                    .forEach(Cursor::commit));
            return application.runsAsService();
        }
    };

    /** The time that the doctor is given to learn: twice the longest cycle that this kind can have. */
    final long learningMs;

    final List<Stop> stops;

    /** A rate that scheduled events can change. */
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

    /** Creates the topics and the application, and schedules everything that they do. */
    abstract Application create(Cluster cluster);

    /** Returns the rules file with which this kind meets the goal for false pages, or "" if the defaults must meet it. */
    String helpfulRules() {
        return "";
    }

    /** Returns how long the application has been running when the console starts. */
    long headStartMs() {
        return 0;
    }

    private static Application billing(Cluster cluster, DoubleSupplier recordsPerSecond) {
        return new Application(cluster, "billing", cluster.topic("orders", recordsPerSecond));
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

    private static Application flink(Cluster cluster, Commits commits) {
        Application application = billing(cluster, daily(cluster, cluster.chance.magnitude(1, 500)));
        application.protocol = Protocol.ASSIGN;
        application.commits = commits;
        application.clientIdOfGroup = group -> group + "-0";
        return application;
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

    private static Application retries(Cluster cluster, long delayMs, double recordsPerSecond) {
        return delayed(cluster, () -> delayMs, () -> recordsPerSecond);
    }

    private static Application delayed(Cluster cluster, LongSupplier delayMs, DoubleSupplier recordsPerSecond) {
        Application application = billing(cluster, recordsPerSecond);
        for (Cursor cursor : application.cursors) {
            cursor.due = cursor.position;
            cursor.seeksBack = true;
            cluster.time.every(() -> Cluster.STEP_MS, () -> {
                long end = cursor.log.end;
                cluster.time.after(delayMs.getAsLong(), () -> cursor.due = end);
            });
        }
        return application.runsAsService();
    }

    /** Returns a job that consumes {@code speed} times as fast as the producers write, and exits when it has caught up. */
    private static Application job(Cluster cluster, int speed) {
        double rate = cluster.chance.magnitude(1, 100);
        Application application = billing(cluster, daily(cluster, rate));
        application.recordsPerSecond = speed * rate;
        application.exitsAtEnd = true;
        application.start();
        return application;
    }
}
