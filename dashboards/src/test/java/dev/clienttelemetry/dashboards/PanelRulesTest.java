/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the rules that keep a panel from misleading, for every panel of every dashboard. */
@Tag("extended")
class PanelRulesTest {
    @Test
    void everyPanelHasADescriptionAndAQuery() {
        assertThat(panels(".*")).allSatisfy(panel -> {
            assertThat(panel.path("description").asText()).endsWith(".");
            assertThat(panel.get("targets")).isNotEmpty();
        });
    }

    @Test
    void queriesAreShortAndTheLongerOnesHaveSeveralLines() {
        for (Naming naming : Naming.values()) {
            assertThat(GeneratedFiles.dashboards().stream()
                            .flatMap(dashboard -> GrafanaJson.of(dashboard, naming).findValuesAsText("expr").stream()))
                    .allMatch(query -> query.length() <= 1500)
                    .allMatch(query -> query.lines().allMatch(line -> line.length() <= 400));
        }
    }

    @Test
    void theOverviewsFirstScreenScansTheFleetOverTheWholeRangeOnlyTwice() {
        Pattern scan = Pattern.compile("kafka_application_[^}]*}\\[[$]__range");
        JsonNode overview = GrafanaJson.of(OverviewDashboard.dashboard(), Naming.PROMETHEUS);

        assertThat(overview.get("panels")
                        .valueStream()
                        .takeWhile(panel -> panel.has("targets"))
                        .flatMap(panel -> scan.matcher(panel.toString()).results()))
                .hasSize(2);
    }

    @Test
    void noTwoSolidLinesOfAGraphAreGivenTheSameColourOrShadesOfIt() {
        assertThat(panels("timeseries")).allSatisfy(panel -> {
            List<String> colours = new ArrayList<>();
            for (JsonNode target : panel.get("targets")) {
                JsonNode style = style(panel, target);
                if (style.has("color") && !style.has("custom.lineStyle")) {
                    assertThat(legend(target)).as(title(panel)).doesNotContain("{{", "__auto");
                    colours.add(style.at("/color/fixedColor").asText());
                }
            }
            assertThat(colours).as(title(panel)).doesNotHaveDuplicates();
        });
    }

    /** If all values are 0, Grafana ends the axis at 100, which it shows as 10000%. */
    @Test
    void everyPercentAxisHasASoftMaximumOfAtMostOneHundredPercent() {
        assertThat(panels("timeseries"))
                .filteredOn(
                        panel -> panel.at("/fieldConfig/defaults/unit").asText().equals("percentunit"))
                .isNotEmpty()
                .allSatisfy(panel -> assertThat(panel.at("/fieldConfig/defaults/custom/axisSoftMax")
                                .asDouble())
                        .as(title(panel))
                        .isPositive()
                        .isLessThanOrEqualTo(1));
    }

    @Test
    void countsThatIncludeFailedRecordsAreCalledSent() {
        assertThat(panels(".*")).allSatisfy(panel -> assertThat(panel.get("targets"))
                .filteredOn(target -> target.get("expr").asText().matches("(?s).*(record_send|topic_byte)_total.*"))
                .filteredOn(target -> !target.get("expr").asText().contains("record_error_total"))
                .allSatisfy(target -> {
                    assertThat(title(panel) + " " + legend(target))
                            .containsIgnoringCase("sent")
                            .doesNotContainIgnoringCase("produced");
                    assertThat(panel.get("description").asText()).contains("that the broker rejects");
                }));
    }

    @Test
    void theTablesOfFindingsShowFiveRowsForTheFleetAndThreeForAnApplication() {
        int gridPixels = 38;
        int frameAndHeaderPixels = 100;
        int rowPixels = 36;

        assertThat(panels("table"))
                .filteredOn(panel -> panel.toString().contains("client_metrics_findings"))
                .extracting(panel -> (gridPixels * panel.at("/gridPos/h").asInt() - frameAndHeaderPixels) / rowPixels)
                .containsExactly(5, 3);
    }

