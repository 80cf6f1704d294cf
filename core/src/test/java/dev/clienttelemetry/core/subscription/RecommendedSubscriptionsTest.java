/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.HarmfulVersions.Defect;
import dev.clienttelemetry.core.client.HarmfulVersions.Trigger;
import dev.clienttelemetry.core.client.Release;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.testing.product.Recipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecommendedSubscriptionsTest {
    private static final Path FILE = Path.of("../examples/client-metrics.yaml");
    private static final String JAVA = "apache-kafka-java";
    private static final Release FIRST_THAT_PUSHES = new Release(3, 7, 0);

    @TempDir
    private Path directory;

    @Test
    void theReviewHasNoWarningForTenThousandClients() throws Exception {
        assertThat(SubscriptionReview.of(recommended(), 10_000)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.10.1",
        "librdkafka, 2.20.0",
        "librdkafka, 3.0.0",
        "confluent-kafka-go, 2.11.0",
        "confluent-kafka-dotnet, 2.14.1",
        "confluent-kafka-python, 2.14.0-rdkafka-2.14.1",
        "confluent-kafka-javascript, 1.11.1-librdkafka-2.14.1",
        "karafka, v2.5.1-rdkafka-ruby-v0.22.0-librdkafka-v2.11.1",
        "kgo, v1.21.3"
    })
    void safeVersionsAreSubscribedToAllMetricsWithOnePrefix(String software, String version) throws Exception {
        assertThat(requested(software, version)).containsExactly("org.apache.kafka.");
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.5.0",
        "librdkafka, 2.10.0",
        "confluent-kafka-dotnet, 2.5.2",
        "confluent-kafka-python, 2.11.0-rdkafka-2.10.0",
        "confluent-kafka-javascript, 1.0.0-librdkafka-2.6.1",
        "embeds-any-librdkafka, 3.1.0"
    })
    void harmfulAndUnknownVersionsAreNotSubscribed(String software, String version) throws Exception {
        assertThat(requested(software, version)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3.8.1",
                "3.8.10",
                "3.9.1",
                "3.9.1-SNAPSHOT",
                "3.9.1.redhat-00001",
                "4.0.0",
                "7.9.0-ccs",
                "8.0.3-ccs"
            })
    void javaVersionsThatFailWithoutZstdAreSubscribedOnlyAfterOptingIn(String version) throws Exception {
        assertThat(requested(JAVA, version)).isEmpty();
        assertThat(requested(optedIn(), JAVA, version)).isNotEmpty().isEqualTo(requested(JAVA, "4.4.0"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"3.7.2", "3.9.2", "3.9.10", "4.0.1", "4.0.10", "3.7.10", "4.10.0", "5.0.0", "8.1.0-ce", "10.0.0"
            })
    void otherJavaVersionsAreSubscribed(String version) throws Exception {
        assertThat(requested(JAVA, version)).contains("org.apache.kafka.producer.");
    }

    @Test
    void theReviewHasNoWarningAfterOptingIn() throws Exception {
        assertThat(SubscriptionReview.of(optedIn(), 10_000)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.7.0", "3.7.1", "3.7.1.redhat-00001", "3.8.0", "3.8.0-1", "7.7.1-ccs", "7.8.2-ce"})
    void javaVersionsThatHangInCloseAreNeverSubscribed(String version) throws Exception {
        assertThat(requested(optedIn(), JAVA, version)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.7.0", "3.7.1", "3.8.0", "7.7.0-ccs", "7.8.0-ccs"})
    void theReviewWarnsIfTheOptInIsExtendedToAVersionThatHangsInClose(String version) throws Exception {
        SubscriptionSet extended = optInExtendedTo(version);

        assertThat(SubscriptionReview.of(extended, 1))
                .singleElement()
                .asString()
                .contains(version + ",", "close()");
    }

    @Test
    void theReviewWarnsIfTheOptInIsExtendedToTheVersionUnknown() throws Exception {
        assertThat(SubscriptionReview.of(optInExtendedTo("unknown"), 1))
                .singleElement()
                .asString()
                .contains("'unknown'", "shaded jar", "selectors of the recommended");
    }

    @Test
    void omitsExactlyTheVersionsListedAsUnsafeToSubscribe() throws Exception {
        SubscriptionSet recommended = recommended();
        for (int line = 25; line < 100; line++) {
            for (String patch : List.of("0", "1", "2", "10")) {
                for (String suffix : List.of("", "-rc1", ".vendor-1", "-ccs", "-ce")) {
                    String version = line / 10 + "." + line % 10 + "." + patch + suffix;
                    Release release = Release.of(version);
                    if (release.major() == 7 || (release.major() == 8 && release.minor() == 0)) {
                        // The file takes these numbers for Confluent's even without a suffix.
                        assertThat(requested(recommended, JAVA, version)).isEmpty();
                    } else if (!release.isBefore(FIRST_THAT_PUSHES)) {
                        assertOmittedIfHarmed(recommended, new Software(JAVA, version));
                    }
                }
            }
        }
        for (int minor = 5; minor < 30; minor++) {
            for (int patch = 0; patch < 4; patch++) {
                String version = "2." + minor + "." + patch;
                assertOmittedIfHarmed(recommended, new Software("librdkafka", version));
                assertOmittedIfHarmed(recommended, new Software("confluent-kafka-go", version));
                assertOmittedIfHarmed(recommended, new Software("confluent-kafka-python", "2.0.0-rdkafka-" + version));
            }
        }
        for (Defect defect : HarmfulVersions.all()) {
            for (String version : List.of(defect.first(), defect.last())) {
                if (!defect.software().equals(JAVA) || !Release.of(version).isBefore(FIRST_THAT_PUSHES)) {
                    assertOmittedIfHarmed(recommended, new Software(defect.software(), version));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, 4.4.0, true",
        "librdkafka, 2.14.1, true",
        "confluent-kafka-python, 2.14.0-rdkafka-2.14.1, true",
        "kgo, v1.21.3, true",
        "apache-kafka-java, 3.8.0, false",
        "librdkafka, 2.5.0, false"
    })
    void theGuidesSelectorForAFewApplicationsOnlyNarrowsTheFile(String software, String version, boolean safe)
            throws Exception {
        String selector = Recipe.read("installation.md", "few-applications");
        String text = Files.readString(FILE).replace("\n    match:\n", "\n    match:\n" + selector);

        SubscriptionSet narrowed = parsed(text);

        assertThat(SubscriptionReview.of(narrowed, 10_000)).isEmpty();
        assertThat(!requested(narrowed, "consumer-billing-1", software, version).isEmpty())
                .isEqualTo(safe);
        assertThat(requested(narrowed, "catalog-1", software, version)).isEmpty();
    }

    private static void assertOmittedIfHarmed(SubscriptionSet set, Software software) {
        assertThat(requested(set, software.name(), software.version()).isEmpty())
                .as("%s is omitted", software)
                .isNotEqualTo(HarmfulVersions.causedBy(Trigger.SUBSCRIPTION, software)
                                .isEmpty()
                        && HarmfulVersions.causedBy(Trigger.ZSTD, software).isEmpty());
    }

    private SubscriptionSet optInExtendedTo(String version) throws Exception {
        return optedIn(Files.readString(FILE).replace("|7\\.9|", "|7\\.9|" + version + "|"));
    }

    /** Returns the recommended file with its commented-out subscription enabled. */
    private SubscriptionSet optedIn() throws Exception {
        return optedIn(Files.readString(FILE));
    }

    private SubscriptionSet optedIn(String file) throws Exception {
        return parsed(file.replaceAll("(?m)^  #(- |  )", "  $1"));
    }

    private SubscriptionSet parsed(String text) throws Exception {
        return SubscriptionFiles.read(Files.writeString(directory.resolve("all.yaml"), text), unterminated -> {});
    }

    private static List<String> requested(String software, String version) throws Exception {
        return requested(recommended(), software, version);
    }

    private static List<String> requested(SubscriptionSet set, String software, String version) {
        return requested(set, "id", software, version);
    }

    private static List<String> requested(SubscriptionSet set, String clientId, String software, String version) {
        Client client = new Client(clientId, software, version, "127.0.0.1", "1", "User:a", "PLAINTEXT", "PLAINTEXT");
        return set.compile(Uuid.randomUuid(), client).metrics();
    }

    private static SubscriptionSet recommended() throws Exception {
        return SubscriptionFiles.read(FILE, unterminated -> {});
    }
}
