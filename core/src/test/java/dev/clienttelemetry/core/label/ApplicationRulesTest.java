/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.label;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.label.ApplicationRules.Match;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationRulesTest {
    private static final String UUID = "8e9716e9-3828-4602-80ac-e60d0181612f";

    @ParameterizedTest
    @CsvFileSource(resources = "/client-ids.tsv", delimiter = '\t', numLinesToSkip = 1)
    void realClientsGetTheExpectedApplicationName(
            String framework,
            String software,
            String version,
            String clientId,
            String groupId,
            String transactionalId,
            String owner) {
        String principal = framework.contains("mTLS") ? "User:CN=ingest.prod.example.com,O=Example" : "User:ANONYMOUS";
        boolean identifiable = (clientId + groupId + principal).contains(owner) || owner.equals("mirrormaker");

        assertThat(ApplicationRules.BUILT_IN.match(clientId, groupId, principal).name())
                .isEqualTo(identifiable ? owner : "unnamed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consumer-null-5                        |             | alice          | principal
            adminclient-3                          |             | alice          | principal
            kafka-python-2.0.2                     | etl-2       | etl-2          | group
            kgo                                    | cache-UUID  | cache          | group
            nestjs-consumer-server                 | mail-server | mail-server    | group
            nestjs-consumer-client                 | shop-client | shop-client    | group
            nestjs-consumer                        | mailer      | mailer         | group
            karafka                                | mailer      | mailer         | group
            waterdrop                              |             | alice          | principal
            faststream-0.5.33                      | scoring     | scoring        | group
            KafkaSource--4962768465676381896-3     |             | alice          | principal
            UUID                                   | audit       | audit          | group
            consumer-UUID-1                        | UUID        | alice          | principal
            producer-UUID                          |             | alice          | principal
            consumer-billing-2-17                  | billing-2   | billing-2      | java-consumer
            consumer-billing-2-17                  |             | billing-2      | java-consumer
            consumer-billing-host-a                | billing     | billing        | java-consumer
            consumer-a-consumer-1                  | a-consumer  | a-consumer     | java-consumer
            consumer-portal-1                      | web         | consumer-portal | client-id
            producer-ledger-2-UUID                 |             | ledger-2       | java-producer
            producer-enrich-0-1                    |             | enrich         | flink
            producer-enrich-v2-11-48213            |             | enrich-v2      | flink
            producer-ledger-8e9716e9-3828-4602-8012-160101816123 | | ledger       | java-producer
            kafka-consumer-orders-in               | shipping    | shipping       | smallrye
            kafka-consumer-orders-in-2             | shipping    | shipping       | smallrye
            kafka-consumer-orders-in               | UUID        | kafka-consumer-orders-in | client-id
            connector-dlq-producer-es-7-12         |             | es-7           | connector
            connector-producer-a->b.MirrorSourceConnector-3 |    | mirrormaker    | mirrormaker
            dc-1-shared-admin                      |             | dc-1           | connect-worker
            order-statuses                         | shipping    | order-statuses | client-id
            joins-2-UUID-StreamThread-3-restore-consumer |       | joins-2        | streams
            joins-2-UUID-global-consumer           |             | joins-2        | streams
            joins-0-StreamThread-1-producer        |             | joins          | streams
            shop-2-admin-0                         |             | shop-2         | spring
            checkout-7d9f8b6c5d-x2k4p              |             | checkout       | client-id
            checkout-7d9f8b6c5d-24567              |             | checkout       | client-id
            checkout-v2-7d9f8b6c5d-x2k4p-0         | g           | checkout-v2    | client-id
            checkout-7d9f8b6c5d-x2k4p-producer-1   |             | checkout       | spring
            checkout-7d9f8b6c5d-x2k4p-orders       | g           | checkout-orders | client-id
            report-29012345-qz8wn                  |             | report         | client-id
            agent-qz8wn                            |             | agent          | client-id
            worker-12                              |             | worker         | client-id
            worker-2-24567                         |             | worker-2       | client-id
            worker_UUID                            |             | worker         | client-id
            payment-processor-batch                |             | payment-processor-batch | client-id
            proxy-https                            |             | proxy-https    | client-id
            """)
    void builtInRulesCoverOtherIdsOfTheSameKinds(String clientId, String groupId, String name, String rule) {
        String group = groupId == null ? null : groupId.replace("UUID", UUID);

        assertThat(ApplicationRules.BUILT_IN.match(clientId.replace("UUID", UUID), group, "User:alice"))
                .extracting(Match::name, Match::rule)
                .containsExactly(name, rule);
    }

    /** A properties file or an environment file keeps the quotes around a value, and frameworks add their suffixes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "orders"                      |           | orders
            'orders'                      |           | orders
            "orders"-0                    |           | orders
            "orders"-producer-1           |           | orders
            "orders-7d9f8b6c5d-x2k4p"     |           | orders
            "orders"-StreamThread-1-consumer |        | orders
            producer-"orders"             |           | orders
            consumer-"billing"-1          | "billing" | billing
            rdkafka                       | "billing" | billing
            "rdkafka"                     | billing   | billing
            ""                            | ""        | alice
            "                             |           | "
            "orders'                      |           | "orders'
            o'reilly's                    |           | o'reilly's
            """)
    void surroundingQuotesAreRemoved(String clientId, String groupId, String name) {
        assertThat(ApplicationRules.BUILT_IN
                        .match(clientId, groupId, "User:\"alice\"")
                        .name())
                .isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"User:O=Shop, CN=pay,C=DE|pay", "User:CN=Doe\\, J,O=x|Doe, J", "User:ANONYMOUS|unnamed", "|unnamed"
            })
    void aPrincipalGivesItsCommonName(String principal, String name) {
        assertThat(ApplicationRules.BUILT_IN.match(null, null, principal).name())
                .isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            producer-1                  |         | principal
            rdkafka                     | billing | group_id
            consumer-billing-1          | billing | group_id
            kafka-consumer-in           | billing | group_id
            consumer-billing-1          |         | client_id group_id
            joins-StreamThread-1-producer |       | client_id group_id
            dc-1-offsets                |         | client_id group_id
            producer-ledger             |         | client_id transactional_id
            producer-ledger-0-1         |         | client_id transactional_id
            checkout                    | billing | client_id
            a-canary                    | spark   | principal
            """)
    void aMatchReportsTheSourcesOfItsName(String clientId, String groupId, String sources) {
        ApplicationRules rules =
                ApplicationRules.parse("client_id=(.+)-canary group_id=spark principal=User:(.+) => $2");

        assertThat(rules.match(clientId, groupId, "User:alice").sources())
                .containsExactlyInAnyOrder(sources.split(" "));
    }

    @Test
    void theFirstMatchingCustomRuleWins() {
        ApplicationRules rules = ApplicationRules.parse(
                "client_id=(.+)-canary principal=User:CN=(\\w{1,9}),O=A B => $2/$1; group_id=spark-.* => spark;");

        assertThat(rules.match("$1-canary", "spark-1", "User:CN=shop,O=A B").name())
                .isEqualTo("shop/$1");
        assertThat(rules.match("a-canary", "spark-1", "User:bob"))
                .isEqualTo(new Match("spark", "group_id=spark-.* => spark", Set.of()));
        assertThat(rules.match("web-1", null, null)).isEqualTo(new Match("web", "client-id", Set.of("client_id")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client_id=a",
                "client_id=a =>",
                "=> a",
                "host=a => b",
                "client_id=a group.id=b => c",
                "client_id=( => a",
                "client_id=(a) => $2",
                "client_id=a => $0"
            })
    void anInvalidRuleIsNamed(String rule) {
        assertThatThrownBy(() -> ApplicationRules.parse("client_id=x => y;" + rule))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + rule + "'");
    }

    @Test
    void matchingAndNamesAreBounded() {
        ApplicationRules rules = ApplicationRules.parse("client_id=(.*a){20}b|a+ => slow");

        assertThat(rules.match("a".repeat(30), null, null).rule()).isEqualTo("client-id");
        assertThat(rules.match("\uD83D\uDE00".repeat(9_000), null, null).name()).isEqualTo("\uD83D\uDE00".repeat(127));
    }

    @Test
    void theBuiltInRulesShareOneStepLimit() {
        Match match = ApplicationRules.BUILT_IN.match("a".repeat(1000) + "-producer-1", null, null);

        assertThat(match.rule()).isEqualTo("client-id");
    }

    @Test
    void customRulesShareOneStepLimit() {
        ApplicationRules rules =
                ApplicationRules.parse("client_id=.*a.*b => slow;".repeat(10) + "client_id=a+ => last");

        assertThat(rules.match("a".repeat(20), null, null).name()).isEqualTo("last");
        assertThat(rules.match("a".repeat(200), null, null).name()).isNotEqualTo("last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "-0b9d7e4c-52a1-4f6e-9c3b-7d2e8f1a6b50-StreamThread-1-restore-consumer"})
    void anIdWithTheLongestTopicNameStaysWithinTheStepLimit(String suffix) {
        String name = "decade-billing.".repeat(20).substring(0, 249);

        assertThat(ApplicationRules.BUILT_IN.match(name + suffix, null, null).name())
                .isEqualTo(name);
    }
}