    @Test
    void anApplicationsGraphsServeProducersAndConsumersUnlessTheyAreCollapsed() {
        assertThat(GrafanaJson.of(ApplicationDashboard.dashboard(), Naming.PROMETHEUS)
                        .get("panels"))
                .filteredOn(panel -> panel.get("type").asText().equals("timeseries"))
                .isNotEmpty()
                .allSatisfy(panel -> assertThat(panel.findValuesAsText("expr"))
                        .as(title(panel))
                        .anyMatch(query -> query.contains("_producer_") && !query.contains("_consumer_"))
                        .anyMatch(query -> query.contains("_consumer_") && !query.contains("_producer_")));
    }

    @Test
    void noNumberIsGreenOrHasGrafanasDefaultThresholds() {
        assertThat(numbers()).allSatisfy(options -> assertThat(
                        options.at("/thresholds/steps").findValuesAsText("color"))
                .startsWith("text")
                .doesNotContain("green"));
    }

    @Test
    void onlyVerifiedHealthIsGreen() {
        assertThat(numbers().flatMap(options -> options.path("mappings").findParents("color").stream()))
                .filteredOn(name -> name.get("color").asText().equals("green"))
                .extracting(name -> name.get("text").asText())
                .containsOnly("No findings", "Yes");
    }

    @Test
    void countsAreWholeNumbers() {
        assertThat(numbers())
                .filteredOn(options -> options.get("unit").asText().matches("locale|none"))
                .isNotEmpty()
                .allMatch(options -> options.path("decimals").asInt(-1) == 0);
        assertThat(queries(".*"))
                .allSatisfy(query -> assertThat(query).doesNotContainPattern("(?<!round[(]sum[^{]{0,100})increase"));
    }

    @Test
    void graphsStartAtZeroLeaveGapsAndHaveSortedLegendsWithValues() {
        assertThat(panels("timeseries")).allSatisfy(panel -> {
            assertThat(panel.at("/fieldConfig/defaults/min").asInt(-1)).isZero();
            assertThat(panel.at("/fieldConfig/defaults/custom/spanNulls").asText())
                    .isEqualTo("false");
            assertThat(panel.at("/options/legend/calcs")).anyMatch(value -> value.asText()
                    .equalsIgnoreCase(panel.at("/options/legend/sortBy").asText()));
        });
    }

    @Test
    void graphsOfClientsSelectTheirSeriesOverTheWholeRange() {
        assertThat(targets("timeseries"))
                .filteredOn(target -> legend(target).matches(".*[{](client_application|client_id|group_id|topic)}.*"))
                .isNotEmpty()
                .allSatisfy(
                        target -> assertThat(target.get("expr").asText()).contains("[$__range:$__interval] @ end()"));
    }

    @Test
    void graphsOfErrorsOmitSeriesWithoutErrors() {
        assertThat(queries("timeseries"))
                .filteredOn(query -> query.matches(".*_(errors?|failed|dropped|rejected)_.*"))
                // The incoming rate only subtracts errors.
                .filteredOn(query -> !query.contains("record_send_total"))
                .isNotEmpty()
                .allMatch(query -> query.endsWith("@ end()) > 0)"));
    }

    @Test
    void windowsGrowWithTheStepAndThePushInterval() {
        assertThat(targets(".*")).allSatisfy(target -> {
            assertThat(target.path("interval").asText()).isEqualTo("$push_interval");
            assertThat(target.get("expr").asText()).doesNotContainPattern("\\[(?![$]__)");
        });
        assertThat(queries("timeseries")).allMatch(query -> query.matches(".*\\[[$]__(rate_)?interval].*"));
    }

    @Test
    void noFilterHidesASeriesThatLacksItsLabel() {
        assertThat(queries(".*")).allSatisfy(query -> assertThat(query).doesNotContainPattern("[$][a-z]+\""));
    }

    @Test
    void filtersLookUpTheirValuesWithoutReadingSamples() {
        assertThat(dashboards()
                        .flatMap(dashboard -> dashboard.at("/templating/list").valueStream()))
                .filteredOn(variable -> variable.get("type").asText().equals("query"))
                .allMatch(variable -> variable.at("/query/query").asText().startsWith("label_values("));
    }

