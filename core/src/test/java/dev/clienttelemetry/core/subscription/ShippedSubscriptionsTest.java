/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.subscription.SubscriptionWarning.Kind;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks every subscription that a user can copy from the documentation and the examples. */
class ShippedSubscriptionsTest {
    private static final Path ROOT = Path.of("..");
    private static final List<String> DIRECTORIES = List.of("src/site", "examples", "distribution/src/readme");

    private static final Pattern YAML =
            Pattern.compile("(?m)^( *)subscriptions:(?: \\[.*\\n|\\n(?: *#.*\\n)*+ *- .*\\n(?:\\1[ -].*\\n|\\n)*+)");
    private static final Pattern PROPERTIES = Pattern.compile("(?m)^ *names=.*\\n(?:.*=.*\\n)*+");

    /** This example shows the error messages. */
    private static final Pattern BROKEN = Pattern.compile("(?s)```yaml broken.yaml.*?```");

    private static final Map<String, SubscriptionSet> SETS = new TreeMap<>();

    @BeforeAll
    static void read() throws Exception {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> top = Files.list(ROOT)) {
            top.forEach(files::add);
        }
        for (String directory : DIRECTORIES) {
            addFiles(ROOT.resolve(directory), files);
        }
        for (Path file : files) {
            if (file.toString().matches(".*\\.(md|ya?ml|properties)")) {
                read(file);
            }
        }
        assertThat(SETS.keySet())
                .anyMatch(place -> place.contains("client-metrics.yaml"))
                .anyMatch(place -> place.contains("subscriptions.md, properties"))
                .anyMatch(place -> place.contains("subscriptions.md, YAML"));
    }

    @Test
    void noneMatchesAVersionThatItCanHarm() {
        List<Kind> harmful = List.of(Kind.JAVA_VERSION, Kind.ZSTD, Kind.LIBRDKAFKA, Kind.SEVERAL_PREFIXES);

        assertThat(SETS).allSatisfy((place, set) -> assertThat(SubscriptionReview.of(set, 1))
                .as(place)
                .noneMatch(warning -> harmful.contains(warning.kind())));
    }

    @Test
    void noneMatchesAJavaClientWithoutAVersion() {
        Client shaded =
                new Client("billing-1", Software.JAVA, "unknown", "127.0.0.1", "1", "User:a", "PLAINTEXT", "PLAINTEXT");

        assertThat(SETS).allSatisfy((place, set) -> assertThat(
                        set.compile(Uuid.randomUuid(), shaded).metrics())
                .as(place)
                .isEmpty());
    }

    @Test
    void javaAndRe2jAgreeOnEverySelector() {
        List<String> values = values();
        List<MatchSelector> selectors = SETS.values().stream()
                .flatMap(set -> set.subscriptions().stream())
                .flatMap(subscription -> subscription.match().stream())
                .distinct()
                .toList();

        assertThat(selectors).anyMatch(selector -> selector.regex().contains("|7\\.9|"));
        for (MatchSelector selector : selectors) {
            com.google.re2j.Pattern re2j = com.google.re2j.Pattern.compile(selector.regex());
            assertThat(values.stream().filter(re2j::matches).toList())
                    .as(selector.toString())
                    .isEqualTo(values.stream().filter(selector::matches).toList());
        }
    }

    private static List<String> values() {
        List<String> values = new ArrayList<>(List.of(
                "",
                "unknown",
                "unknown1",
                "apache-kafka-java",
                "librdkafka",
                "confluent-kafka-go",
                "kgo",
                "billing-1"));
        for (int major = 0; major <= 10; major++) {
            for (int minor = 0; minor <= 12; minor++) {
                for (int patch : List.of(0, 1, 2, 10)) {
                    for (String form : List.of("V", "V-rc1", "V.vendor-1", "V-ccs", "V-ce", "2.1.0-rdkafka-V")) {
                        values.add(form.replace("V", major + "." + minor + "." + patch));
                    }
                }
            }
        }
        return values;
    }

    private static void addFiles(Path path, List<Path> files) throws IOException {
        if (!Files.isDirectory(path)) {
            files.add(path);
        } else if (!path.endsWith("target")) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.toList()) {
                    addFiles(entry, files);
                }
            }
        }
    }

    private static void read(Path file) throws Exception {
        // Subscriptions that are commented out are enabled.
        String text = BROKEN.matcher(Files.readString(file)).replaceAll("").replaceAll("(?m)^  #(- |  )", "  $1");
        for (MatchResult yaml : YAML.matcher(text).results().toList()) {
            ByteBuffer bytes = ByteBuffer.wrap(yaml.group().getBytes(StandardCharsets.UTF_8));
            SETS.put(file + ", YAML at " + yaml.start(), SubscriptionFiles.parse(Map.of(file, bytes)));
        }
        for (MatchResult block : PROPERTIES.matcher(text).results().toList()) {
            Properties properties = new Properties();
            properties.load(new StringReader(block.group()));
            Map<String, String> data = new HashMap<>();
            properties.stringPropertyNames().forEach(key -> data.put(key, properties.getProperty(key)));
            SETS.put(file + ", properties at " + block.start(), SubscriptionData.parse(data));
        }
    }
}
