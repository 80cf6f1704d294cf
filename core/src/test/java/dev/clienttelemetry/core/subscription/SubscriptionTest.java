/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.client.Client;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    private static final Uuid ID = Uuid.fromString("6Vob0uS6RPqrN0FtDYlUiQ");
    private static final Client CLIENT =
            new Client("billing-7", "apache-kafka-java", "4.4.0", "10.0.0.7", "40312", null, null, null);

    @Test
    void readsKafkasSyntax() {
        Subscription subscription = Subscription.fromConfig(
                "producers",
                Map.of(
                        "metrics", " org.apache.kafka.producer. , org.apache.kafka.consumer. ",
                        "interval.ms", " 30000 ",
                        "match", "client_software_name=apache-kafka-java , client_id = billing-.*"));

        assertThat(subscription.metrics()).containsExactly("org.apache.kafka.producer.", "org.apache.kafka.consumer.");
        assertThat(subscription.intervalMs()).hasValue(30_000);
        assertThat(subscription.match())
                .containsExactly(
                        new MatchSelector(ClientAttribute.CLIENT_ID, "billing-.*"),
                        new MatchSelector(ClientAttribute.CLIENT_SOFTWARE_NAME, "apache-kafka-java"));
        assertThat(Subscription.fromConfig("producers", subscription.toConfig()))
                .isEqualTo(subscription);
    }

    @Test
    void reportsAllErrorsAtOnce() {
        assertThatThrownBy(() -> Subscription.fromConfig(
                        "p",
                        Map.of(
                                "metrics", "a,,a,a",
                                "interval.ms", "99",
                                "match", "clientid=x,client_id=(,client_id=a=b",
                                "interval", "5")))
                .isInstanceOf(InvalidSubscriptionException.class)
                .hasMessageContainingAll(
                        "interval: found an unknown key, expected 'interval.ms'",
                        "metrics: found an empty entry",
                        "interval.ms: found '99', expected a whole number of milliseconds, 100 to 3600000",
                        "match: found the unknown attribute 'clientid', expected 'client_id'",
                        "match: found '(' for client_id",
                        "match: found the character '=' in the expression");
    }

    @Test
    void omitsAbsentFields() {
        assertThat(new Subscription("x", List.of(), OptionalInt.empty(), List.of()).toConfig())
                .isEmpty();
    }

    @Test
    void removesRedundantPrefixes() {
        SubscriptionSet set = set(
                Map.of("metrics", "org.apache.kafka.producer.record,org.apache.kafka.consumer."),
                Map.of("metrics", "org.apache.kafka.producer.,org.apache.kafka.consumer.fetch", "interval.ms", "5000"),
                Map.of("metrics", "x", "match", "client_id=other"));

        assertThat(set.compile(ID, CLIENT))
                .isEqualTo(new CompiledSubscription(
                        List.of("org.apache.kafka.consumer.", "org.apache.kafka.producer."), 5000));
    }

    @Test
    void aWildcardReplacesAllOtherPrefixes() {
        assertThat(set(Map.of("metrics", "a,b"), Map.of("metrics", "*,c"))
                        .compile(ID, CLIENT)
                        .metrics())
                .containsExactly("*");
    }

    @Test
    void theIntervalNeverExceedsFiveMinutes() {
        assertThat(set(Map.of("metrics", "a", "interval.ms", "3600000"))
                        .compile(ID, CLIENT)
                        .intervalMs())
                .isEqualTo(300_000);
        assertThat(SubscriptionSet.EMPTY.compile(ID, CLIENT)).isEqualTo(new CompiledSubscription(List.of(), 300_000));
    }

    @Test
    void computesTheSubscriptionIdOfTheSpecifiedBytes() {
        // This value was calculated by hand from the definition of CRC32C. Changing it would make every client
        // resubscribe after an upgrade.
        assertThat(new CompiledSubscription(List.of("a"), 1000).subscriptionId(new Uuid(0, 0)))
                .isEqualTo((int) crc32cBitByBit(new byte[] {'a', ',', 0, 0, 3, (byte) 0xE8}));
        assertThat(new CompiledSubscription(List.of("a"), 1000).subscriptionId(ID))
                .isEqualTo((int) crc32cBitByBit(new byte[] {'a', ',', 0, 0, 3, (byte) 0xE8}) ^ ID.hashCode());
    }

    @Test
    void givesDifferentListsDifferentSubscriptionIds() {
        assertThat(new CompiledSubscription(List.of("ab"), 1000).subscriptionId(ID))
                .isNotEqualTo(new CompiledSubscription(List.of("a", "b"), 1000).subscriptionId(ID));
    }

    private static long crc32cBitByBit(byte[] bytes) {
        int crc = -1;
        for (byte b : bytes) {
            crc ^= b & 0xFF;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ 0x82F63B78;
            }
        }
        return ~crc;
    }

    @Test
    void aSelectorOnAnUnknownAttributeNeverMatches() {
        MatchSelector anyAddress = new MatchSelector(ClientAttribute.CLIENT_SOURCE_ADDRESS, ".*");
        assertThat(matches(anyAddress, CLIENT)).isTrue();
        assertThat(anyAddress.test(null)).isEqualTo(MatchSelector.Outcome.UNKNOWN_VALUE);
    }

    @Test
    void treatsAnEmptySoftwareNameOrVersionAsUnknownLikeABroker() {
        Client client = Client.of("", "", "");
        assertThat(matches(new MatchSelector(ClientAttribute.CLIENT_SOFTWARE_NAME, "unknown"), client))
                .isTrue();
        assertThat(matches(new MatchSelector(ClientAttribute.CLIENT_SOFTWARE_VERSION, "unknown"), client))
                .isTrue();
        assertThat(matches(new MatchSelector(ClientAttribute.CLIENT_SOFTWARE_NAME, ""), client))
                .isFalse();
        // A client id may be empty.
        assertThat(matches(new MatchSelector(ClientAttribute.CLIENT_ID, ""), client))
                .isTrue();
    }

    @Test
    void matchesTheWholeValueOnly() {
        assertThat(matches(new MatchSelector(ClientAttribute.CLIENT_ID, "billing"), CLIENT))
                .isFalse();
        assertThat(matches(new MatchSelector(ClientAttribute.CLIENT_ID, "billing-."), CLIENT))
                .isTrue();
    }

    @Test
    void stopsAMatchAtTheStepBound() {
        MatchSelector open = new MatchSelector(ClientAttribute.CLIENT_ID, "x*x*x*x*y");
        assertThat(open.test("x".repeat(64))).isEqualTo(MatchSelector.Outcome.BOUND_EXCEEDED);
        assertThat(open.matches("xxxy")).isTrue();
    }

    @Test
    void treatsAStackOverflowAsNoMatch() {
        MatchSelector recursive = new MatchSelector(ClientAttribute.CLIENT_ID, "(a|b)*");
        assertThat(recursive.test("a".repeat(1_000_000), Long.MAX_VALUE))
                .isEqualTo(MatchSelector.Outcome.BOUND_EXCEEDED);
    }

    @Test
    void rejectsAnExpressionThatPatternCannotParse() {
        assertThatThrownBy(() -> new MatchSelector(ClientAttribute.CLIENT_ID, "("))
                .isInstanceOf(PatternSyntaxException.class);
        assertThatThrownBy(() -> new MatchSelector(ClientAttribute.CLIENT_ID, "(".repeat(200_000)))
                .isInstanceOf(PatternSyntaxException.class);
    }

    private static boolean matches(MatchSelector selector, Client client) {
        return selector.matches(selector.attribute().value(ID, client));
    }

    @SafeVarargs
    private static SubscriptionSet set(Map<String, String>... configs) {
        java.util.List<Subscription> subscriptions = new java.util.ArrayList<>();
        for (Map<String, String> config : configs) {
            subscriptions.add(Subscription.fromConfig("s" + subscriptions.size(), config));
        }
        return new SubscriptionSet(subscriptions);
    }
}