    @Test
    void reportedLagIsLabelledAndHasAColourOfItsOwn() {
        assertThat(panels(".*")).allSatisfy(panel -> assertThat(panel.get("targets"))
                .filteredOn(target -> target.get("expr").asText().contains("records_lag"))
                .allSatisfy(target -> {
                    assertThat(legend(target)).containsIgnoringCase("reported");
                    if (target.get("range").asBoolean()) {
                        assertThat(panel.findValuesAsText("fixedColor")).contains("purple");
                    }
                }));
    }

    @Test
    void noLegendNamesBothAnApplicationAndItsGroup() {
        assertThat(targets(".*").map(PanelRulesTest::legend))
                .noneMatch(legend -> legend.contains("client_application") && legend.contains("group_id"));
    }

    @Test
    void queriesOfConsumersIncludeShareConsumers() {
        assertThat(queries(".*"))
                .filteredOn(
                        query -> query.matches(".*(consumed_total|poll|rebalance_total|fetch_(latency|throttle)).*"))
                .isNotEmpty()
                .allMatch(query -> query.contains("_consumer_share_"));
    }

    @Test
    void linksBetweenDashboardsKeepTheTimeRangeAndTheFilters() {
        assertThat(panels(".*").flatMap(panel -> panel.findValuesAsText("url").stream()))
                .filteredOn(url -> url.startsWith("/d/"))
                .isNotEmpty()
                .allSatisfy(url -> assertThat(url)
                        .contains("__url_time_range", "datasource", "cluster", "principal", "push_interval"));
    }

    @Test
    void panelsOfKafkaStreamsAreCollapsed() {
        assertThat(dashboards().flatMap(dashboard -> dashboard.get("panels").valueStream()))
                .filteredOn(panel -> panel.toString().contains("kafka_stream_"))
                .isNotEmpty()
                .allMatch(panel -> panel.path("collapsed").asBoolean());
    }

    @Test
    void theFirstScreenFitsIntoNineHundredPixels() {
        assertThat(GeneratedFiles.dashboards()).allSatisfy(dashboard -> assertThat(dashboard.firstScreen().stream()
                        .mapToInt(Dashboard.Row::height)
                        .sum())
                .isLessThanOrEqualTo(20));
    }

    /** Returns the field options of all graphs, stats and numeric columns. */
    private static Stream<JsonNode> numbers() {
        Stream<JsonNode> columns = panels("table")
                .flatMap(panel -> panel.at("/fieldConfig/overrides").valueStream())
                .filter(override -> override.at("/matcher/options").asText().startsWith("Value"))
                .map(PanelRulesTest::properties);
        return Stream.concat(panels("stat|timeseries").map(panel -> panel.at("/fieldConfig/defaults")), columns);
    }

    /** Returns the field options of a query's lines. */
    private static JsonNode style(JsonNode panel, JsonNode target) {
        ObjectNode style = panel.at("/fieldConfig/defaults").deepCopy();
        panel.at("/fieldConfig/overrides")
                .valueStream()
                .filter(override -> override.at("/matcher/options").equals(target.get("refId")))
                .forEach(override -> style.setAll(properties(override)));
        return style;
    }

    private static ObjectNode properties(JsonNode override) {
        ObjectNode options = Json.object();
        override.get("properties").forEach(each -> options.set(each.get("id").asText(), each.get("value")));
        return options;
    }

    private static String title(JsonNode panel) {
        return panel.get("title").asText();
    }

    private static String legend(JsonNode target) {
        return target.get("legendFormat").asText();
    }

    private static Stream<String> queries(String types) {
        return targets(types).map(target -> target.get("expr")
                .asText()
                .replaceAll("(?<=[(])\\s+|\\s+(?=[)])", "")
                .replaceAll("\\s+", " "));
    }

    private static Stream<JsonNode> targets(String types) {
        return panels(types).flatMap(panel -> panel.get("targets").valueStream());
    }

    private static Stream<JsonNode> panels(String types) {
        return dashboards()
                .flatMap(dashboard -> dashboard.findParents("targets").stream())
                .filter(panel -> panel.get("type").asText().matches(types));
    }

    private static Stream<JsonNode> dashboards() {
        return GeneratedFiles.dashboards().stream().map(dashboard -> GrafanaJson.of(dashboard, Naming.PROMETHEUS));
    }
}
