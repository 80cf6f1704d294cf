/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.junit.ConfigMapMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ClientMetricsConfigProviderTest {
    @TempDir
    private Path dir;

    private final ClientMetricsConfigProvider provider = new ClientMetricsConfigProvider();

    @AfterEach
    void close() {
        provider.close();
    }

    @Test
    void suppliesAllKeysOrTheRequestedKeys() throws Exception {
        Path file = write("subscriptions: [{name: a, metrics: [x, y], interval: 1s}]");
        provider.configure(Map.of());

        assertThat(provider.get(file.toString()).data())
                .isEqualTo(Map.of("names", "a", "a.metrics", "x,y", "a.interval.ms", "1000"));
        assertThat(provider.get(file.toString(), Set.of("a.metrics", "a.match")).data())
                .isEqualTo(Map.of("a.metrics", "x,y"));
        assertThat(provider.get(file.toString()).ttl()).isNull();
        assertThat(provider.get("").data()).isEmpty();
        assertThat(provider.get(null, Set.of("names")).data()).isEmpty();
    }

    @Test
    void servesReferencesOfABrokersConfiguration() throws Exception {
        Path file = write("subscriptions: [{name: a, metrics: [x]}]");
        provider.configure(Map.of());

        assertThat(new ConfigTransformer(Map.of("telemetry", provider))
                        .transform(Map.of("k", "${telemetry:" + file + ":a.metrics}"))
                        .data())
                .isEqualTo(Map.of("k", "x"));
    }

    @Test
    void returnsTheConfiguredTtl() throws Exception {
        Path file = write("subscriptions: []");
        provider.configure(Map.of("ttl.ms", "1500"));

        assertThat(provider.get(file.toString()).ttl()).isEqualTo(1500);
        assertThat(provider.get(file.toString(), Set.of("names")).data()).isEqualTo(Map.of("names", ""));
    }

    static Stream<Arguments> invalidParameters() {
        return Stream.of(
                Arguments.of("ttl.ms", "soon", "config.providers.<name>.param.ttl.ms"),
                Arguments.of("poll.ms", "99", "must be >= 100"),
                Arguments.of(
                        "pol.ms",
                        "100",
                        "Unknown parameter config.providers.<name>.param.pol.ms: the nearest known one is"
                                + " config.providers.<name>.param.poll.ms"),
                Arguments.of(
                        "allowed.path", "/x", "the nearest known one is config.providers.<name>.param.allowed.paths"),
                Arguments.of("directory", "/x", "the known ones are allowed.paths, poll.ms, ttl.ms"),
                Arguments.of("allowed.paths", "relative", "config.providers.<name>.param.allowed.paths"),
                Arguments.of("allowed.paths", Named.of("no path", "/a\0b"), "/a"));
    }

    /** Kafka would ignore all dynamic defaults if {@code configure} threw. */
    @ParameterizedTest
    @MethodSource("invalidParameters")
    void anInvalidParameterIsLoggedAndFailsEveryRead(String key, String value, String cause) throws Exception {
        String file = write("subscriptions: []\n").toString();
        try (CapturedLog log = new CapturedLog()) {
            provider.configure(Map.of(key, value));

            for (ThrowingCallable get : List.<ThrowingCallable>of(
                    () -> provider.get(file), () -> provider.get(file, Set.of("names")), () -> provider.get(""))) {
                assertThatThrownBy(get).isInstanceOf(ConfigException.class).hasMessageContaining(cause);
            }
            assertThatThrownBy(() -> provider.files(file)).hasMessageContaining(cause);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .startsWith("ERROR")
                    .contains(cause);
        }
    }

    @ParameterizedTest
    @MethodSource("invalidParameters")
    void theOwnInstanceOfThePluginOrGatewayIsCheckedAtOnce(String key, String value, String cause) {
        assertThatThrownBy(() ->
                        NamedConfigProvider.ofClass("k", provider.getClass().getName(), Map.of(key, value)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void anUnknownParameterIsRejectedWithASuggestion() {
        assertThatThrownBy(() -> provider.configureOrThrow(Map.of("pol.ms", "100")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("Unknown parameter config.providers.<name>.param.pol.ms: the nearest known one is"
                        + " config.providers.<name>.param.poll.ms");
        assertThatThrownBy(() -> provider.configureOrThrow(Map.of("directory", "/x")))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith("the known ones are allowed.paths, poll.ms, ttl.ms");
    }

    /** A remote caller can choose the parameters. */
    @Test
    void anInvalidParameterIsLoggedAsOneShortLineWithoutSecrets() {
        try (CapturedLog log = new CapturedLog()) {
            provider.configure(Map.of("ttl.ms", "password=s3cr3t \nERROR forged" + "x".repeat(30_000)));

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .doesNotContain("s3cr3t", "\n")
                    .hasSizeLessThan(600);
        }
    }

    static Stream<Arguments> filesWithSecrets() {
        return Stream.of(
                Arguments.of("KafkaServer {\n  PlainLoginModule required password=\"s3cr3t\";\n};\n", ":1"),
                Arguments.of("# The password.\ns3cr3t", ":2"),
                Arguments.of("subscriptions: []\ns3cr3t: a\ns3cr3t2: b\n", ":2"),
                Arguments.of("subscriptions: []\n---\ns3cr3t\n", ":2"),
                Arguments.of("subscriptions: [{name: a, interval: s3cr3t}]\n", ":1"),
                Arguments.of("subscriptions: [{name: a, match: {client_id: '\\p{s3cr3t}'}}]\n", ":1"),
                Arguments.of("a: *s3cr3t\n", ":1"),
                Arguments.of("\"\\UFFFFFFFF\"\n", ""),
                Arguments.of("s3cr3t\0\n", ""),
                Arguments.of("", ""),
                Arguments.of(Named.of("too large", "s3cr3t".repeat(200_000)), ""));
    }

    /** A remote caller can make the broker call {@code get} for any path, and receives the exception's message. */
    @ParameterizedTest
    @MethodSource("filesWithSecrets")
    void anErrorGivesOnlyThePathAndTheFirstLine(String content, String line) throws Exception {
        assertRevealsOnly(write(content), line);
    }

    @Test
    void anErrorDoesNotListADirectoryOrSayWhyAPathIsUnreadable() throws Exception {
        assertRevealsOnly(dir, "");
        assertRevealsOnly(dir.resolve("missing"), "");
        Files.writeString(dir.resolve("s3cr3t.yaml"), "s3cr3t");
        assertRevealsOnly(dir, "");
        Files.writeString(dir.resolve("s3cr3t.properties"), "password=s3cr3t");
        assertRevealsOnly(dir, "");
    }

    @Test
    void onlyTheOperatorLearnsWhereARelativePathLeads() throws Exception {
        Path missing = Path.of("missing.yaml");
        assertRevealsOnly(missing, "");
        assertRevealsOnly(Path.of("").toAbsolutePath().relativize(write("a: *s3cr3t\n")), ":1");

        for (Map<String, String> parameters :
                List.of(Map.<String, String>of(), Map.of("allowed.paths", dir.toString()))) {
            provider.configure(parameters);
            assertThatThrownBy(() -> provider.files(missing.toString()))
                    .hasMessageContaining(missing.toAbsolutePath().toString());
        }
    }

    private void assertRevealsOnly(Path path, String line) {
        provider.configure(Map.of());
        try (CapturedLog log = new CapturedLog()) {
            for (ThrowingCallable get : List.<ThrowingCallable>of(
                    () -> provider.get(path.toString()), () -> provider.get(path.toString(), Set.of("names")))) {
                assertThatThrownBy(get)
                        .isInstanceOf(ConfigException.class)
                        .hasMessage("Cannot read subscriptions from " + path + line
                                + ". To see why, run client-metrics validate with that path.")
                        .hasNoCause()
                        .hasNoSuppressedExceptions();
            }
            assertThat(log.lines(dir.toString())).isEmpty();
        }
    }

    /** Compares this provider with Kafka's own on the same settings and paths. */
    @Test
    void enforcesAllowedPathsLikeKafkasFileConfigProvider() throws Exception {
        Path allowed = Files.createDirectory(dir.resolve("allowed"));
        Path forbidden = Files.createDirectory(dir.resolve("forbidden"));
        String yaml = "subscriptions: [{name: a, metrics: [x]}]\n";
        Path inside = Files.writeString(allowed.resolve("s.yaml"), yaml);
        Path outside = Files.writeString(forbidden.resolve("s.yaml"), yaml);
        Path link = Files.createSymbolicLink(allowed.resolve("link.yaml"), outside);
        List<String> settings = List.of(
                allowed.toString(),
                allowed + "," + forbidden,
                inside.toString(),
                "",
                "relative",
                allowed + "/../forbidden");
        List<String> paths = List.of(
                inside.toString(),
                outside.toString(),
                link.toString(),
                allowed + "/../forbidden/s.yaml",
                allowed + "/missing.yaml");

        for (String setting : settings) {
            try (FileConfigProvider kafkas = new FileConfigProvider();
                    ClientMetricsConfigProvider ours = new ClientMetricsConfigProvider()) {
                Map<String, String> configs = Map.of("allowed.paths", setting);
                Class<?> refusal = thrown(() -> kafkas.configure(configs));
                assertThat(thrown(() -> ours.configureOrThrow(configs))).isEqualTo(refusal);
                if (refusal != null) {
                    continue;
                }
                for (String path : paths) {
                    assertThat(outcome(ours, path))
                            .as("%s in %s", path, setting)
                            .isEqualTo(outcome(kafkas, path));
                }
            }
        }
    }

    @Test
    void doesNotFollowLinksOutOfTheAllowedDirectories() throws Exception {
        Path allowed = Files.createDirectory(dir.resolve("allowed"));
        Files.writeString(allowed.resolve("a.yaml"), "subscriptions: [{name: a, metrics: [x]}]");
        Path secret = Files.writeString(dir.resolve("secret"), "secret=hidden");
        provider.configure(Map.of("allowed.paths", allowed.toString()));
        assertThat(provider.get(allowed.toString()).data()).containsEntry("names", "a");

        for (String name : List.of("link.yaml", "link.yml")) {
            Path link = Files.createSymbolicLink(allowed.resolve(name), secret);
            assertThatThrownBy(() -> provider.get(allowed.toString()))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageNotContaining("hidden");
            assertThatThrownBy(() -> provider.files(allowed.toString()))
                    .hasMessageContaining(link + ": found a link that leads out of allowed.paths");
            Files.delete(link);
        }
        Files.createSymbolicLink(allowed.resolve("within.yaml"), Path.of("target"));
        Files.writeString(allowed.resolve("target"), "subscriptions: [{name: b, metrics: [x]}]");
        assertThat(provider.get(allowed.toString()).data()).containsEntry("names", "a,b");
    }

    @Test
    void aMissingAllowedPathAllowsNothingUntilItExists() throws Exception {
        Path late = dir.resolve("late");
        Path outside = write("subscriptions: []\n");

        provider.configure(Map.of("allowed.paths", dir.resolve("never") + "," + late));
        assertThat(provider.get(late.toString()).data()).isEmpty();
        assertThat(provider.get(outside.toString()).data()).isEmpty();

        Files.copy(outside, Files.createDirectory(late).resolve("s.yaml"));
        assertThat(provider.get(late.toString()).data()).containsOnlyKeys("names");
    }

    @Test
    void ignoresSpacesBetweenAllowedPaths() throws Exception {
        provider.configure(Map.of("allowed.paths", "/other, " + dir + " , /third"));

        assertThat(provider.get(write("subscriptions: []\n").toString()).data()).containsOnlyKeys("names");
    }

    /** git-sync checks each commit out into a new directory, and then moves a link. */
    @Test
    void anAllowedLinkAllowsOnlyItsCurrentTarget() throws Exception {
        Path first = Files.createDirectory(dir.resolve("first"));
        Path second = Files.createDirectory(dir.resolve("second"));
        Path oldFile = Files.writeString(first.resolve("s.yaml"), "subscriptions: [{name: a, metrics: [x]}]\n");
        Files.writeString(second.resolve("s.yaml"), "subscriptions: [{name: b, metrics: [x]}]\n");
        Path current = Files.createSymbolicLink(dir.resolve("current"), first);
        provider.configure(Map.of("allowed.paths", current.toString()));
        assertThat(provider.get(current.toString()).data()).containsEntry("names", "a");

        Files.delete(current);
        Files.createSymbolicLink(current, second);

        assertThat(provider.get(current.toString()).data()).containsEntry("names", "b");
        assertThat(provider.get(oldFile.toString()).data()).isEmpty();
        Files.createSymbolicLink(second.resolve("out.yaml"), oldFile);
        assertThatThrownBy(() -> provider.files(current.toString())).hasMessageContaining("leads out of allowed.paths");
    }

    private static Object outcome(ConfigProvider provider, String path) {
        try {
            return provider.get(path).data().isEmpty() ? "nothing" : "data";
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }

    private static Class<?> thrown(Runnable action) {
        try {
            action.run();
            return null;
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }

    /** Only the mount's own directory is stable. The links point to a different directory after each change. */
    @Test
    void followsAMountedConfigMapWithinAllowedPaths() throws Exception {
        ConfigMapMount mount = new ConfigMapMount(Files.createDirectory(dir.resolve("mount")));
        mount.publish(Map.of("s.yaml", "subscriptions: [{name: a, metrics: [x]}]"));
        Path file = mount.directory().resolve("s.yaml");
        provider.configure(Map.of("allowed.paths", mount.directory().toString()));
        assertThat(provider.get(file.toString()).data()).containsEntry("names", "a");
        Map<String, String> after = Map.of("names", "b", "b.metrics", "x");

        mount.publish(Map.of("s.yaml", "subscriptions: [{name: b, metrics: [x]}]"));
        assertThat(provider.get(file.toString()).data()).isEqualTo(after);
        assertThat(provider.get(mount.directory().toString()).data()).isEqualTo(after);

        try (ClientMetricsConfigProvider narrow = new ClientMetricsConfigProvider();
                FileConfigProvider kafkas = new FileConfigProvider()) {
            Map<String, String> allowed = Map.of("allowed.paths", file.toString());
            narrow.configure(allowed);
            kafkas.configure(allowed);
            mount.publish(Map.of("s.yaml", "subscriptions: [{name: c, metrics: [x]}]"));
            assertThat(narrow.get(file.toString()).data()).containsEntry("names", "c");
            assertThat(kafkas.get(file.toString()).data()).as("Kafka's own").isEmpty();
        }
    }

    @Test
    void getReturnsAFileWithoutAFinalNewlineWithAWarning() throws Exception {
        Path file = write("subscriptions: []");
        provider.configure(Map.of());
        try (CapturedLog log = new CapturedLog()) {
            assertThat(provider.get(file.toString()).data()).containsOnlyKeys("names");
            assertThat(log.lines("may be incomplete"))
                    .singleElement()
                    .asString()
                    .contains("WARN", file.toString());
        }
    }

    /** Replaces the file atomically, because a file that is written in place may be read while it is empty. */
    private Path write(String text) throws IOException {
        Path next = Files.writeString(dir.resolve("next"), text);
        return Files.move(next, dir.resolve("s.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }
}
