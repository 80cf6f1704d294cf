/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.link;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.server.Reply;
import dev.clienttelemetry.cli.web.server.TrailingSlash;
import dev.clienttelemetry.cli.web.state.ConsoleState;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.time.Instant;
import java.util.List;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.DocumentType;
import org.jsoup.nodes.Element;

/** Surrounds a page with the navigation, and with the age of its data. */
public final class PageLayout {
    private static final String PRODUCT = "Kafka Client Telemetry";

    private PageLayout() {}

    public static Reply reply(Page page, Location location, ConsoleState state, Instant now) {
        Element offline = tag(
                        "p.banner.critical", "The console is not responding. This page is from ", Html.time(now), ".")
                .id("offline")
                .attr("role", "alert")
                .attr("hidden", true);
        Element body = tag(
                "body",
                tag("a.skip", "Skip to the content").attr("href", "#content"),
                header(location, state, now),
                tag("main", offline, outage(state, now), page.content()).id("content"),
                footer(state));
        Document document = new Document("");
        document.outputSettings().prettyPrint(false);
        document.appendChild(new DocumentType("html", "", ""));
        document.appendChild(tag("html", head(page, location), body).attr("lang", "en"));
        return Reply.of(page.status(), "text/html", document.outerHtml());
    }

    private static Element head(Page page, Location location) {
        return tag(
                "head",
                tag("meta").attr("name", "viewport").attr("content", "width=device-width, initial-scale=1"),
                tag("title", page.title() + " · " + PRODUCT),
                location.path().isEmpty() ? TrailingSlash.script() : null,
                tag("link").attr("rel", "icon").attr("href", "icon.svg"),
                tag("link").attr("rel", "stylesheet").attr("href", "uPlot.css"),
                tag("link").attr("rel", "stylesheet").attr("href", "console.css"),
                tag("script").attr("defer", true).attr("src", "uPlot.js"),
                tag("script").attr("type", "module").attr("src", "console.js"));
    }

    private static Element header(Location location, ConsoleState state, Instant now) {
        Element icon = tag("img")
                .attr("src", "icon.svg")
                .attr("alt", "")
                .attr("width", "26")
                .attr("height", "26");
        Element search = tag("input")
                .id("search")
                .attr("type", "search")
                .attr("name", "q")
                .attr("value", location.get("q"))
                .attr("placeholder", "Search applications, topics, clients")
                .attr("aria-label", "Search")
                .attr("aria-keyshortcuts", "/");
        return tag(
                "header",
                link(Location.of(""), icon, PRODUCT).addClass("brand"),
                tag(
                        "nav",
                        tab("", "Overview", location),
                        tab("findings", "Findings", location),
                        tab("topics", "Topics", location),
                        tab("traffic", "Traffic", location),
                        tab("software", "Software", location)),
                tag("form", search).attr("role", "search").attr("action", "search"),
                tag(
                        "div.live",
                        status(state, now).id("state").attr("role", "status"),
                        tag("button", "Pause").id("pause")));
    }

    private static Element status(ConsoleState state, Instant now) {
        if (state.evaluation() == null) {
            return tag("p.dot.advice", "Loading");
        }
        if (state.outage() || !state.isCurrent(now)) {
            return tag("p.dot.warning", "Stale");
        }
        return state.evaluation().snapshot().applications().isEmpty()
                ? tag("p.dot.advice", "No data")
                : tag("p.dot.good", "Live");
    }

    private static Element tab(String path, String name, Location current) {
        Element tab = link(Location.of(path), name);
        return current.path().equals(path) ? tab.attr("aria-current", "page") : tab;
    }

    private static Element outage(ConsoleState state, Instant now) {
        Coverage coverage = state.coverage();
        if (coverage == null || !state.outage()) {
            return tag("p").id("outage").attr("hidden", true);
        }
        return tag(
                        "p.banner.warning",
                        tag("strong", "The cluster cannot be read. "),
                        "Pushes are " + age(coverage.topic(), now) + ", offsets are " + age(coverage.admin(), now)
                                + ". The console keeps trying.")
                .id("outage");
    }

    private static String age(Coverage.SourceState source, Instant now) {
        return source.lastSuccessMs() == 0
                ? "missing"
                : Html.seconds((now.toEpochMilli() - source.lastSuccessMs()) / 1000.0) + " old";
    }

    private static Element footer(ConsoleState state) {
        Evaluation evaluation = state.evaluation();
        return tag(
                "footer",
                tag(
                        "p",
                        evaluation == null
                                ? null
                                : List.of(
                                        "Evaluated at ",
                                        Html.time(Instant.ofEpochMilli(
                                                evaluation.snapshot().timeMs())),
                                        " · "),
                        link(Location.of("api/v1/findings"), "Findings as JSON"),
                        " · ",
                        link(Location.of("metrics"), "Prometheus metrics")));
    }
}
