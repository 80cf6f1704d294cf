/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.simulation.Simulation.Alarm;
import dev.clienttelemetry.cli.simulation.Simulation.Course;
import dev.clienttelemetry.cli.simulation.Simulation.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Counts the doctor's false pages for healthy consumers, and then stops the consumers or slows them down. The results are
 * printed as tables.
 */
@Tag("extended")
class SimulationIT {
    private static final List<Long> SEEDS = Stream.of(
                    System.getProperty("simulation.seeds", "1").split(","))
            .map(Long::valueOf)
            .toList();
    private static final String KINDS = System.getProperty("simulation.kinds", ".*");

    /** The kinds that run continuously, with enough input for their rates to be meaningful. */
    private static final Set<Kind> SLOWING_KINDS = Set.of(
            Kind.STEADY,
            Kind.STEADY_WITHOUT_PUSHES,
            Kind.BUSY,
            Kind.RARE_COMMITS,
            Kind.RARE_COMMITS_WITHOUT_PUSHES,
            Kind.FLINK,
            Kind.FLINK_WITHOUT_CHECKPOINTS,
            Kind.BEHIND_FLINK,
            Kind.SPARK,
            Kind.SHARE_GROUP,
            Kind.FIXED_DELAY);

    /** The results of one kind for all seeds, both while it was healthy and after it was stopped. */
    private static final class Result {
        private final List<Alarm> alerts = new ArrayList<>();
        private final List<Alarm> warnings = new ArrayList<>();
        private final List<Outcome> stops = new ArrayList<>();
        private long warningMs;
        private long totalMs;

        List<Alarm> falseAlerts() {
            return alerts.stream().filter(alert -> !alert.isDuringLearning()).toList();
        }

        List<String> faults() {
            return stops.stream().flatMap(stop -> stop.faults().stream()).toList();
        }

