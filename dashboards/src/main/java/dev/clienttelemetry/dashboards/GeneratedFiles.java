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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Generates the files in {@code examples/grafana} and {@code examples/prometheus}, and the rules for Strimzi. */
public final class GeneratedFiles {
    private static final ObjectWriter JSON = new ObjectMapper()
            .writer(new DefaultPrettyPrinter()
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n")));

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
                    Rules.yaml(naming, repository));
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
                        Rules.yaml(Naming.PROMETHEUS, repository),
                        Files.readString(examples.resolve("prometheus/console.rules.yaml"))));
        return files;
    }

    /** Returns a resource for the Prometheus Operator that contains the groups of all the rule files. */
    private static String prometheusRule(String... ruleFiles) {
        StringBuilder resource = new StringBuilder("""
                # Generated from the rule files in ../prometheus: see dashboards/README.md in the sources.
                apiVersion: monitoring.coreos.com/v1
                kind: PrometheusRule
                metadata:
                  name: client-telemetry
                spec:
                  groups:
                """);
        for (String file : ruleFiles) {
            file.lines().dropWhile(line -> !line.equals("groups:")).skip(1).forEach(line -> resource.append(
                            ("  " + line).stripTrailing())
                    .append('\n'));
        }
        return resource.toString();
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
