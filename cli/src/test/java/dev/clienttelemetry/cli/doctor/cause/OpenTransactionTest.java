/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.clienttelemetry.cli.doctor.GroupMember;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class OpenTransactionTest {
    private final Story story = new Story();

    private void open(long second) {
        story.transactions(new Transaction(
                "tx", TransactionState.ONGOING, 1, ms(second), 900_000, List.of(new TopicPartition("orders", 0))));
    }

    private void producer(String user) {
        story.client("writer")
                .as(user)
                .resource("transactional_id", second -> "tx")
                .with(Signal.RECORDS_SENT, second -> 1);
    }

    @ParameterizedTest
    @CsvSource({"9000, open-transaction", "8999, open-transaction", "8998, partition-stuck", "9001, partition-stuck"})
    void explainsAStallAtTheLastStableOffset(int committed, String rule) {
        story.orders().stable(steady().stoppingAt(ofSeconds(900)));
        story.group("billing", second -> Math.min(10 * second, committed));

        assertThat(story.runUntil(ofSeconds(1200)).verdicts()).isEqualTo("critical " + rule);
    }

    @ParameterizedTest
    @CsvSource({"a, writer billing", "stranger, billing"})
    void namesTheProducerUnlessSeveralPrincipalsClaimTheId(String other, String clients) {
        story.orders().stable(steady().stoppingAt(ofSeconds(900)));
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        producer("a");
        producer(other);
        story.runUntil(ofSeconds(900));
        open(900);

        assertThat(story.runUntil(ofSeconds(1200)).finding().clientIds()).containsExactly(clients.split(" "));
        assertThat(story.finding().evidence())
                .contains("Transaction tx has been open for 5 min; its timeout is 15 min.");
        assertThat(story.finding().application()).isEqualTo("billing");
    }

    @ParameterizedTest
    @MethodSource
    void anOldTransactionIsAnEarlyWarning(int second, List<GroupMember> members, String expected) {
        story.orders().stable(steady().stoppingAt(ofSeconds(0)));
        story.group("billing", steady().stoppingAt(ofSeconds(0))).members(each -> members);
        open(0);

        assertThat(story.startAt(ofSeconds(second)).runUntil(ofSeconds(second)).verdicts())
                .isEqualTo(expected);
    }

    static Stream<Arguments> anOldTransactionIsAnEarlyWarning() {
        return Stream.of(
                arguments(285, List.of(member("worker")), "advice open-transaction"),
                arguments(300, List.of(member("worker")), "warning open-transaction"),
                arguments(300, List.of(), "advice group-empty"));
    }

    @Test
    void anInvisibleTransactionNeedsSamples() {
        story.orders().stable(steady().stoppingAt(ofSeconds(0)));
        story.group("billing", steady().stoppingAt(ofSeconds(0)));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(630)).verdicts())
                .isEqualTo("advice open-transaction");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.runUntil(ofSeconds(645)).verdicts()).isEqualTo("warning open-transaction");
        assertThat(story.finding().remedy()).containsPattern("'kafka-transactions.sh find-hanging --topic [\\w.-]+'");
    }

    @Test
    void aProducersRegularCheckpointsAreNormal() {
        story.orders().stable(catchingUpEvery(ofSeconds(180)));
        story.group("behind-flink", catchingUpEvery(ofSeconds(180)));

        assertThat(story.startAt(ofSeconds(100)).runUntil(ofSeconds(3000)).changes())
                .isEmpty();
    }

    @Test
    void namesTheOldestOpenTransactionOfThePartitionAndItsLatestProducer() {
        List<TopicPartition> orders = List.of(new TopicPartition("orders", 0));
        story.orders().stable(steady().stoppingAt(ofSeconds(20)));
        story.group("billing", steady().stoppingAt(ofSeconds(20)));
        story.transactions(
                new Transaction("closed", TransactionState.COMPLETE_COMMIT, 1, 0, 0, orders),
                new Transaction("elsewhere", TransactionState.ONGOING, 2, ms(10), 900_000, List.of()),
                new Transaction("younger", TransactionState.ONGOING, 3, ms(30), 900_000, orders),
                new Transaction("tx", TransactionState.ONGOING, 4, ms(20), 900_000, orders));
        producer("ANONYMOUS");
        story.client("successor")
                .resource("transactional_id", second -> "tx")
                .with(Signal.RECORDS_SENT, second -> 1)
                .firstPushAt(ofSeconds(90));
        story.client("bystander").with(Signal.RECORDS_SENT, second -> 1).firstPushAt(ofSeconds(150));

        assertThat(story.startAt(ofSeconds(300))
                        .runUntil(ofSeconds(300))
                        .finding()
                        .evidence())
                .contains("Transaction tx ");
        assertThat(story.finding().clientIds()).containsExactly("successor", "billing");
    }

    @ParameterizedTest
    @CsvSource({"1000, advice open-transaction", "900, advice lag-grows"})
    void aPushedPositionShowsTheBlockBeforeTheCommitDoes(int position, String expected) {
        story.orders().stable(steady().stoppingAt(ofSeconds(100)));
        story.group("billing", steady().stoppingAt(ofSeconds(50)));
        story.pushingMember("billing").position(second -> position);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void aGroupWithoutOffsetsMayBeBlockedToo() {
        story.orders().stable(steady().stoppingAt(ofSeconds(0)));
        story.group("billing", noCommits());
        open(0);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(330)).verdicts())
                .isEqualTo("warning open-transaction");
    }

    @ParameterizedTest
    @CsvSource({"1, true, ''", "1, false, ''", "30, true, advice open-transaction", "40, false, advice open-transaction"
    })
    void aYoungTransactionIsNoFinding(int age, boolean visible, String expected) {
        story.orders().stable(steady().stoppingAt(ofSeconds(300 - age)));
        story.group("billing", steady().stoppingAt(ofSeconds(300 - age)));
        if (visible) {
            open(300 - age);
        }

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void aYoungTransactionDoesNotHideAHangingOne() {
        story.orders().stable(steady().stoppingAt(ofSeconds(900)));
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.runUntil(ofSeconds(1185));
        open(1199);

        assertThat(story.runUntil(ofSeconds(1200)).verdicts()).isEqualTo("critical open-transaction");
        assertThat(story.finding().remedy()).containsPattern("'kafka-transactions.sh find-hanging --topic [\\w.-]+'");
    }
}