        void print(String name) {
            alerts.forEach(alert -> System.out.println("page: " + alert));
            warnings.stream().limit(2).forEach(warning -> System.out.println("warning: " + warning));
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %d | %d | %d (%.1f %%) | %s |%n",
                    name,
                    falseAlerts().size(),
                    alerts.size() - falseAlerts().size(),
                    warnings.size(),
                    100.0 * warningMs / totalMs,
                    stops.stream()
                            .map(each -> each.alertedAfterMs() / SECOND + " (" + each.baselineMs() / SECOND + ")")
                            .collect(Collectors.joining(", ")));
        }
    }

    /** Runs a short version of the next two tests, with kinds whose baseline is known after minutes. */
    @Test
    void commonKindsAlertOnlyIfTheyStopOrSlowDown() {
        simulate(Stream.of(Kind.STEADY, Kind.JOB_EVERY_5_MINUTES), HOUR / 4);
        assertThat(slowDown(Kind.STEADY_WITHOUT_PUSHES, 1, HOUR / 2, 0.5, 0)).isEmpty();
    }

    /** Leaves out the kinds that only show which setting helps, and the weekly one, because they need many simulated days. */
    @Test
    void healthyConsumersDoNotAlertAndStoppedOnesDo() {
        simulate(
                kinds().filter(kind ->
                        (kind.helpfulRules().isEmpty() || !kind.stops.isEmpty()) && kind != Kind.RESTS_AT_WEEKENDS),
                2 * HOUR);
    }

    /** Also checks that no finding fades while both lags grow, and that no slower consumer gets a milder verdict. */
    @Test
    void slowConsumersAlert() {
        slowDown(2 * HOUR, 0.5, 0.01, 0);
    }

    @Test
    @EnabledIfSystemProperty(named = "simulation", matches = "\\d+", disabledReason = "runs with -Dsimulation=DAYS")
    void manyDays() {
        simulate(kinds(), Long.getLong("simulation") * DAY);
    }

    @Test
    @EnabledIfSystemProperty(named = "simulation", matches = "\\d+", disabledReason = "runs with -Dsimulation=DAYS")
    void manySpeeds() {
        slowDown(8 * HOUR, 0.9, 0.5, 0.1, 0.01, 0);
    }

    private static Stream<Kind> kinds() {
        return Stream.of(Kind.values()).parallel().filter(kind -> kind.name().matches(KINDS));
    }

    private static String name(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * Fails if a kind pages after its learning time. Only a kind with a documented limit may do so with the default rules, and it must
     * then pass with the setting that the documentation recommends. Both results are printed.
     */
    private static void simulate(Stream<Kind> kinds, long healthyMs) {
        System.out.println(
                "| kind | false pages | pages while learning | warnings (time) | stop pages after (baseline), s |");

        assertThat(kinds.flatMap(kind -> mistakes(kind, healthyMs).stream()).toList())
                .isEmpty();
    }

    private static List<String> mistakes(Kind kind, long healthyMs) {
        Result result = simulate(kind, healthyMs, RuleSettings.defaults());
        result.print(name(kind));
        List<String> mistakes = new ArrayList<>(result.faults());
        if (!kind.helpfulRules().isEmpty()) {
            result = simulate(kind, healthyMs, RuleSettings.parse(kind.helpfulRules()));
            result.print(name(kind) + ", with `" + kind.helpfulRules() + "`");
            mistakes.addAll(result.faults());
        }
        result.falseAlerts().forEach(alert -> mistakes.add("false page: " + alert));
        return mistakes;
    }

    /** Runs one application for each seed. The seed also selects the way in which it stops after its healthy time. */
    private static Result simulate(Kind kind, long healthyMs, RuleSettings rules) {
        Result result = new Result();
        for (long seed : SEEDS) {
            Simulation simulation = new Simulation(kind, seed, rules);
            simulation.run(kind.learningMs + healthyMs);
            result.alerts.addAll(simulation.alerts);
            result.warnings.addAll(simulation.warnings);
            result.warningMs += simulation.warningMs();
            result.totalMs += kind.learningMs + healthyMs;
            if (!kind.stops.isEmpty()) {
                result.stops.add(
                        simulation.stop(kind.stops.get(Math.floorMod(seed + kind.ordinal(), kind.stops.size()))));
            }
        }
        return result;
    }

    private static void slowDown(long durationMs, double... shares) {
        System.out.println("| kind | seed | minutes until the page (time lag) at " + Arrays.toString(shares) + " |");

        assertThat(kinds().filter(SLOWING_KINDS::contains)
                        .flatMap(kind ->
                                SEEDS.stream().flatMap(seed -> slowDown(kind, seed, durationMs, shares).stream()))
                        .toList())
                .isEmpty();
    }

    /** Slows identical copies of an application down to descending shares of their input, and returns the doctor's mistakes. */
    private static List<String> slowDown(Kind kind, long seed, long durationMs, double... shares) {
        List<String> faults = new ArrayList<>();
        List<Course> courses = new ArrayList<>();
        for (double share : shares) {
            Simulation simulation = new Simulation(kind, seed, RuleSettings.defaults());
            simulation.run(kind.learningMs);
            Course course = simulation.slowDown(share, durationMs);
            faults.addAll(course.faults());
            for (int i = 0; i < courses.size(); i++) {
                int step = firstMilderStep(course, courses.get(i), (int) (simulation.reactionMs() / Cluster.STEP_MS));
                if (step >= 0) {
                    faults.add("%s, seed %d: after %d s, the verdict at %s of the input is milder than at %s"
                            .formatted(kind, seed, step * Cluster.STEP_MS / SECOND, share, shares[i]));
                }
            }
            courses.add(course);
        }
        System.out.printf(
                "| %s | %d | %s |%n",
                name(kind), seed, courses.stream().map(Course::summary).collect(Collectors.joining(" | ")));
        return faults;
    }

    /**
     * Returns the first step at which the slower copy has a milder verdict than the faster copy has had for the given number
     * of steps, or -1 if there is none.
     */
    private static int firstMilderStep(Course slower, Course faster, int steps) {
        for (int step = steps; step < slower.severities().size(); step++) {
            Severity held = Collections.max(faster.severities().subList(step - steps, step + 1));
            if (!slower.severities().get(step).isAtLeast(held)) {
                return step;
            }
        }
        return -1;
    }
}
