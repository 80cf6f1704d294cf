/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.web.server.ServerSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens every view in Chromium. With {@code -Dscreenshots=true} it saves each to {@code target/console}: light and dark,
 * wide and narrow.
 */
@Tag("extended")
class PagesIT {
    private static final List<String> VIEWS = List.of(
            "",
            "application?name=billing",
            "instance?id=" + Records.id(3),
            "topics",
            "topic?name=checkout.events",
            "traffic",
            "software",
            "search?q=billing");

    private static Browser browser;

    @BeforeEach
    void start() throws IOException {
        // Not in @BeforeAll, so that each test is reported as skipped without Chromium.
        if (browser == null) {
            browser = Browser.start();
        }
        browser.resize(1360, 900);
    }

    @AfterEach
    void leave() {
        if (browser != null) {
            browser.open(URI.create("about:blank"));
            browser.forgetProblems();
        }
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"3, light", "1000, dark"})
    void everyViewFitsTheWindowAndAxeFindsNothing(int applications, String axeScheme) throws Exception {
        ChainFleet fleet = new ChainFleet(applications);
        try (Console console = fleet.console()) {
            console.update(fleet.fail(CoverageGap.Kind.NO_PLUGIN));
            inspect(axeScheme, console.address(), applications + "-setup");
            fleet.run(15, console);
            for (String view : VIEWS) {
                inspect(
                        axeScheme,
                        console.address().resolve(view),
                        applications + "-" + (view.isEmpty() ? "overview" : view.split("\\?")[0]));
            }
            assertThat(browser.problems()).isEmpty();
        }
    }

    private static void inspect(String axeScheme, URI address, String name) throws IOException {
        browser.open(address);
        for (String scheme : List.of("light", "dark")) {
            browser.prefer(scheme);
            for (int width : List.of(390, 1360)) {
                browser.resize(width, 900);
                assertThat(browser.evaluate("document.documentElement.scrollWidth")
                                .asInt())
                        .as(name)
                        .isEqualTo(width);
                if (Boolean.getBoolean("screenshots")) {
                    browser.screenshot(name + "-" + scheme + "-" + width);
                }
            }
            if (scheme.equals(axeScheme)) {
                assertThat(browser.axeViolations()).as(name).isEmpty();
            }
        }
    }

    @Test
    void tablesChangeInPlaceAndTheirUrlRestoresThem() throws Exception {
        ChainFleet fleet = new ChainFleet(30);
        try (Console console = fleet.console()) {
            fleet.run(15, console);
            browser.open(console.address());

            browser.click("#applications input");
            browser.type("ledger");
            awaitText("#applications .count", "7");
            browser.type("-eu1");
            awaitText("#applications .count", "3");
            browser.click("#applications thead a");
            awaitText("#applications [aria-sort=ascending]", "Application");
            browser.click("#applications thead a");
            awaitText("#applications tbody th", "ledger-eu18");

            browser.open(URI.create(browser.evaluate("location.href").asText()));
            assertThat(browser.text("#applications tbody th")).isEqualTo("ledger-eu18");
            assertThat(browser.problems()).isEmpty();
        }
    }

    @Test
    void arrowKeysReadChartsAndARefreshKeepsTheFocus() throws Exception {
        ChainFleet fleet = new ChainFleet(3);
        try (Console console = fleet.console()) {
            fleet.run(15, console);
            browser.open(console.address().resolve("application?name=billing"));
            browser.evaluate("document.querySelector('.plot').focus()");

            console.update(fleet.fail(CoverageGap.Kind.UNAVAILABLE));
            awaitText("#state", "Stale");
            browser.press("ArrowLeft");

            assertThat(browser.text("#chart-2 .value")).startsWith("8,402 at ");
            assertThat(browser.text("#outage")).contains("60 s old");
            assertThat(browser.axeViolations()).isEmpty();
            assertThat(browser.problems()).isEmpty();
        }
        awaitText("#state", "Offline");
    }

    @Test
    void linksWorkIfAProxyStripsAPrefixThatWasOpenedWithoutTheFinalSlash() throws Exception {
        ChainFleet fleet = new ChainFleet(3);
        HttpServer proxy = HttpServer.create(ServerSettings.loopback(0).address(), 0);
        try (Console console = fleet.console()) {
            fleet.run(2, console);
            proxy.createContext("/tools/clients", exchange -> forward(exchange, new Viewer(console.address())));
            proxy.start();
            String prefix = "http://localhost:" + proxy.getAddress().getPort() + "/tools/clients";

            browser.open(URI.create(prefix + "?applications.sort=-lag"));

            assertThat(browser.evaluate("location.href").asText()).isEqualTo(prefix + "/?applications.sort=-lag");
            browser.follow("nav a[href='./topics']");
            assertThat(browser.text("nav [aria-current]")).isEqualTo("Topics");
        } finally {
            proxy.stop(0);
        }
    }

    /** Strips the context's path and passes the request on, without telling the console about the prefix. */
    private static void forward(HttpExchange exchange, Viewer console) throws IOException {
        String rest = exchange.getRequestURI()
                .toString()
                .replaceFirst(exchange.getHttpContext().getPath() + "/?", "./");
        try (exchange) {
            HttpResponse<byte[]> response = console.get(rest, "identity");
            for (String header : List.of("Content-Type", "Content-Security-Policy")) {
                exchange.getResponseHeaders().put(header, response.headers().allValues(header));
            }
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody().write(response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void awaitText(String selector, String text) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(browser.text(selector)).isEqualTo(text));
    }
}
