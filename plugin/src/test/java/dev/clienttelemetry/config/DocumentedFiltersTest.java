/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.subscription.MistakenGlob;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No filter or selector in the README, the guide or the examples causes a warning. */
class DocumentedFiltersTest {
    private static final String FILTER_KEYS = String.join(
            "|",
            Keys.METRICS_INCLUDE,
            Keys.METRICS_EXCLUDE,
            Keys.ATTRIBUTES_EXCLUDE,
            Keys.APPLICATIONS_METRICS,
            Keys.APPLICATIONS_HISTOGRAMS,
            Keys.APPLICATIONS_ATTRIBUTES,
            Keys.INSTANCES_MATCH,
            Keys.APPLICATION_RULES);
    private static final String SELECTOR_KEYS =
            "client_id|client_instance_id|client_software_\\w+|client_source_\\w+|group_id|principal";

    /** A value in properties or YAML, with its continuation lines, up to the end of its line or code span. */
    private static final String VALUE = "(=|: )(\\\\\\n|[^`\\n])++";

    static List<String> filters() throws IOException {
        return settings(FILTER_KEYS);
    }

    static List<String> selectors() throws IOException {
        return settings(SELECTOR_KEYS);
    }

    @ParameterizedTest
    @MethodSource("filters")
    void aFilterCausesNoWarning(String setting) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(setting));
        if (properties.containsKey(Keys.INSTANCES_MATCH)) {
            properties.put(Keys.INSTANCES_EXPORT, "selected");
        }

        try (CapturedLog log = new CapturedLog(ClientTelemetryConfig.class.getName())) {
            new ClientTelemetryConfig(Utils.propsToMap(properties));

            assertThat(log.lines()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("selectors")
    void aSelectorIsNotAGlob(String selector) {
        assertThat(MistakenGlob.find(selector)).isEmpty();
    }

    private static List<String> settings(String keys) throws IOException {
        Pattern setting = Pattern.compile("(" + keys + ")" + VALUE);
        List<String> found = new ArrayList<>();
        for (String root : List.of("../README.md", "../src/site/markdown", "../examples")) {
            // The depth excludes the files that the build of the examples generates.
            try (Stream<Path> files = Files.walk(Path.of(root), 2)) {
                for (Path file : files.filter(path -> path.toString().matches(".*\\.(md|ya?ml|properties)"))
                        .toList()) {
                    setting.matcher(Files.readString(file)).results().forEach(match -> found.add(match.group()));
                }
            }
        }
        return found;
    }
}
