/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.export.MetricPoints;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.web.page.FindingsPage;
import dev.clienttelemetry.cli.web.server.ServerSettings;
import dev.clienttelemetry.cli.web.server.WebServer;
import dev.clienttelemetry.cli.web.state.ConsoleState;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates snapshots of the fleet and serves the latest result. It has no access to the cluster, so viewers cannot
 * cause requests to it. One thread calls {@link #update}.
 */
public final class Console implements AutoCloseable {
    private static final Duration ERROR_LOG_PERIOD = Duration.ofMinutes(1);
    /** Loading usually ends within this time, and is then not logged. */
    private static final Duration QUIET_LOADING = Duration.ofSeconds(5);

    private static final int LOGGED_FRAMES = 8;

    private final Function<Snapshot, Diagnosis> doctor;
    private final InstantSource clock;
    private final Consumer<String> log;
    private final WebServer server;
    private final URI externalUrl;
    private final boolean partitionLag;
    private volatile ConsoleState state;
    private long errors;
    private Instant lastErrorLog = Instant.EPOCH;
    private String loggedFailures = "";
    private long loggedRestrictions;
    private Instant lastFailureLog = Instant.EPOCH;
    private boolean topicMissing;
    private @Nullable Instant loadingSince;
    private Instant lastLoadingLog = Instant.EPOCH;

    /**
     * Starts the server.
     *
     * @param cluster the name of the cluster on the pages
     * @param partitionLag whether the metrics include those of lag exporters
     * @param log receives a line for the operator at each change of state. It must escape the text of clients
     * @throws IOException if a file of the settings is invalid, or the port is in use
     */
    public Console(
            ServerSettings settings,
            String cluster,
            boolean partitionLag,
            Function<Snapshot, Diagnosis> doctor,
            InstantSource clock,
            Consumer<String> log)
            throws IOException {
        this.doctor = doctor;
        this.clock = clock;
        this.log = log;
        this.partitionLag = partitionLag;
        state = new ConsoleState(null, null, null, clock.instant(), 0);
        server = new WebServer(settings, log);
        externalUrl = Objects.requireNonNullElse(settings.externalUrl(), server.address());
        Routes routes = new Routes(cluster, this::metricPoints, clock);
        server.start(location -> routes.reply(location, state));
    }

    /** Returns the address of the overview on this machine. */
    public URI address() {
        return server.address();
    }

    /**
     * Examines a snapshot and publishes the result. After an internal error, the previous result remains published
     * until it becomes stale.
     *
     * @return the diagnosis, unless the snapshot is still loading or the doctor has failed
     */
    public Optional<Diagnosis> update(Snapshot snapshot) {
        ConsoleState previous = state;
        Coverage coverage = snapshot.coverage();
        logFailures(coverage);
        logTopic(coverage.topic());
        logLoading(coverage);
        Diagnosis diagnosis = null;
        try {
            Evaluation evaluation = null;
            if (coverage.loaded()) {
                diagnosis = doctor.apply(snapshot);
                diagnosis.changes().forEach(change -> log.accept(change.text() + " " + link(change.finding())));
                diagnosis.errors().forEach(this::countError);
                evaluation = new Evaluation(snapshot, diagnosis);
            }
            state = new ConsoleState(
                    evaluation, evaluation == null ? snapshot : null, coverage, clock.instant(), errors);
        } catch (RuntimeException e) {
            countError("the fleet", e);
            state = new ConsoleState(previous.evaluation(), previous.loading(), coverage, previous.updated(), errors);
        }
        return Optional.ofNullable(diagnosis);
    }

    /**
     * Logs the first failure and the recovery immediately, and a change from one failure to another at most once a
     * minute. Permissions that only some checks need are logged when their number changes, because their messages also
     * change with the cluster's topics.
     */
    private void logFailures(Coverage coverage) {
        String failures = messages(coverage, CoverageGap::isFailure);
        Predicate<CoverageGap> isRestriction = gap -> gap.kind() == CoverageGap.Kind.RESTRICTED;
        long restrictionCount = coverage.gaps().stream().filter(isRestriction).count();
        boolean hadFailed = !loggedFailures.isEmpty();
        boolean changed =
                !failures.equals(loggedFailures) || (failures.isEmpty() && restrictionCount != loggedRestrictions);
        if (!changed || (!failures.isEmpty() && hadFailed && isRecent(lastFailureLog))) {
            return;
        }
        loggedFailures = failures;
        loggedRestrictions = restrictionCount;
        lastFailureLog = clock.instant();
        String restrictions = messages(coverage, isRestriction);
        if (!failures.isEmpty()) {
            String outlook = coverage.gaps().stream().anyMatch(CoverageGap::needsRestart)
                    ? ". "
                    : ", and the console keeps trying. ";
            log.accept(
                    ("A read has failed. Open findings stay open" + outlook + failures + " " + restrictions).strip());
        } else if (restrictions.isEmpty()) {
            log.accept("All reads succeed again.");
        } else if (hadFailed) {
            log.accept("The failed reads succeed again, but a permission is still missing. " + restrictions);
        } else {
            log.accept("A permission is missing. " + restrictions);
        }
    }

    private static String messages(Coverage coverage, Predicate<CoverageGap> selected) {
        return coverage.gaps().stream()
                .filter(selected)
                .map(CoverageGap::message)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Logs when a missing topic has appeared. A missing topic is not a failed read, so no other line says so. */
    private void logTopic(Coverage.SourceState topic) {
        CoverageGap gap = topic.failure();
        if (gap != null && !gap.isFailure()) {
            topicMissing = true;
        } else if (topicMissing && topic.current()) {
            topicMissing = false;
            log.accept("The telemetry topic can now be read.");
        }
    }

    /** Logs what is still loading at most once a minute, and logs when that has ended. */
    private void logLoading(Coverage coverage) {
        String loading = messages(coverage, gap -> gap.kind() == CoverageGap.Kind.LOADING);
        Instant now = clock.instant();
        if (loading.isEmpty()) {
            if (loadingSince != null && lastLoadingLog.isAfter(loadingSince) && !coverage.readFailed()) {
                log.accept("Loading has finished.");
            }
            loadingSince = null;
        } else if (loadingSince == null) {
            loadingSince = now;
        } else if (!now.isBefore(loadingSince.plus(QUIET_LOADING)) && !isRecent(lastLoadingLog)) {
            lastLoadingLog = now;
            log.accept(loading + (coverage.loaded() ? "" : " Findings wait for the pushes, but lag metrics do not."));
        }
    }

    /**
     * Returns whether a message was logged recently. A time in the future does not count, so that a clock jump cannot
     * suppress logging.
     */
    private boolean isRecent(Instant logged) {
        return Duration.between(logged, clock.instant()).abs().compareTo(ERROR_LOG_PERIOD) < 0;
    }

    /** Returns the current values of the metrics. Thread-safe. */
    public MetricPoints metricPoints() {
        ConsoleState now = state;
        Evaluation evaluation = now.evaluation();
        return new MetricPoints(
                now.snapshot(),
                evaluation == null ? null : evaluation.diagnosis(),
                now.coverage(),
                now.isCurrent(clock.instant()),
                now.errors(),
                externalUrl,
                partitionLag);
    }

    /** Returns the page that shows a finding. The link works until a day after the finding has resolved. */
    public URI link(Finding finding) {
        return externalUrl.resolve(FindingsPage.locate(finding.subject()).href());
    }

    /** Counts an error that the caller logs itself. The metric includes it after the next {@link #update}. */
    public void countError() {
        errors++;
    }

    private void countError(String subject, RuntimeException error) {
        errors++;
        if (!isRecent(lastErrorLog)) {
            lastErrorLog = clock.instant();
            log.accept("Internal error: " + subject + " was not examined (errors so far: " + errors
                    + "). Please report it: " + error + " at "
                    + Stream.of(error.getStackTrace()).limit(LOGGED_FRAMES).toList());
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
