/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.export.MetricPoints;
import dev.clienttelemetry.cli.export.Scrape;
import dev.clienttelemetry.cli.web.page.ApplicationPage;
import dev.clienttelemetry.cli.web.page.FindingsPage;
import dev.clienttelemetry.cli.web.page.InstancePage;
import dev.clienttelemetry.cli.web.page.OverviewPage;
import dev.clienttelemetry.cli.web.page.Page;
import dev.clienttelemetry.cli.web.page.PageLayout;
import dev.clienttelemetry.cli.web.page.SearchPage;
import dev.clienttelemetry.cli.web.page.SoftwarePage;
import dev.clienttelemetry.cli.web.page.TopicPages;
import dev.clienttelemetry.cli.web.page.TrafficPage;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.server.Reply;
import dev.clienttelemetry.cli.web.state.ConsoleState;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/** Maps each path to its reply. Thread-safe. */
final class Routes {
    private static final String API = "api/v1/";
    private static final Duration HUNG_AFTER = Duration.ofMinutes(5);

    private final Map<String, Reply> assets;
    private final String cluster;
    private final Supplier<MetricPoints> metrics;
    private final InstantSource clock;

    Routes(String cluster, Supplier<MetricPoints> metrics, InstantSource clock) throws IOException {
        this.assets = Assets.load();
        this.cluster = cluster;
        this.metrics = metrics;
        this.clock = clock;
    }

    Reply reply(Location location, ConsoleState state) {
        String path = location.path();
        Evaluation evaluation = state.evaluation();
        Reply asset = assets.get(path);
        if (asset != null) {
            return asset;
        }
        if (path.startsWith(API)) {
            return Api.reply(path.substring(API.length()), evaluation);
        }
        return switch (path) {
            case "healthz" ->
                probe(state.updated().plus(HUNG_AFTER).isAfter(clock.instant()), "The evaluation is stuck.");
            case "readyz" -> probe(evaluation != null, "The console is still replaying the telemetry topic.");
            case "metrics" -> new Reply(200, Scrape.CONTENT_TYPE, true, out -> Scrape.write(metrics.get(), out));
            default ->
                PageLayout.reply(
                        evaluation == null ? Page.loading(state.coverage()) : page(location, evaluation),
                        location,
                        state,
                        clock.instant());
        };
    }

    private Page page(Location location, Evaluation evaluation) {
        return switch (location.path()) {
            case "" -> OverviewPage.of(evaluation, location, cluster);
            case "findings" -> FindingsPage.of(evaluation, location);
            case "application" -> ApplicationPage.of(evaluation, location);
            case "instance" -> InstancePage.of(evaluation, location);
            case "topics" -> TopicPages.all(evaluation, location);
            case "topic" -> TopicPages.one(evaluation, location);
            case "traffic" -> TrafficPage.of(evaluation, location);
            case "software" -> SoftwarePage.of(evaluation, location);
            case "search" -> SearchPage.of(evaluation, location);
            default -> Page.notFound("There is no such page.");
        };
    }

    private static Reply probe(boolean passes, String failure) {
        return passes ? Reply.text(200, "ok") : Reply.text(503, failure);
    }
}
