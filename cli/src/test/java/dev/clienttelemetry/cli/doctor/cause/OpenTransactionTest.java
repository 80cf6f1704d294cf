/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.List;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        story.orders().stable(until(900));
        story.group("billing", second -> Math.min(10 * second, committed));

        assertThat(story.to(1200).verdicts()).isEqualTo("critical " + rule);
    }

    @ParameterizedTest
    @CsvSource({"a, writer billing", "stranger, billing"})
    void namesTheProducerUnlessSeveralPrincipalsClaimTheId(String other, String clients) {
        story.orders().stable(until(900));
        story.group("billing", until(900));
        producer("a");
        producer(other);
        story.to(900);
        open(900);

        assertThat(story.to(1200).finding().clientIds()).containsExactly(clients.split(" "));
        assertThat(story.finding().evidence())
                .contains("Transaction tx has been open for 5 min; its timeout is 15 min.");
        assertThat(story.finding().application()).isEqualTo("billing");
    }

    @ParameterizedTest
    @CsvSource({"285, m, advice open-transaction", "300, m, warning open-transaction", "300, '', advice group-empty"})
    void anOldTransactionIsAnEarlyWarning(int second, String members, String expected) {
        story.orders().stable(until(0));
        story.group("billing", until(0)).members(each -> members);
        open(0);

        assertThat(story.startAt(second).to(second).verdicts()).isEqualTo(expected);
    }

    @Test
    void anInvisibleTransactionNeedsSamples() {
        story.orders().stable(until(0));
        story.group("billing", until(0));

        assertThat(story.startAt(600).to(630).verdicts()).isEqualTo("advice open-transaction");
        assertThat(story.diagnosis().suspectGroups()).containsExactly("billing");
        assertThat(story.to(645).verdicts()).isEqualTo("warning open-transaction");
        assertThat(story.finding().remedy()).contains("find-hanging");
    }

    @Test
    void aProducersRegularCheckpointsAreNormal() {
        story.orders().stable(every(180, NEVER));
        story.group("behind-flink", every(180, NEVER));

        assertThat(story.startAt(100).to(3000).changes()).isEmpty();
    }

    @Test
    void namesTheOldestOpenTransactionOfThePartitionAndItsLatestProducer() {
        List<TopicPartition> orders = List.of(new TopicPartition("orders", 0));
        story.orders().stable(until(20));
        story.group("billing", until(20));
        story.transactions(
                new Transaction("closed", TransactionState.COMPLETE_COMMIT, 1, 0, 0, orders),
                new Transaction("elsewhere", TransactionState.ONGOING, 2, ms(10), 900_000, List.of()),
                new Transaction("younger", TransactionState.ONGOING, 3, ms(30), 900_000, orders),
                new Transaction("tx", TransactionState.ONGOING, 4, ms(20), 900_000, orders));
        producer("ANONYMOUS");
        story.client("successor")
                .resource("transactional_id", second -> "tx")
                .with(Signal.RECORDS_SENT, second -> 1)
                .pushes(90, NEVER, 60);
        story.client("bystander").with(Signal.RECORDS_SENT, second -> 1).pushes(150, NEVER, 60);

        assertThat(story.startAt(300).to(300).finding().evidence()).contains("Transaction tx ");
        assertThat(story.finding().clientIds()).containsExactly("successor", "billing");
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "900, false"})
    void aPushedPositionShowsTheBlockBeforeTheCommitDoes(int position, boolean blocked) {
        story.orders().stable(until(100));
        story.group("billing", until(50));
        story.member("billing").position(second -> position);

        assertThat(story.startAt(300).to(300).verdicts().contains("open-transaction"))
                .isEqualTo(blocked);
    }

    @Test
    void aGroupWithoutOffsetsMayBeBlockedToo() {
        story.orders().stable(until(0));
        story.group("billing", second -> -1);
        open(0);

        assertThat(story.startAt(300).to(330).verdicts()).isEqualTo("warning open-transaction");
    }
}
