/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the real model and doctor on one simulated application, as the console does. */
final class Simulation {
    /** How much later than {@code stall-seconds} or {@code max-lag} a stop may page. */
    private static final long TOLERANCE_MS = 2 * MINUTE;

    private static final long FIRING_MS = 6 * HOUR;
    private static final Set<Kind> DELAYED_KINDS =
            Set.of(Kind.FIXED_DELAY, Kind.RETRY_TOPIC, Kind.SPARSE_RETRY_TOPIC, Kind.HOURLY_JOB, Kind.NIGHTLY_JOB);
    private static final FleetSettings SETTINGS = FleetSettings.of(FleetSettings.DEFAULT_WINDOW);

    /** The findings that became critical. */
    final List<Alarm> alerts = new ArrayList<>();

    /** The findings that became a warning. */
    final List<Alarm> warnings = new ArrayList<>();

    private final Kind kind;
    private final long seed;
    private final Cluster cluster;
    private final RuleSettings rules;
    private final ProgressGaps gaps;
    private final Lags lags;
    private final long startMs;
    private final Deque<Observation> recentPushes = new ArrayDeque<>();
    private FleetHistory fleet = new FleetHistory(SETTINGS);
    private Doctor doctor;
    private ExaminationLoop loop;
    private Map<String, Severity> open = Map.of();
    private long consoleDownUntilMs;
    private long warningMs;

    /** The doctor's mistakes since the incident began, or null before the incident. */
    private @Nullable List<String> faults;

    /** A finding at the time when it reached its severity. */
    record Alarm(Kind kind, long seed, Duration after, Finding finding) {
        boolean isDuringLearning() {
            return after.toMillis() <= kind.learningMs;
        }

        @Override
        public String toString() {
            return "%s, seed %d, after %s: %s %s: %s"
                    .formatted(kind, seed, after, finding.rule(), finding.subject(), finding.evidence());
        }
    }

    /**
     * The outcome of a stop.
     *
     * @param baselineMs the longest time without progress before the stop
     * @param alertedAfterMs the time without progress from the stop to the first page
     * @param faults the doctor's mistakes, each with the seed
     */
    record Outcome(long baselineMs, long alertedAfterMs, List<String> faults) {}

    /**
     * The course of a slowdown.
     *
     * @param severities the highest open severity at each step
     * @param timeLagMs the true time lag at the first page or, without a page, the highest one
     */
    record Course(List<Severity> severities, long timeLagMs, List<String> faults) {
        /** Returns the minutes until the first page, and the time lag in parentheses. */
        String summary() {
            int step = severities.indexOf(Severity.CRITICAL);
            return (step < 0 ? "no page" : (step + 1) * Cluster.STEP_MS / MINUTE) + " (" + timeLagMs / MINUTE + ")";
        }
    }

    Simulation(Kind kind, long seed, RuleSettings rules) {
        this.rules = rules;
        doctor = new Doctor(rules);
        loop = new ExaminationLoop(doctor).follow(fleet);
        this.kind = kind;
        this.seed = seed;
        cluster = new Cluster(kind, seed);
        for (long ms = 0; ms < kind.headStartMs(); ms += Cluster.STEP_MS) {
            cluster.step();
        }
        gaps = new ProgressGaps(cluster);
        lags = new Lags(cluster);
        startMs = cluster.time.nowMs();
        cluster.time.every(() -> DAY + cluster.chance.exponential(10 * DAY), this::restartConsole);
    }

    void run(long durationMs) {
        long untilMs = cluster.time.nowMs() + durationMs;
        while (cluster.time.nowMs() < untilMs) {
            step();
        }
    }

    /** Returns the total time for which a warning was open. */
    long warningMs() {
        return warningMs;
    }

    /**
     * Stops the consumer at a random time, and watches until six hours after the page. The brokers and the console
     * restart during those hours.
     */
    Outcome stop(Stop stop) {
        run(cluster.chance.between(0, Math.max(HOUR, kind.learningMs / 2)));
        // A false page that is still firing would hide the real one.
        for (int hours = 0; isFiring() && hours < 24; hours++) {
            run(HOUR);
        }
        long baselineMs = gaps.longestMs();
        Scope scope = new Scope(null, cluster.application.groupId, null, null);
        long configuredMs = rules.maxLag(scope).map(Duration::toMillis).orElse((long)
                (SECOND * rules.of(Threshold.STALL_SECONDS, scope)));
        long limitMs = Math.max(configuredMs + TOLERANCE_MS, 2 * baselineMs + MINUTE);
        if (stop == Stop.ONE_PARTITION && DELAYED_KINDS.contains(kind)) {
            // A documented limit: for as long as the delay or the cycle, a stuck partition seems to be waiting for its
            // turn.
            limitMs += (long) (1.2 * lags.longestMs());
        }
        int earlierAlerts = alerts.size();
        cluster.application.stop(stop);
        gaps.restart();
        faults = new ArrayList<>();
        while (!isFiring() && gaps.currentMs(stop) < limitMs + HOUR) {
            step();
        }
        long alertedAfterMs = gaps.currentMs(stop);
        if (!isFiring()) {
            faults.add("no page; open findings: " + open);
        } else {
            if (alertedAfterMs > limitMs) {
                faults.add("paged after %d s, not within %d s: %s"
                        .formatted(
                                alertedAfterMs / SECOND,
                                limitMs / SECOND,
                                alerts.get(alerts.size() - 1).finding().evidence()));
            }
            cluster.time.after(cluster.chance.between(0, FIRING_MS - HOUR), cluster::restartBrokers);
            cluster.time.after(cluster.chance.between(0, FIRING_MS - HOUR), this::restartConsole);
            run(FIRING_MS);
            if (!isFiring()) {
                faults.add("no longer firing after six hours; open findings: " + open);
            }
            if (alerts.size() > earlierAlerts + 1) {
                faults.add("paged more than once: " + alerts.subList(earlierAlerts, alerts.size()));
            }
        }
        faults.replaceAll(fault -> "%s, seed %d, %s: %s".formatted(kind, seed, stop, fault));
        return new Outcome(baselineMs, alertedAfterMs, faults);
    }

