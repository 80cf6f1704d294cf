/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SubscriptionData;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.product.ScriptedProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionSourceTest {
    @TempDir
    private Path dir;

    @AfterEach
    void clear() {
        System.clearProperty(NamedConfigProvider.ALLOWED_CLASSES_PROPERTY);
    }

    @Test
    void readsFromFileConfigProvider() throws Exception {
        Path file = Files.writeString(dir.resolve("s.properties"), "names=a\na.metrics=x,y\na.interval.ms=1000\n");
        try (SubscriptionSource source = source(configs(FileConfigProvider.class), file)) {
            assertThat(source.read().orElseThrow().byName().get("a").metrics()).containsExactly("x", "y");
            assertThat(source.nextReadMs()).isEqualTo(30_000);

            Files.writeString(file, "");
            assertThatThrownBy(source::read)
                    .isInstanceOf(InvalidSourceException.class)
                    .hasMessageContaining("supplies nothing");
            for (String none : List.of("names=\n", "names=[]\n")) {
                Files.writeString(file, none);
                assertThat(source.read().orElseThrow().subscriptions()).isEmpty();
            }
            Files.delete(file);
            assertThatThrownBy(source::read).isInstanceOf(InvalidSourceException.class);
        }
    }

    @Test
    void aProviderThatThrowsIsAnInvalidSource() {
        try (SubscriptionSource source = SubscriptionSource.of(new Failing(), "p", 1000)) {
            assertThatThrownBy(source::read)
                    .isInstanceOf(InvalidSourceException.class)
                    .hasMessageContaining("no connection");
        }
    }

    static Stream<RuntimeException> failuresWithAPassword() {
        return Stream.of(
                new ConfigException("denied for password=s3cret"),
                new IllegalStateException("denied for password=s3cret"));
    }

    @ParameterizedTest
    @MethodSource("failuresWithAPassword")
    void aPasswordIsHiddenIfAProviderCannotReadOrClose(RuntimeException failure) {
        ConfigProvider provider = new Failing() {
            @Override
            public ConfigData get(String path) {
                throw failure;
            }

            @Override
            public void close() {
                throw failure;
            }
        };
        try (CapturedLog log = new CapturedLog()) {
            try (SubscriptionSource source = SubscriptionSource.of(provider, "p", 1000)) {
                assertThatThrownBy(source::read)
                        .hasMessageEndingWith("denied for password=(hidden)")
                        .hasNoCause();
            }
            assertThat(log.lines("Failed to close"))
                    .singleElement()
                    .asString()
                    .contains("denied for password=(hidden)");
            assertThat(log.lines("s3cret")).isEmpty();
        }
    }

    @Test
    void aPasswordIsHiddenIfAProviderRejectsItsParameters() {
        assertThatThrownBy(() -> NamedConfigProvider.ofClass(
                        "k", QuotingParameters.class.getName(), Map.of("password", "s3cret")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("no address in")
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    /** A provider that quotes the parameters that it rejects. */
    public static class QuotingParameters extends Failing {
        /** Kafka calls this constructor. */
        public QuotingParameters() {
            super();
        }

        @Override
        public void configure(Map<String, ?> configs) {
            throw new ConfigException("no address in " + configs);
        }
    }

    @Test
    void aSelectorThatLooksLikeASecretIsQuotedWithItsPlaceAndTheReason() throws Exception {
        Path yaml = Files.writeString(
                dir.resolve("s.yaml"), "subscriptions:\n- {name: a, metrics: [x], match: {client_id: 'token=.*'}}\n");
        Path properties =
                Files.writeString(dir.resolve("s.properties"), "names=a\na.metrics=x\na.match=client_id=token=.*\n");
        try (SubscriptionSource own = source(configs(ClientMetricsConfigProvider.class), yaml);
                SubscriptionSource other = source(configs(FileConfigProvider.class), properties)) {
            assertThatThrownBy(own::readNow).hasMessageContainingAll(yaml + ":2:", "token=.*", "expected no '='");
            assertThatThrownBy(other::readNow).hasMessageContainingAll(properties + ":", "token=.*", "expected no '='");
        }
    }

    /** Of all prefixes of a file, half are valid YAML with another meaning. */
    @Test
    void usesAFileThatIsWrittenInPlaceOnlyWhenItIsComplete() throws Exception {
        Path file = Files.writeString(dir.resolve("s.yaml"), "subscriptions: []\n");
        try (SubscriptionSource source = source(configs(ClientMetricsConfigProvider.class), file)) {
            assertThat(source.read()).isEmpty();
            assertThat(source.read().orElseThrow().byName()).isEmpty();
            assertThat(source.nextReadMs()).isEqualTo(5_000);
            String whole = HalfWrittenFile.text();
            for (int length = 0; length < whole.length(); length++) {
                Files.writeString(file, whole.substring(0, length));
                assertThat(source.read().orElseThrow().byName()).isEmpty();
            }
            Files.writeString(file, whole);
            assertThat(source.read().orElseThrow().byName()).isEmpty();
            assertThat(source.read().orElseThrow().byName()).containsOnlyKeys("billing-producers", "consumer-lag");
        }
    }

    @Test
    void waitsLongerForAFileWithoutAFinalNewlineAndLogsIt() throws Exception {
        Path file = Files.writeString(dir.resolve("s.yaml"), "subscriptions: []");
        try (CapturedLog log = new CapturedLog();
                SubscriptionSource source = source(configs(ClientMetricsConfigProvider.class), file)) {
            for (int polls = 0; polls < 3; polls++) {
                assertThat(source.read()).isEmpty();
            }
            assertThat(source.read()).isPresent();
            assertThat(source.read()).isPresent();
            assertThat(log.lines("may be incomplete"))
                    .singleElement()
                    .asString()
                    .contains("WARN", file.toString());
        }
    }

    @Test
    void reportsAFileThatIsMissingOrOutsideOfTheAllowedPaths() throws Exception {
        Path allowed = Files.createDirectory(dir.resolve("allowed"));
        Map<String, Object> configs = configs(ClientMetricsConfigProvider.class);
        configs.put("config.providers.telemetry.param.allowed.paths", allowed.toString());
        Path outside = Files.writeString(dir.resolve("outside.yaml"), "subscriptions: []\n");
        Path link = Files.createSymbolicLink(allowed.resolve("link.yaml"), outside);
        for (Path path : List.of(allowed.resolve("missing"), outside, link, allowed)) {
            try (SubscriptionSource source = source(configs, path)) {
                assertThatThrownBy(source::read)
                        .isInstanceOf(InvalidSourceException.class)
                        .hasMessageContaining("allowed");
            }
        }
    }

    @Test
    void theErrorsInTheConfiguredPathAreQuoted() throws Exception {
        Path file = Files.writeString(dir.resolve("s.yaml"), "subscriptions: [{name: a, interval: 1, metric: []}]\n");
        try (SubscriptionSource source = source(configs(ClientMetricsConfigProvider.class), file)) {
            assertThat(source.read()).isEmpty();
            String[] errors = {file + ":1:37: found '1'", file + ":1:40: found the unknown key 'metric'"};

            assertThatThrownBy(source::read).hasMessageContainingAll(errors);
            assertThatThrownBy(source::readNow).hasMessageContainingAll(errors);

            Files.writeString(file, "\"\\UFFFFFFFF\"\n");
            assertThatThrownBy(source::readNow)
                    .isInstanceOf(InvalidSourceException.class)
                    .hasMessageContaining(file + ": found invalid YAML");
        }
    }

    /** A provider that cannot reach its source. */
    public static class Failing implements ConfigProvider {
        /** Kafka calls this constructor. */
        public Failing() {}

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public ConfigData get(String path) {
            throw new IllegalStateException("no connection");
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            return get(path);
        }

        @Override
        public void close() {}
    }

    @Test
    void readsFromDirectoryConfigProviderIncludingNewlines() throws Exception {
        Files.writeString(dir.resolve("names"), "a, b\n");
        Files.writeString(dir.resolve("a.metrics"), "x\n");
        Files.writeString(dir.resolve("a.interval.ms"), "1000\n");
        Files.writeString(dir.resolve("b.match"), "client_id=z\n");
        try (SubscriptionSource source = source(configs(DirectoryConfigProvider.class), dir)) {
            assertThat(SubscriptionData.of(source.read().orElseThrow()))
                    .isEqualTo(Map.of(
                            "names", "a,b", "a.metrics", "x", "a.interval.ms", "1000", "b.match", "client_id=z"));
            Files.delete(dir.resolve("names"));
            assertThatThrownBy(source::read)
                    .isInstanceOf(InvalidSourceException.class)
                    .hasMessageContaining("no key 'names'");
        }
    }

    @Test
    void aForbiddenPathIsAnInvalidSource() throws Exception {
        Path allowed = Files.createDirectory(dir.resolve("allowed"));
        Path file = Files.writeString(dir.resolve("s.properties"), "names=\n");
        for (Class<?> type : List.of(FileConfigProvider.class, DirectoryConfigProvider.class)) {
            Map<String, Object> configs = configs(type);
            configs.put("config.providers.telemetry.param.allowed.paths", allowed.toString());
            try (SubscriptionSource source = source(configs, file)) {
                assertThatThrownBy(source::read)
                        .isInstanceOf(InvalidSourceException.class)
                        .hasMessageContaining("supplies nothing");
            }
        }
    }

    @Test
    void rejectsAKeyThatBelongsToNoListedSubscription() throws Exception {
        Path file = Files.writeString(dir.resolve("s.properties"), "names=a\na.metrics=x\na.macth=client_id=b\n");
        try (SubscriptionSource source = source(configs(FileConfigProvider.class), file)) {
            assertThatThrownBy(source::read)
                    .isInstanceOf(InvalidSourceException.class)
                    .hasMessageContaining("'a.macth', expected 'a.match'");
        }
    }

    @Test
    void readsAgainWhenTheTtlEnds() throws Exception {
        ConfigProvider provider = new Failing() {
            @Override
            public ConfigData get(String path) {
                return new ConfigData(Map.of("names", ""), 2500L);
            }
        };
        try (SubscriptionSource source = SubscriptionSource.of(provider, "p", 30_000)) {
            source.read();
            assertThat(source.nextReadMs()).isEqualTo(2500);
        }
    }

    @Test
    void listsTheConfiguredProviders() {
        Map<String, Object> configs = configs(FileConfigProvider.class);
        assertThatThrownBy(() -> NamedConfigProvider.create("k", "other", configs))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("file, telemetry");
        assertThatThrownBy(() -> NamedConfigProvider.create("k", "other", Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("not set");
        assertThatThrownBy(() -> NamedConfigProvider.create("k", "file", configs))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("config.providers.file.class");
        configs.put("config.providers.telemetry.class", "no.such.Class");
        assertThatThrownBy(() -> NamedConfigProvider.create("k", "telemetry", configs))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("no.such.Class");
        configs.put("config.providers.telemetry.class", "java.lang.String");
        assertThatThrownBy(() -> NamedConfigProvider.create("k", "telemetry", configs))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("java.lang.String");
    }

    @ParameterizedTest
    @ValueSource(classes = {FailingConstructor.class, FailingClass.class, FailingConfigure.class, FailingLogin.class})
    void aProviderThatCannotBeCreatedOrConfiguredIsAConfigException(Class<?> provider) {
        assertThatThrownBy(() -> NamedConfigProvider.create("k", "telemetry", configs(provider)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("config.providers.telemetry.class", provider.getName(), "cannot be created");
    }

    /** A provider whose constructor fails because something that it needs is missing. */
    public static class FailingConstructor extends Failing {
        /** Kafka calls this constructor. */
        public FailingConstructor() {
            throw new NoClassDefFoundError("com/example/Missing");
        }
    }

    /** A provider whose class cannot be initialised. */
    public static class FailingClass extends Failing {
        private static final String VALUE = value();

        /** Kafka calls this constructor. */
        public FailingClass() {
            super();
        }

        private static String value() {
            throw new IllegalStateException(VALUE);
        }
    }

    /** A provider that throws an undeclared checked exception from configure. */
    public static class FailingLogin extends Failing {
        /** Kafka calls this constructor. */
        public FailingLogin() {
            super();
        }

        @Override
        public void configure(Map<String, ?> configs) {
            ScriptedProvider.throwUndeclared(new IOException("no connection"));
        }
    }

    /** A provider that throws from configure and from close. */
    public static class FailingConfigure extends Failing {
        /** Kafka calls this constructor. */
        public FailingConfigure() {
            super();
        }

        @Override
        public void configure(Map<String, ?> configs) {
            throw new NoClassDefFoundError("com/example/Missing");
        }

        @Override
        public void close() {
            throw new AssertionError("close");
        }
    }

    @Test
    void reportsTheNumberOfFurtherProblems() throws Exception {
        StringBuilder text = new StringBuilder("names=\n");
        for (int i = 0; i < 25; i++) {
            text.append("k").append(i).append("=v\n");
        }
        Path file = Files.writeString(dir.resolve("s.properties"), text.toString());
        try (SubscriptionSource source = source(configs(FileConfigProvider.class), file)) {
            assertThatThrownBy(source::read).hasMessageEndingWith("; and 5 more");
        }
    }

    @Test
    void obeysTheListOfAllowedClasses() throws Exception {
        System.setProperty(NamedConfigProvider.ALLOWED_CLASSES_PROPERTY, "some.Other,another.One");
        assertThatThrownBy(
                        () -> NamedConfigProvider.create("k", "telemetry", configs(ClientMetricsConfigProvider.class)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(NamedConfigProvider.ALLOWED_CLASSES_PROPERTY);
        System.setProperty(
                NamedConfigProvider.ALLOWED_CLASSES_PROPERTY,
                "some.Other, " + ClientMetricsConfigProvider.class.getName());
        NamedConfigProvider.create("k", "telemetry", configs(ClientMetricsConfigProvider.class))
                .close();
    }

    private static SubscriptionSource source(Map<String, Object> configs, Path path) {
        return SubscriptionSource.of(NamedConfigProvider.create("key", "telemetry", configs), path.toString(), 30_000);
    }

    private static Map<String, Object> configs(Class<?> provider) {
        Map<String, Object> configs = new HashMap<>();
        configs.put("config.providers", "file, telemetry");
        configs.put("config.providers.telemetry.class", provider.getName());
        return configs;
    }
}
