/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.source.Transaction;
import java.util.List;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldTransactionsTest {
    private final Scene scene = new Scene();

    private void openUntil(int second) {
        scene.sample(
                second,
                List.of(),
                List.of(),
                new Transaction(
                        "tx",
                        TransactionState.ONGOING,
                        1,
                        Scene.ms(0),
                        900_000,
                        List.of(new TopicPartition("orders", 0))),
                new Transaction(
                        "done", TransactionState.COMPLETE_COMMIT, 2, 0, 0, List.of(new TopicPartition("orders", 0))));
    }

    @ParameterizedTest
    @CsvSource({
        "299, other, ''",
        "300, other, advice open-transaction",
        "599, orders, ''",
        "600, orders, advice open-transaction"
    })
    void theThresholdOfItsTopicDecides(int second, String topic, String expected) {
        scene.rules("overrides: [{topic: " + topic + ", rules: {open-transaction: {open-seconds: 600}}}]");
        openUntil(second);

        assertThat(scene.verdicts(second)).isEqualTo(expected);
    }

    @Test
    void doesNotDependOnPushes() {
        scene.client("stranger").transactional("tx").from(300).pushes(1, "RECORDS_SENT=0");
        openUntil(300);

        Finding finding = scene.only(300);

        assertThat(finding)
                .extracting(Finding::subject, Finding::topic, Finding::since, Finding::application, Finding::evidence)
                .containsExactly(
                        "transaction tx",
                        "orders",
                        Scene.instant(0),
                        null,
                        "The transaction has been open for 5 min; its timeout is 15 min.");
        assertThat(finding.remedy())
                .containsSubsequence("Flink loses records", "commit or abort")
                .doesNotContain("transaction.timeout.ms");
    }
}