    /**
     * Limits the consumer to a share of the last hour's input, and watches it. The console restarts meanwhile. Simulations
     * with the same kind and seed receive the same records.
     */
    Course slowDown(double share, long durationMs) {
        long before = produced();
        run(HOUR);
        cluster.application.recordsPerSecond = share * (produced() - before) * SECOND / HOUR;
        // The doctor measures at commits, and estimates ages to within 20 %.
        long limitMs = (long) (1.2 * Math.max(10 * MINUTE, 2 * lags.longestMs())) + reactionMs();
        cluster.time.after(cluster.chance.between(0, durationMs), this::restartConsole);
        faults = new ArrayList<>();
        List<Severity> severities = new ArrayList<>();
        long alertedAtMs = -1;
        long overdueMs = 0;
        while (severities.size() < durationMs / Cluster.STEP_MS) {
            step();
            severities.add(worst(open));
            alertedAtMs = alertedAtMs < 0 && isFiring() ? lags.timeLagMs() : alertedAtMs;
            boolean due = lags.timeLagMs() > limitMs && lags.haveGrownOver(10 * MINUTE, 20 * MINUTE, 40 * MINUTE);
            overdueMs += due && !isFiring() ? Cluster.STEP_MS : 0;
        }
        if (overdueMs > reactionMs()) {
            faults.add("not critical for %d s, although it was falling behind".formatted(overdueMs / SECOND));
        }
        faults.replaceAll(fault -> "%s, seed %d, at %s of its input: %s".formatted(kind, seed, share, fault));
        return new Course(severities, alertedAtMs < 0 ? lags.longestMs() : alertedAtMs, faults);
    }

    /** Returns the time that the doctor may need to see a change: ten minutes, and two of the kind's cycles. */
    long reactionMs() {
        return 10 * MINUTE + Math.min(kind.learningMs, 30 * MINUTE);
    }

    private long produced() {
        return cluster.application.cursors.stream()
                .mapToLong(cursor -> cursor.log.end)
                .sum();
    }

    private static Severity worst(Map<String, Severity> findings) {
        return findings.values().stream().min(Severity::compareTo).orElse(Severity.ADVICE);
    }

    private boolean isFiring() {
        return open.containsValue(Severity.CRITICAL);
    }

    /** Restarts the console with its saved state. The new console rereads the pushes within its window. */
    private void restartConsole() {
        byte[] state = doctor.save();
        doctor = new Doctor(rules);
        try {
            doctor.restore(state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        fleet = new FleetHistory(SETTINGS);
        loop = new ExaminationLoop(doctor).follow(fleet);
        recentPushes.forEach(fleet::add);
        consoleDownUntilMs = cluster.time.nowMs() + cluster.chance.between(10 * SECOND, MINUTE);
    }

    private void step() {
        cluster.consoleIsStarting = cluster.time.nowMs() <= Math.max(startMs, consoleDownUntilMs);
        List<Observation> observations = cluster.step();
        long nowMs = cluster.time.nowMs();
        boolean consoleIsUp = nowMs >= consoleDownUntilMs;
        for (Observation observation : observations) {
            if (observation instanceof TopicRecord) {
                recentPushes.add(observation);
            }
            if (consoleIsUp || observation instanceof TopicRecord) {
                fleet.add(observation);
            }
        }
        while (!recentPushes.isEmpty()
                && nowMs - recentPushes.peek().timeMs() > SETTINGS.window().toMillis()) {
            recentPushes.remove();
        }
        gaps.update();
        lags.update();
        if (consoleIsUp) {
            Diagnosis diagnosis = loop.examine(fleet.snapshot(nowMs));
            for (RuntimeException error : diagnosis.errors().values()) {
                throw new AssertionError("%s, seed %d: an internal error".formatted(kind, seed), error);
            }
            note(diagnosis.findings());
        }
    }

    private void note(List<Finding> findings) {
        Map<String, Severity> before = open;
        open = new HashMap<>();
        for (Finding finding : findings) {
            open.put(finding.id(), finding.severity());
            if (finding.severity() != Severity.ADVICE && finding.severity() != before.get(finding.id())) {
                Duration after = Duration.ofSeconds((cluster.time.nowMs() - startMs) / SECOND);
                (finding.severity() == Severity.CRITICAL ? alerts : warnings)
                        .add(new Alarm(kind, seed, after, finding));
            }
        }
        if (faults != null
                && !worst(open).isAtLeast(worst(before))
                && lags.haveGrownOver(2 * MINUTE, 5 * MINUTE, 10 * MINUTE)) {
            faults.add("went from %s to %s at a time lag of %d s, while both lags were growing"
                    .formatted(worst(before), worst(open), lags.timeLagMs() / SECOND));
        }
        if (open.containsValue(Severity.WARNING)) {
            warningMs += Cluster.STEP_MS;
        }
    }
}
