/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.subscription.SubscriptionWarning.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionReviewTest {
    private static final String JAVA = "client_software_name=apache-kafka-java,client_software_version=4[.][1-9].*";
    private static final String NOT_JAVA = "client_software_name=(?!apache).*";

    @Test
    void selectorsAreReportedIfTogetherTheyAreTooLongForKafka() {
        String longest = "billing-service-100|".repeat(2_000).substring(0, 32_767 - (JAVA + ",client_id=").length());

        assertThat(reviewClientId(longest)).isEmpty();
        assertThat(reviewClientId(longest + "x"))
                .singleElement()
                .asString()
                .contains("'match' has 32768 bytes, but Kafka accepts at most 32767", "several subscriptions");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b69cc35a-7a54-4790-aa69-cc2bd4ee4538",
                "^(other|B69CC35A-7A54-4790-AA69-CC2BD4EE4538)$",
                "b69cc35a7a544790aa69cc2bd4ee4538"
            })
    void aHexadecimalInstanceIdIsReportedWithItsBase64Form(String id) {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.", "match", JAVA + ",client_instance_id=" + id)))
                .singleElement()
                .asString()
                .contains("never matches", "'tpzDWnpUR5Cqacwr1O5FOA'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"client_instance_id=tpzDWnpUR5Cqacwr1O5FOA", "client_id=b69cc35a-7a54-4790-aa69-cc2bd4ee4538"})
    void anIdThatCanMatchHasNoWarning(String selector) {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.", "match", JAVA + "," + selector)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "orders-*, orders-.*, orders-17",
        "orders*, orders.*, orders-17",
        "a-*-b_*, a-.*-b_.*, a-1-b_2",
        "(orders|billing)-*, (orders|billing)-.*, billing-1",
        "[ab]\\d-*|c.*, [ab]\\d-.*|c.*, a1-x",
        "shop\\.*, shop\\..*, shop.orders"
    })
    void aGlobIsReportedWithAnExpressionThatMatches(String glob, String regex, String clientId) {
        assertThat(reviewClientId(glob))
                .singleElement()
                .asString()
                .contains("client_id '" + glob + "'", "write '" + regex + "'");
        assertThat(reviewClientId(regex)).isEmpty();
        assertThat(clientId).doesNotMatch(glob).matches(regex);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a-[a-z]*",
                "a[-]*",
                "a-\\d*",
                "a(-b)*",
                "a\\*",
                "[a*]",
                "\\Qa*\\E",
                "\\p{L}*",
                "\\pL*",
                "a\\\\.*",
                "a-?"
            })
    void aRegularExpressionIsNotMistakenForAGlob(String regex) {
        assertThat(reviewClientId(regex)).isEmpty();
    }

    private static List<SubscriptionWarning> reviewClientId(String regex) {
        return review(Map.of("metrics", "org.apache.kafka.producer.", "match", JAVA + ",client_id=" + regex));
    }

    @Test
    void aCorrectSetHasNoWarnings() {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.", "interval.ms", "30000", "match", JAVA)))
                .isEmpty();
    }

    @Test
    void warnsOfMetricsThatLibrdkafkaDoesNotHave() {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.batch.", "match", NOT_JAVA)))
                .singleElement()
                .satisfies(w -> {
                    assertThat(w.kind()).isEqualTo(Kind.LIBRDKAFKA);
                    assertThat(w.toString())
                            .contains("Subscription s0: ", "consumers and producers", "aborts", "2.5.0 to 2.5.2")
                            .contains("2.5.3 to 2.10.0", "the recommended client-metrics.yaml");
                });
    }

    @ParameterizedTest
    @CsvSource({
        "org.apache.kafka., org.apache.kafka.producer., ",
        "org.apache.kafka., org., ",
        "org.apache.kafka., *, ",
        "*, my.app., ",
        "*, client, ",
        "org.apache.kafka., my.app., Add the prefix to client.telemetry.metrics.include",
        "*, kafka.producer., are reserved"
    })
    void warnsIfNoneOfTheRequestedMetricsIsIncluded(String included, String requested, String remedy) {
        List<SubscriptionWarning> warnings =
                SubscriptionReview.of(set(Map.of("metrics", requested)), 0, new IncludedMetrics(List.of(included)));

        assertThat(warnings)
                .filteredOn(warning -> warning.kind() == Kind.NOT_INCLUDED)
                .hasSize(remedy == null ? 0 : 1)
                .allMatch(warning -> warning.remedy().contains(remedy));
    }

    @Test
    void warnsIfOnlyOneKindOfLibrdkafkaClientHasNoMatchingMetric() {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.", "match", NOT_JAVA)))
                .singleElement()
                .satisfies(w -> assertThat(w.reason()).contains("librdkafka's consumers only"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "client_software_name=apache-kafka-java;false",
                "client_software_name=apache-.*;false",
                "client_software_name=librdkafka;true",
                "client_software_name=confluent-kafka-python;true",
                "client_software_name=(?!librdkafka|confluent).*;false",
                "client_id=billing;true",
                "client_software_version=2\\.5\\.[01];true",
                "client_software_version=2\\.9\\..*;true",
                "client_software_version=2\\.1[1-9]\\..*;false",
                "client_software_version=4\\..*;false"
            })
    void warnsOnlyIfAnAffectedLibrdkafkaCanMatch(String match, boolean warned) {
        assertThat(kinds(review(Map.of("metrics", "org.apache.kafka.producer.batch.", "match", match)))
                        .contains(Kind.LIBRDKAFKA))
                .isEqualTo(warned);
    }

    @Test
    void warnsOfSeveralPrefixesForAnOldLibrdkafka() {
        Map<String, String> both =
                Map.of("metrics", "org.apache.kafka.producer.,org.apache.kafka.consumer.", "match", NOT_JAVA);
        assertThat(review(both)).singleElement().satisfies(w -> {
            assertThat(w.kind()).isEqualTo(Kind.SEVERAL_PREFIXES);
            assertThat(w.toString()).contains("librdkafka 2.5.0 to 2.10.0", "'org.apache.kafka.'");
        });
        for (String narrow : List.of(
                "client_software_name=apache-kafka-java",
                "client_software_version=2\\.10\\.1",
                "client_software_version=1\\.0\\.0-librdkafka-2\\.1[1-9].*")) {
            assertThat(kinds(review(Map.of("metrics", both.get("metrics"), "match", narrow))))
                    .doesNotContain(Kind.SEVERAL_PREFIXES);
        }
    }

    @Test
    void addsUpThePrefixesOfSubscriptionsThatCertainlyMatchTheSameClient() {
        Map<String, String> everyone = Map.of("metrics", "org.apache.kafka.", "interval.ms", "60000");
        Map<String, String> same = Map.of("metrics", "org.apache.kafka.", "match", "client_id=a");
        Map<String, String> other = Map.of("metrics", "org.apache.kafka.c", "match", "client_id=a");
        Map<String, String> elsewhere = Map.of("metrics", "org.apache.kafka.p", "match", "client_id=b");
        Map<String, String> wide = Map.of("metrics", "org.apache.kafka.p", "match", "client_id=.*");
        Map<String, String> star = Map.of("metrics", "*");

        assertThat(several(everyone, same)).isEmpty();
        assertThat(several(other, elsewhere)).isEmpty();
        assertThat(several(same, other)).containsExactly("s0", "s1");
        assertThat(several(everyone, other)).containsExactly("s1");
        assertThat(several(everyone, wide)).containsExactly("s0", "s1");
        assertThat(several(everyone, wide, star))
                .as("a broker asks for '*' alone")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "client_id=billing;3.8.0",
                "client_software_name=apache-kafka-java;3.8.0",
                "client_software_version=3[.]9[.].*;3.9.0",
                "client_software_version=4[.].*;4.0.0",
                "client_software_version=(?!3[.]8[.]|3[.]9[.][01]$|4[.]0[.]0$).*;7.8.0-ccs",
                "client_software_version=3[.]9[.](?![01]$).*;3.9.0-1"
            })
    void warnsOfJavaVersionsThatFailWithoutZstd(String match, String version) {
        assertThat(review(Map.of("metrics", "org.apache.kafka.consumer.", "match", match)))
                .map(SubscriptionWarning::toString)
                .anySatisfy(text -> assertThat(text).contains(version + ",", "cannot load zstd", "'-with-zstd'"));
    }

    @ParameterizedTest
    @CsvSource({
        "7.6.1-ccs, false, false",
        "7.7.1-ccs, true, false",
        "7.8.2-ce, true, true",
        "7.9.2-ccs, false, true",
        "7[.]9[.]1[0-9]-ce, false, true",
        "8.0.0-ce, false, true",
        "8.1.1-ccs, false, false"
    })
    void warnsOfConfluentPatchReleases(String version, boolean blocksClose, boolean needsZstd) {
        List<SubscriptionWarning> warnings =
                review(Map.of("metrics", "org.apache.kafka.", "match", "client_software_version=" + version));

        assertThat(kinds(warnings).contains(Kind.JAVA_VERSION)).isEqualTo(blocksClose);
        assertThat(kinds(warnings).contains(Kind.ZSTD)).isEqualTo(needsZstd);
    }

    @SafeVarargs
    private static List<String> several(Map<String, String>... configs) {
        return review(configs).stream()
                .filter(w -> w.kind() == Kind.SEVERAL_PREFIXES)
                .map(SubscriptionWarning::subscription)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "client_id=.*;true",
                "client_software_name=kgo;true",
                "client_software_name=(?!apache).*;true",
                "client_software_name=apache-kafka-java;false",
                "client_software_name=librdkafka;false"
            })
    void warnsOfAWildcardThatSomeClientsTreatAsAPrefix(String match, boolean warned) {
        assertThat(kinds(review(Map.of("metrics", "*", "match", match))).contains(Kind.ALL_METRICS))
                .isEqualTo(warned);
        assertThat(kinds(review(Map.of("metrics", "org.apache.kafka.", "match", match))))
                .doesNotContain(Kind.ALL_METRICS);
    }

    @ParameterizedTest
    @CsvSource({"*,true", "org.apache.,true", "org.apache.kafka.stream.,true", "org.apache.kafka.consumer.,false"})
    void warnsOfPrefixesThatMayExceedTheLimitOfAPush(String prefix, boolean warned) {
        assertThat(kinds(review(Map.of("metrics", prefix, "match", JAVA))).contains(Kind.BROAD))
                .isEqualTo(warned);
        assertThat(kinds(review(Map.of("metrics", prefix, "match", "client_software_name=librdkafka"))))
                .doesNotContain(Kind.BROAD);
    }

    @Test
    void warnsOfAnIntervalFarTooShortForTheClients() {
        Map<String, String> config =
                Map.of("metrics", "org.apache.kafka.consumer.", "interval.ms", "1000", "match", JAVA);
        assertThat(SubscriptionReview.of(set(config), 20_000)).singleElement().satisfies(w -> {
            assertThat(w.kind()).isEqualTo(Kind.LOAD);
            assertThat(w.toString()).contains("20000 clients that push every 1000 ms cause 20000 pushes", "100000 ms");
        });
        assertThat(SubscriptionReview.of(set(config), Long.MAX_VALUE))
                .singleElement()
                .asString()
                .contains("an interval of at least 300000 ms");
        assertThat(SubscriptionReview.of(set(config), 100)).isEmpty();
        assertThat(SubscriptionReview.of(set(config), 0)).singleElement().satisfies(w -> assertThat(w.reason())
                .contains("1000 clients (assumed)"));
        Map<String, String> few = new HashMap<>(config);
        few.put("match", JAVA + ",client_id=one");
        assertThat(review(few)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "client_id=.+;true",
                "client_id=billing-.*;false",
                "client_id=[a-z].*;false",
                "client_instance_id=.+;true",
                "client_instance_id=6V.*;false",
                "client_source_address=10\\..*;false",
                "client_source_port=4\\d+;false"
            })
    void warnsOfTheLoadIfTheSelectorsMatchEveryClient(String selector, boolean warned) {
        assertThat(kinds(review(Map.of(
                                "metrics",
                                "org.apache.kafka.consumer.",
                                "interval.ms",
                                "1000",
                                "match",
                                JAVA + "," + selector)))
                        .contains(Kind.LOAD))
                .isEqualTo(warned);
    }

    @Test
    void warnsOfAnIntervalThatNeverTakesEffect() {
        assertThat(kinds(review(
                        Map.of("metrics", "org.apache.kafka.consumer.", "interval.ms", "300001", "match", JAVA))))
                .containsExactly(Kind.LONG_INTERVAL);
    }

    @Test
    void aTrailingStarIsNotTakenForAMisspelling() {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.*", "match", JAVA)))
                .singleElement()
                .satisfies(
                        w -> assertThat(w.remedy()).startsWith("Remove the *").doesNotContain("Did you mean"));
        assertThat(review(Map.of("metrics", "org.apache.kafka.producer.", "match", JAVA)))
                .isEmpty();
    }

    @Test
    void warnsOfAPrefixThatNoKnownClientHas() {
        assertThat(review(Map.of("metrics", "org.apache.kafka.producers.", "match", JAVA)))
                .singleElement()
                .satisfies(w -> {
                    assertThat(w.kind()).isEqualTo(Kind.UNKNOWN_METRIC);
                    assertThat(w.remedy()).contains("Did you mean 'org.apache.kafka.producer.'?", "list-metrics");
                });
        assertThat(kinds(review(Map.of("interval.ms", "60000")))).containsExactly(Kind.NO_METRICS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "team.*app.*prod.*eu.*",
                "(a+)+b",
                "(a|b+)*c",
                "(a(b(c+)))*d",
                "(.*a){12}",
                "x+x+{3}",
                "(?:\\w+\\d*)+-end",
                "(?<name>a+)+\\k<name>b",
                ".*.*.*x",
                ".*?.*?.*?x",
                "[^x]*[^y]*[^z]*w",
                "\\p{IsGreek}+\\p{IsGreek}+\\p{IsGreek}+x",
                "(?!(x+x+)+y).*"
            })
    void warnsOfMoreThanTwoUnboundedQuantifiersAndOfNestedOnes(String regex) {
        assertThat(patternKinds("client_id", regex)).containsExactly(Kind.OPEN_PATTERN);
        assertThat(patternKinds("client_software_version", regex)).containsExactly(Kind.OPEN_PATTERN);
        // An address and a port are short.
        assertThat(patternKinds("client_source_address", regex)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".*",
                "billing-.*",
                "^billing-.*$",
                ".*-prod-.*",
                "(a|b)-.*",
                "(billing|orders)-[0-9]+",
                "(?:billing|orders)(?:-eu|-us)?-\\d+",
                "[A-Za-z0-9*+._-]+",
                "[^]+*-]+",
                "[a-z&&[^+*+]]+",
                "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{12}",
                "(?i)billing.*",
                ".*-StreamThread-\\d+-(consumer|producer|admin)",
                "(a++)+b",
                "[^-]++-[^-]++-[^-]++",
                "a\\+\\*\\+\\*",
                "\\Qa+b+c+d+e\\E.*",
                "(?:y)(?<z>z)(?!a).*"
            })
    void doesNotWarnOfFewerQuantifiersOrPossessiveOnes(String regex) {
        assertThat(patternKinds("client_id", regex)).isEmpty();
    }

    private static List<Kind> patternKinds(String attribute, String regex) {
        return kinds(review(Map.of("metrics", "*", "match", attribute + "=" + regex))).stream()
                .filter(kind -> kind == Kind.OPEN_PATTERN)
                .toList();
    }

    private static List<Kind> kinds(List<SubscriptionWarning> warnings) {
        return warnings.stream().map(SubscriptionWarning::kind).toList();
    }

    @SafeVarargs
    private static List<SubscriptionWarning> review(Map<String, String>... configs) {
        return SubscriptionReview.of(set(configs), 0);
    }

    @SafeVarargs
    private static SubscriptionSet set(Map<String, String>... configs) {
        List<Subscription> subscriptions = new ArrayList<>();
        for (Map<String, String> config : configs) {
            subscriptions.add(Subscription.fromConfig("s" + subscriptions.size(), config));
        }
        return new SubscriptionSet(subscriptions);
    }
}
