/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** Generates the files in {@code examples/grafana} and {@code examples/prometheus}, and the rules for Strimzi. */
public final class GeneratedFiles {
    private static final ObjectWriter JSON = new ObjectMapper()
            .writer(new DefaultPrettyPrinter()
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n")));

    private static final String YAML_HEADER = """
            # Copyright Kafka Client Telemetry authors.
            # SPDX-License-Identifier: Apache-2.0
            #
            # Generated: see dashboards/README.md in the sources.
            """;

    private GeneratedFiles() {}

    /**
     * Writes the files.
     *
     * @param args the directory of the examples
     */
    public static void main(String[] args) throws IOException {
        Path examples = Path.of(args[0]);
        for (Map.Entry<String, String> file : all(examples).entrySet()) {
            Path path = examples.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    static List<Dashboard> dashboards() {
        return List.of(
                OverviewDashboard.dashboard(),
                ApplicationDashboard.dashboard(),
                InstancesDashboard.dashboard(),
                PluginDashboard.dashboard(),
                GatewayDashboard.dashboard());
    }

    /** Returns the contents of the files by their paths below the directory of the examples. */
    static Map<String, String> all(Path examples) throws IOException {
        String repository = repositoryUrl(examples.resolve("../pom.xml"));
        Map<String, String> files = new TreeMap<>();
        for (Naming naming : Naming.values()) {
            files.put(
                    "prometheus/client-telemetry-" + naming.directory() + ".rules.yaml",
                    yaml(Map.of("groups", Rules.entries(naming, repository))));
            for (Dashboard dashboard : dashboards()) {
                String json = JSON.writeValueAsString(GrafanaJson.of(dashboard, naming)) + "\n";
                // A dashboard that is identical for several namings is only in the directory of the first.
                if (!files.containsValue(json)) {
                    files.put("grafana/" + naming.directory() + "/" + dashboard.name() + ".json", json);
                }
            }
        }
        files.put(
                "strimzi/prometheus-rule.yaml",
                prometheusRule(
                        Rules.entries(Naming.PROMETHEUS, repository),
                        Files.readString(examples.resolve("prometheus/console.rules.yaml"))));
        return files;
    }

    /** Returns a resource for the Prometheus Operator that contains the generated groups and those of a rule file. */
    private static String prometheusRule(List<?> generated, String ruleFile) {
        Map<?, ?> file = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(ruleFile);
        List<Object> groups = new ArrayList<>(generated);
        groups.addAll((List<?>) Objects.requireNonNull(file.get("groups")));
        return yaml(new TreeMap<>(Map.of(
                "apiVersion",
                "monitoring.coreos.com/v1",
                "kind",
                "PrometheusRule",
                "metadata",
                Map.of("name", "client-telemetry"),
                "spec",
                Map.of("groups", groups))));
    }

    static String yaml(Map<String, ?> document) {
        DumpSettings settings = DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setIndicatorIndent(2)
                .setIndentWithIndicator(true)
                .setSplitLines(false)
                .build();
        return YAML_HEADER + new Dump(settings).dumpToString(document);
    }

    private static String repositoryUrl(Path parentPom) throws IOException {
        return Pattern.compile("<repository\\.url>([^<]+)")
                .matcher(Files.readString(parentPom))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
