/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.clienttelemetry.testing.junit.ConfigMapMount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscriptionFilesTest {
    @TempDir
    private Path dir;

    @Test
    void readsYaml() throws Exception {
        Path file = write("s.yaml", """
                subscriptions:
                  - name: producers
                    metrics: [org.apache.kafka.producer.]
                    interval: 30s
                    match:
                      client_software_name: apache-kafka-java
                      client_id: "billing-.*"
                  - name: all
                    metrics: ["*"]
                """);

        assertThat(SubscriptionData.of(read(file)))
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "names", "all,producers",
                        "all.metrics", "*",
                        "producers.metrics", "org.apache.kafka.producer.",
                        "producers.interval.ms", "30000",
                        "producers.match", "client_id=billing-.*,client_software_name=apache-kafka-java"));
    }

    @ParameterizedTest
    @CsvSource({"100ms,100", "30s,30000", "30 s,30000", "5m,300000", "1h,3600000"})
    void readsIntervalsWithTheirUnit(String text, int ms) throws Exception {
        Path file = write("s.yaml", "subscriptions:\n  - name: a\n    interval: " + text + "\n");

        assertThat(read(file).byName().get("a").intervalMs()).hasValue(ms);
    }

    @ParameterizedTest
    @CsvSource({"30", "99ms", "2h", "30sec", "-1s", "999999999999s", "999999999h", "~", "[]"})
    void rejectsOtherIntervals(String text) throws Exception {
        Path file = write("s.yaml", "subscriptions:\n  - name: a\n    interval: " + text + "\n");

        assertThat(errors(file)).singleElement().satisfies(e -> {
            assertThat(e.line()).isEqualTo(3);
            assertThat(e.column()).isEqualTo(15);
            assertThat(e.expected()).contains("100ms to 1h");
        });
    }

    @Test
    void reportsAllErrorsOfAFileWithTheirPositions() throws Exception {
        Path file = write("s.yaml", """
                subscriptions:
                  - name: a
                    metric: [x]
                    interval: 5
                    match:
                      client_version: x
                      client_id: a{1,2}
                      client_source_port: x=y
                      client_software_name: "("
                  - metrics: a,b
                  - name: "x,y"
                    metrics: [a, a, "", " b", {}]
                  - 7
                more: 1
                """);

        assertThat(errors(file).stream()
                        .map(e -> e.toString().substring(file.toString().length() + 1)))
                .containsExactlyInAnyOrder(
                        "3:5: found the unknown key 'metric', expected 'metrics'",
                        "4:15: found '5', expected a number with its unit (ms, s, m or h), 100ms to 1h, such as 30s",
                        "6:7: found the unknown key 'client_version', expected one of client_instance_id, client_id,"
                                + " client_software_name, client_software_version, client_source_address,"
                                + " client_source_port",
                        "7:18: found 'a{1,2}', expected no ',' (Kafka's match syntax does not allow it); write"
                                + " \\x2C for a comma, and x{2}|x{3} for x{2,3}",
                        "8:27: found 'x=y', expected no '=' (Kafka's match syntax does not allow it); write"
                                + " \\x3D for an equals sign",
                        "9:29: found '(', expected a valid regular expression: Unclosed group",
                        "10:5: found no 'name', expected a subscription with a name",
                        "10:14: found 'a,b', expected a list of prefixes, such as [org.apache.kafka.producer.]",
                        "11:11: found 'x,y', expected a name without commas and control characters",
                        "12:18: found 'a' a second time, expected each prefix once",
                        "12:21: found an empty string, expected a prefix of metric names, or \"*\" for all",
                        "12:25: found space around ' b', expected no space, because Kafka trims it",
                        "12:31: found a mapping, expected a prefix of metric names, or \"*\" for all",
                        "13:5: found '7', expected a subscription: name, metrics, interval, match",
                        "14:1: found the unknown key 'more', expected subscriptions");
    }

    @Test
    void explainsHowToWriteAWildcard() throws Exception {
        assertThat(errors(write("s.yaml", "subscriptions:\n  - name: a\n    metrics: [*]\n")))
                .singleElement()
                .satisfies(e -> {
                    assertThat(e.line()).isEqualTo(3);
                    assertThat(e.expected()).contains("\"*\"");
                });
        assertThat(errors(write("s.yaml", "subscriptions:\n  - name: a\n    match: {client_id: *abc}\n")))
                .singleElement()
                .satisfies(e -> assertThat(e.expected()).contains("quotes around a string that starts with '*'"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|nothing",
                "'# nothing here'|nothing",
                "subscriptions:|nothing",
                "subscriptions: {}|a mapping",
                "[]|a list",
                "x|'''x'''",
                "{}|no 'subscriptions'"
            })
    void anEmptyFileIsAnError(String text, String found) throws Exception {
        assertThat(errors(write("s.yaml", text))).singleElement().satisfies(e -> assertThat(e.found())
                .isEqualTo(found));
    }

    @Test
    void anEmptyListMeansNoSubscriptions() throws Exception {
        assertThat(read(write("s.yaml", "subscriptions: []")).subscriptions()).isEmpty();
    }

    @Test
    void rejectsRepeatedKeysAndASecondDocument() throws Exception {
        assertThat(errors(write("s.yaml", "subscriptions: []\nsubscriptions: []\n")))
                .singleElement()
                .satisfies(e -> assertThat(e.toString()).contains(":2:1: found the key 'subscriptions' a second time"));
        assertThat(errors(write("s.yaml", "subscriptions: []\n---\nsubscriptions: []\n")))
                .singleElement()
                .satisfies(e -> assertThat(e.found()).contains("another document"));
    }

    @Test
    void resolvesAliases() throws Exception {
        SubscriptionSet set = read(
                write(
                        "s.yaml",
                        "subscriptions:\n- {name: a, metrics: &m [x, &y y]}\n- {name: b, metrics: *m}\n- {name: c, metrics: [*y]}\n"));

        assertThat(set.byName().get("b").metrics()).containsExactly("x", "y");
        assertThat(set.byName().get("c").metrics()).containsExactly("y");
    }

    /** The guide states this limit, which is the default of the YAML library. */
    @Test
    void aFileMayHaveFiftyAliasesOfListsOrMaps() throws Exception {
        StringBuilder yaml = new StringBuilder("subscriptions:\n- {name: a, metrics: &m [x], interval: &i 1m}\n");
        for (int alias = 0; alias < 50; alias++) {
            yaml.append("- {name: a").append(alias).append(", metrics: *m, interval: *i}\n");
        }

        assertThat(read(write("s.yaml", yaml.toString())).subscriptions()).hasSize(51);
        assertThat(errors(write("s.yaml", yaml + "- {name: b, metrics: *m}\n")))
                .singleElement()
                .satisfies(e -> assertThat(e.found()).contains("aliases", "50"));
    }

    @Test
    @Timeout(60)
    void handlesHostileFilesSafely() throws Exception {
        assertThat(errors(write("deep.yaml", "[".repeat(1 << 20))))
                .singleElement()
                .satisfies(e -> assertThat(e.found()).isEqualTo("too many levels"));
        assertThat(errors(write("deep.yaml", "- ".repeat(400_000))))
                .singleElement()
                .satisfies(e -> assertThat(e.found()).isEqualTo("too many levels"));
        assertThat(errors(write("deep.yaml", "? ".repeat(400_000)))).isNotEmpty();
        assertThat(errors(write("self.yaml", "&a [*a]"))).isNotEmpty();
        Path many = write("many.yaml", "subscriptions:\n" + "- 1\n".repeat(100_000));
        assertThatThrownBy(() -> read(many))
                .message()
                .endsWith("\nand 99980 more")
                .hasSizeLessThan(10_000);
        assertThat(errors(write("large.yaml", "#".repeat(SubscriptionFiles.MAX_FILE_BYTES + 1))))
                .anySatisfy(e -> assertThat(e.found()).contains("more than 1048576 bytes"));
        assertThat(errors(write(
                        "regex.yaml", "subscriptions: [{name: a, match: {client_id: '" + "(".repeat(200_000) + "'}}]")))
                .anySatisfy(e -> assertThat(e.expected()).contains("Stack overflow"));
        assertThat(errors(write("long.yaml", "subscriptions: [{" + "n".repeat(900_000) + ": 1}]")))
                .allSatisfy(e -> assertThat(e.toString()).hasSizeLessThan(1000));
        assertThat(errors(write("control.yaml", "subscriptions: [{name: \"a\\u0007\\n\u0001\", metrics: [a]}]")))
                .allSatisfy(e -> assertThat(e.toString().chars().noneMatch(Character::isISOControl))
                        .isTrue());
    }

    @Test
    void rejectsAFileThatIsNotUtf8() throws Exception {
        Path file = dir.resolve("s.yaml");
        Files.write(file, "subscriptions:\n- name: \u00e9".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(errors(file)).singleElement().satisfies(e -> assertThat(e.toString())
                .isEqualTo(file + ": found bytes that are not UTF-8, expected valid YAML in UTF-8"));
    }

    /** The kubelet mounts the files as links into a directory, and replaces that directory by changing one link. */
    @Test
    void readsEachFileOfAMountedConfigMapOnce() throws Exception {
        ConfigMapMount mount = new ConfigMapMount(Files.createDirectory(dir.resolve("mount")));
        mount.publish(Map.of(
                "a.yaml",
                "subscriptions: [{name: a, metrics: [x]}]",
                "b.yml",
                "subscriptions: [{name: b, metrics: [x]}]"));
        assertThat(read(mount.directory()).byName()).containsOnlyKeys("a", "b");
        assertThat(SubscriptionFiles.bytes(mount.directory(), AllowedPaths.ALL))
                .containsOnlyKeys(
                        mount.directory().resolve("a.yaml"), mount.directory().resolve("b.yml"));

        mount.publish(Map.of("c.yaml", "subscriptions: [{name: c, metrics: [x]}]"));
        assertThat(read(mount.directory()).byName()).containsOnlyKeys("c");
    }

    @Test
    void readsADirectoryAsOneSet() throws Exception {
        write("1.yaml", "subscriptions: [{name: a, metrics: [x]}]");
        write("2.yml", "subscriptions: [{name: b, metrics: [x]}]");
        write(".hidden.yaml", "nonsense");
        write("readme.txt", "nonsense");
        Files.createDirectory(dir.resolve("sub"));

        assertThat(read(dir).byName()).containsOnlyKeys("a", "b");
    }

    @Test
    void rejectsANameThatIsDefinedInTwoFiles() throws Exception {
        Path first = write("1.yaml", "subscriptions: [{name: a, metrics: [x]}]");
        write("2.yaml", "subscriptions: [{name: a, metrics: [x]}]");

        assertThat(errors(dir)).singleElement().satisfies(e -> assertThat(e.toString())
                .contains("2.yaml:1:24: found the name 'a' a second time", "the first is at " + first + ":1:24"));
    }

    @Test
    void rejectsADanglingLinkOrASubdirectoryNamedLikeAFile() throws Exception {
        write("a.yaml", "subscriptions: [{name: a, metrics: [x]}]");
        Path link = Files.createSymbolicLink(dir.resolve("b.yaml"), dir.resolve("gone"));
        Path directory = Files.createDirectory(dir.resolve("c.yml"));

        assertThat(errors(dir)).extracting(SourceError::file).containsExactlyInAnyOrder("" + link, "" + directory);
    }

    /** If it were ignored, its subscriptions would be deleted with prune. */
    @Test
    void rejectsAPropertiesFileAloneAndInADirectory() throws Exception {
        write("a.yaml", "subscriptions: [{name: a, metrics: [x]}]");
        Path file = write("b.properties", "names=b\nb.metrics=x\n");

        for (Path path : List.of(file, dir)) {
            assertThat(errors(path)).singleElement().satisfies(e -> assertThat(e.toString())
                    .isEqualTo(file + ": found a properties file, expected YAML;"
                            + " org.apache.kafka.common.config.provider.FileConfigProvider reads properties files"));
        }
    }

    @Test
    void reportsAFileWithoutAFinalNewline() throws Exception {
        List<Path> reported = new ArrayList<>();
        write("a.yaml", "subscriptions: [{name: a, metrics: [x]}]\n");
        SubscriptionFiles.read(dir, reported::add);
        assertThat(reported).isEmpty();

        Path file = write("b.yaml", "subscriptions: [{name: b, metrics: [x]}]");
        SubscriptionFiles.read(dir, reported::add);
        assertThat(reported).containsExactly(file);
    }

    @Test
    void rejectsADirectoryWithoutFilesAndAMissingPath() {
        assertThat(errors(dir)).singleElement().satisfies(e -> assertThat(e.found())
                .startsWith("no .yaml"));
        assertThat(errors(dir.resolve("missing"))).singleElement().satisfies(e -> assertThat(e.found())
                .isEqualTo("no file or directory"));
    }

    private static SubscriptionSet read(Path path) throws InvalidSourceException {
        return SubscriptionFiles.read(path, unterminated -> {});
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(dir.resolve(name), text);
    }

    private static List<SourceError> errors(Path path) {
        return catchThrowableOfType(InvalidSourceException.class, () -> read(path))
                .errors();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "s.yaml|subscriptions:\\n- name: \u0007x|(0x7) special characters are not allowed",
                "s.yaml|subscriptions: [{name: a, match: {client_id: \"billing\\.x\"}}]|expected single quotes",
            })
    void reportsThePositionAndTheRemedy(String name, String text, String error) throws Exception {
        Path file = Files.writeString(dir.resolve(name), text.replace("\\n", "\n"));
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(InvalidSourceException.class)
                .hasMessageContaining(error);
    }

    @Test
    void ignoresAByteOrderMark() throws Exception {
        String yaml = "subscriptions:\n  - name: all\n    interval: 60s\n    metrics: [org.apache.kafka.]\n";
        ByteBuffer marked = ByteBuffer.wrap(("\uFEFF" + yaml).getBytes(StandardCharsets.UTF_8));

        assertThat(SubscriptionFiles.toYaml(SubscriptionFiles.parse(Map.of(Path.of("a.yaml"), marked))))
                .contains("org.apache.kafka.");
    }
}
