/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class GeneratedFilesTest {
    private static final Path EXAMPLES = Path.of("../examples").toAbsolutePath();

    /** Names that a Java consumer pushes both with and without a topic. See data.md. */
    private static final Pattern TWO_FORMS = Pattern.compile("@consumer\\.fetch\\.manager\\."
            + "(bytes\\.consumed|fetch\\.size|records\\.consumed|records\\.per\\.request|records\\.lag\\.max|records\\.lead\\.min)"
            + "[a-z.]*(?!\\{[^}]*topic!?=\"\")[{\\[)]");

    private static final String APPLICATION = "application.";

    @Test
    void theCommittedFilesAreCurrent() throws IOException {
        if (Boolean.getBoolean("dashboards.update")) {
            GeneratedFiles.main(new String[] {EXAMPLES.toString()});
        }
        Map<String, String> committed = new TreeMap<>();
        for (String directory : List.of("grafana", "prometheus", "strimzi")) {
            try (Stream<Path> files = Files.walk(EXAMPLES.resolve(directory))) {
                for (Path file : files.filter(path -> path.getFileName()
                                .toString()
                                .matches(".*[.]json|client-telemetry-.*|prometheus-rule.yaml"))
                        .toList()) {
                    committed.put(
                            EXAMPLES.relativize(file).toString().replace('\\', '/'),
                            Files.readString(file).replace("\r\n", "\n"));
                }
            }
        }

        assertThat(committed)
                .as("regenerate the files: see dashboards/README.md")
                .isEqualTo(GeneratedFiles.all(EXAMPLES));
    }

    @Test
    void aSummaryMayContainTheSyntaxOfYaml() {
        String summary = "{{ $value }}: the group's \"lag\" # is\nhigh";
        String file = GeneratedFiles.yaml(
                Rule.alert("Lag", "info", "0m", summary, "up").entry(Naming.PROMETHEUS, ""));

        assertThat(new Load(LoadSettings.builder().build()).loadFromString(file))
                .extracting("annotations.summary")
                .isEqualTo(summary);
    }

    @Test
    void theLayoutOfAQueryChangesOnlyWhitespaceOutsideOfStrings() {
        String token = "(\"[^\"]*\"|\\w+|\\S)";

        assertThat(expressions().map(Naming.PROMETHEUS::translate)).allSatisfy(query -> assertThat(
                        matches(token, QueryLayout.of(query)).toList())
                .isEqualTo(matches(token, query).toList()));
    }

    @Test
    void noQueryGroupsByALabelTwice() {
        for (Naming naming : Naming.values()) {
            assertThat(expressions().map(naming::translate).flatMap(query -> matches(" by [(]([^)]*)", query)))
                    .allSatisfy(labels -> assertThat(labels.split(", ")).doesNotHaveDuplicates());
        }
    }

    @Test
    void alertsOnApplicationsLeaveCriticalAlertsToTheConsole() {
        assertThat(Rules.CLIENTS).extracting(Rule::severity).doesNotContain("critical");
    }

    @Test
    void prometheusNamesHaveUnderscoresAndSuffixes() {
        assertThat(Naming.PROMETHEUS.translate(
                        "sum by (error.type) (rate(@client_telemetry.push.size{error.type!=\"\"}[5m]))"))
                .isEqualTo("sum by (error_type) (rate(client_telemetry_push_size_bytes_total{error_type!=\"\"}[5m]))");
        assertThat(Naming.VICTORIAMETRICS.translate(
                        "sum by (error.type) (rate(@client_telemetry.push.size{error.type!=\"\"}[5m]))"))
                .isEqualTo("sum by (error\\.type) (rate({\"client_telemetry.push.size\",\"error.type\"!=\"\"}[5m]))");
        assertThat(Naming.PROMETHEUS.translate("@client_telemetry.request.duration#count"))
                .isEqualTo("client_telemetry_request_duration_seconds_count");
        assertThat(Naming.PROMETHEUS.translate("@producer.record.send.total"))
                .isEqualTo("org_apache_kafka_producer_record_send_total");
    }

    @Test
    void onlyPrometheusAppliesRateToTheCountersOfClients() {
        Pattern rateOfClients = Pattern.compile("rate[(][^\\[]*org.apache.kafka");

        assertThat(expressions().map(Naming.PROMETHEUS::translate)).anyMatch(rateOfClients.asPredicate());
        assertThat(expressions().map(Naming.VICTORIAMETRICS::translate)).noneMatch(rateOfClients.asPredicate());
    }

    @Test
    void eachQueryUsesOnlyOneFormOfMetricsThatConsumersPushTwice() {
        assertThat("sum(@consumer.fetch.manager.records.consumed.total)").containsPattern(TWO_FORMS);
        assertThat(expressions())
                .noneMatch(expression -> TWO_FORMS.matcher(expression).find());
    }

    @Test
    void eachQueryNamesMetricsThatClientsPushOrThePluginDocuments() throws IOException {
        String known = Files.readString(EXAMPLES.resolve(
                "../core/src/main/resources/dev/clienttelemetry/core/subscription/client-metric-names.txt"));
        String documented = Files.readString(EXAMPLES.resolve("../src/site/markdown/metrics.md"));
        String gateway = Files.readString(EXAMPLES.resolve("../src/site/markdown/gateway.md"));
        String console = Files.readString(EXAMPLES.resolve("../src/site/markdown/console.md"));
        Map<String, String> suffixes = Map.of("By", "_bytes", "s", "_seconds", "ms", "_milliseconds", "1", "_ratio");

        expressions()
                .flatMap(expression -> matches("@([a-z0-9_.]+)", expression))
                .forEach(name -> {
                    if (name.startsWith("client_telemetry.") || name.startsWith("otel.sdk.")) {
                        assertThat(documented).as(name).contains("`" + name + "`");
                        // A histogram has a line for its count too.
                        Stream<String> names = matches(
                                        "`" + Pattern.quote(name) + "`.*?[|] `(By|m?s|1|[{][a-z_]+})`", documented)
                                .map(unit -> name.replace('.', '_') + suffixes.getOrDefault(unit, ""));
                        assertThat(names)
                                .contains(
                                        Naming.PROMETHEUS.translate("@" + name).replaceAll("_total$", ""));
                    } else if (name.startsWith("client_metrics.") || name.startsWith("kafka.")) {
                        assertThat(console).contains("`" + Naming.PROMETHEUS.translate("@" + name) + "`");
                    } else if (name.startsWith(APPLICATION)) {
                        String offered = name.substring(APPLICATION.length());
                        assertThat(List.of(offered, offered.replaceAll("[.](total|min|max|avg|samples)$", "")))
                                .as(name)
                                .anyMatch(each ->
                                        each.equals("instances") || known.contains(" org.apache.kafka." + each + "\n"));
                    } else {
                        assertThat(known).contains(" org.apache.kafka." + name + "\n");
                    }
                });
        expressions()
                .flatMap(expression -> matches("(client_telemetry_gateway_[a-z_]+?)(?:_sum|_count)?[{]", expression))
                .forEach(name -> assertThat(gateway).contains("`" + name + "`"));
    }

    @Test
    void eachStatusIsDocumented() throws IOException {
        String page = Files.readString(EXAMPLES.resolve("../src/site/markdown/dashboards.md"));

        assertThat(Status.values())
                .filteredOn(status -> status != Status.ADVICE)
                .allSatisfy(status -> assertThat(page).contains("| " + status.text() + " |"));
    }

    @Test
    void eachAlertHasARunbook() throws IOException {
        List<String> lines = Files.readAllLines(EXAMPLES.resolve("../src/site/markdown/operations.md"));

        assertThat(Stream.concat(Rules.PLUGIN.stream(), Rules.CLIENTS.stream()).map(rule -> "### " + rule.name()))
                .isSubsetOf(lines);
    }

    @Test
    void eachAlertHasTheLabelThatTheGuideRoutesBy() throws IOException {
        List<String> files = new ArrayList<>(List.of(
                Recipe.read("operations.md", "application-stopped"),
                Recipe.read("operations.md", "topic-silent"),
                Files.readString(EXAMPLES.resolve("prometheus/console.rules.yaml"))));
        GeneratedFiles.all(EXAMPLES).forEach((path, content) -> {
            if (path.endsWith(".yaml")) {
                files.add(content);
            }
        });
        String matcher = Recipe.read("kubernetes.md", "route-matcher");

        for (String file : files) {
            JsonNode rules = new ObjectMapper()
                    .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(file));
            assertThat(rules.findParents("alert")).isNotEmpty().allSatisfy(alert -> assertThat(
                            "alert_source = " + alert.at("/labels/alert_source"))
                    .isEqualTo(matcher));
        }
        assertThat(Recipe.read("kubernetes.md", "inhibition-matcher")).isEqualTo(matcher.replace("=", "!="));
    }

    @Test
    void onlyTheInstancesDashboardReadsSeriesOfInstances() {
        Pattern instanceSeries = Pattern.compile("@(producer|consumer|stream)[.]");

        assertThat(expressions().filter(instanceSeries.asPredicate()))
                .isSubsetOf(InstancesDashboard.dashboard().expressions());
    }

    @Test
    void noQueryAddsGaugesOfInstances() {
        // The series of a replaced instance stays visible beside its successor's for minutes.
        assertThat(InstancesDashboard.dashboard().expressions())
                .noneMatch(Pattern.compile("sum( by [(][^)]*[)] )?[(](last_over_time[(])?@")
                        .asPredicate());
    }

    @Test
    void linksPercentEncodeValuesOfClients() throws IOException {
        assertThat(GeneratedFiles.all(EXAMPLES).values().stream().flatMap(file -> matches("var-[a-z]+=([^&]*)", file)))
                .isNotEmpty()
                .allMatch(value -> value.endsWith(":percentencode}"));
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, producer, -ccs",
        "apache-kafka-java, streams, -ce",
        "apache-kafka-java, consumer, .redhat-00001",
        "librdkafka, consumer, -RC1"
    })
    void theAlertAndTheDoctorAgreeOnHarmfulVersions(String software, String kind, String suffix) {
        Pattern pattern = Pattern.compile(VersionPattern.harmful(software, kind));
        Stream<String> minors = Stream.concat(
                IntStream.range(10, 100).mapToObj(i -> i / 10 + "." + i % 10),
                Stream.of(software.equals(Software.JAVA) ? "4.10" : "2.10"));

        assertThat(minors.flatMap(minor ->
                                Stream.of(".0", ".1", ".2", ".3", ".10").map(minor::concat))
                        .flatMap(release -> Stream.of(release, release + suffix)))
                .allMatch(version -> pattern.matcher(version).matches()
                        != HarmfulVersions.of(new Software(software, version), kind)
                                .isEmpty());
    }

    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }

    private static Stream<String> expressions() {
        Stream<String> panels =
                GeneratedFiles.dashboards().stream().flatMap(dashboard -> dashboard.expressions().stream());
        Stream<String> rules =
                Rules.groups().stream().flatMap(group -> group.rules().stream()).map(Rule::expression);
        return Stream.concat(panels, rules);
    }
}
