/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SendErrorsTest {
    private final Scene scene = new Scene();

    @ParameterizedTest
    @CsvSource({
        "60, 4, RECORDS_SENT=+60000; RECORD_ERRORS=0, ''",
        "60, 4, RECORDS_SENT=+60000; RECORD_ERRORS=7, ''",
        "60, 4, RECORDS_SENT=+60000; RECORD_ERRORS=0 0 0 1, warning send-errors",
        "60, 4, RECORDS_SENT=+60000; RECORD_ERRORS=0 0 1 2, warning send-errors",
        "60, 4, RECORDS_SENT=+60000; RECORD_ERRORS=0 1 1 2, warning send-errors",
        "60, 4, RECORDS_SENT=+60000; RECORD_ERRORS=+1, critical send-errors",
        "60, 5, RECORDS_SENT=+60000; RECORD_ERRORS=0 1 2 3, warning send-errors",
        "50, 4, RECORDS_SENT=+60000; RECORD_ERRORS=+1, critical send-errors",
        "49, 4, RECORDS_SENT=+60000; RECORD_ERRORS=+1, warning send-errors",
        "50, 5, RECORDS_SENT=+60000; RECORD_ERRORS=0 1 2 3, warning send-errors",
        "40, 6, RECORDS_SENT=+60000; RECORD_ERRORS=0 1 1 2 2 3, critical send-errors",
        "10, 20, RECORDS_SENT=+10000; RECORD_ERRORS=+1, critical send-errors",
        "300, 3, RECORDS_SENT=+60000; RECORD_ERRORS=+1, critical send-errors",
        "60, 6, RECORDS_SENT=+60000; RECORD_ERRORS=0 1, warning send-errors",
        "60, 7, RECORDS_SENT=+60000; RECORD_ERRORS=0 1, advice send-errors",
        "50, 4, RECORDS_SENT=9 10 10 11; RECORD_ERRORS=0 1 1 2, critical send-errors",
        "50, 4, RECORDS_SENT=9 10 10 12; RECORD_ERRORS=0 1 1 2, warning send-errors",
        "60, 4, RECORDS_SENT=9 10; RECORD_ERRORS=0 1, warning send-errors"
    })
    void failedRecordsAreCriticalOnlyWhileFailuresContinue(int interval, int pushes, String signals, String expected) {
        scene.client("billing").every(interval).pushes(pushes, signals);

        assertThat(scene.verdicts(interval * (pushes - 1L))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "QUEUE_TIME=10000, warning send-errors",
        "QUEUE_TIME=9999, ''",
        "QUEUE_TIME=0 0 0 60000, ''",
        "QUEUE_TIME=NaN NaN NaN 60000; RECORDS_SENT=0, ''",
        "QUEUE_TIME=60000 60000 60000 NaN, ''",
        "PRODUCE_THROTTLE=1000, warning throttled-by-quota",
        "PRODUCE_THROTTLE=999; QUEUE_TIME=2000, advice throttled-by-quota",
        "PRODUCE_THROTTLE=20; QUEUE_TIME=10000, warning throttled-by-quota",
        "PRODUCE_THROTTLE=3000; RECORD_ERRORS=+1, critical throttled-by-quota",
        "PRODUCE_THROTTLE=20; RECORD_ERRORS=+1, critical send-errors",
        "PRODUCE_THROTTLE=0, ''",
        "BUFFER_WAIT_NS=+45e9; QUEUE_TIME=20000, warning producer-buffer-short",
        "BUFFER_WAIT_NS=+5.1e9; QUEUE_TIME=500, advice producer-buffer-short",
        "BUFFER_WAIT_NS=+5e9, ''",
        "BUFFER_WAIT_NS=+45e9; RECORD_ERRORS=+1, critical send-errors",
        "RECORDS_SENT=+100; RECORD_RETRIES=+90, warning send-errors",
        "RECORDS_SENT=+100; RECORD_RETRIES=+89, ''",
        "RECORDS_SENT=0; RECORD_RETRIES=+90, ''",
        "RECORDS_SENT=+100; RECORD_RETRIES=0 0 100 200, ''",
        "RECORDS_SENT=0; METADATA_AGE=3, warning send-errors",
        "RECORDS_SENT=0; METADATA_AGE=3.1, ''",
        "RECORDS_SENT=5; METADATA_AGE=1, ''"
    })
    void waitingRecordsAreAWarning(String signals, String expected) {
        scene.client("billing").every(50).pushes(4, signals);

        assertThat(scene.verdicts(150)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PRODUCE_THROTTLE=3000 | each produce request by 3,000 ms on average. | producer_byte_rate",
                "PRODUCE_THROTTLE=3000 | each produce request by 3,000 ms on average. | quota plugin",
                "RECORD_ERRORS=+1; TOPIC_ERRORS@orders=0; METADATA_AGE=1 | records are not being sent | does not exist",
                "RECORDS_SENT=0; METADATA_AGE=1 | records are not being sent | does not exist",
                "RECORD_ERRORS=+1; TOPIC_ERRORS@orders=0 1; METADATA_AGE=1 | keeps requesting metadata. | topic was deleted",
                "RECORD_ERRORS=+1; RECORD_SIZE_MAX=1048589 | has 1,048,589 bytes. | Send smaller",
                "RECORD_ERRORS=+1; RECORD_SIZE_MAX=1048588 | log has the cause | Log the exception",
                "RECORD_ERRORS=+1; TOPIC_ERRORS@small=+1; RECORD_SIZE_MAX=201 | 201 bytes; max.message.bytes is 200. | Send smaller",
                "QUEUE_TIME=20000; RECORD_SIZE_MAX=2e6 | log has the cause | linger.ms",
                "RECORD_ERRORS=+5; RECORD_RETRIES=+5 | being retried | min.insync.replicas",
                "RECORD_ERRORS=+5; BUFFER_EXHAUSTED=+1 | being retried | min.insync.replicas",
                "RECORD_ERRORS=+5; BUFFER_EXHAUSTED=+5; RECORDS_SENT=+9 | max.block.ms | batch.size",
                "RECORD_ERRORS=0 5; BUFFER_EXHAUSTED=0 5; RECORDS_SENT=0 9 | max.block.ms | batch.size",
                "RECORD_ERRORS=+5; BUFFER_EXHAUSTED=+5; RECORDS_SENT=+900; RECORD_RETRIES=+9; BUFFER_WAIT_NS=+30e9 | max.block.ms | batch.size",
                "RECORD_ERRORS=+5; BUFFER_EXHAUSTED=+5; RECORDS_SENT=0 9 9 18 | being retried | without a leader",
                "RECORD_ERRORS=+5; BUFFER_EXHAUSTED=+5; RECORDS_SENT=+9; RECORD_RETRIES=+9 | being retried | min.insync.replicas",
                "RECORD_ERRORS=+51; BUFFER_EXHAUSTED=+50; RECORDS_SENT=+9; TOPIC_ERRORS@orders=+1 | being retried | without a leader",
                "RECORD_ERRORS=+5; RECORD_RETRIES=+4; BUFFER_EXHAUSTED=0 | log has the cause | Log the exception",
                "RECORDS_SENT=+9; RECORD_RETRIES=+9 | being retried | min.insync.replicas",
                "BUFFER_WAIT_NS=+30e9 | 50 % of the time | batch.size",
                "RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9; TOPIC_RECORDS_SENT@orders=+10 | without retries | lacks WRITE",
                "RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9; TOPIC_RECORDS_SENT@orders=+10 | without retries | retries=0",
                "RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9; TOPIC_RECORDS_SENT@orders=+10 | without retries | max.message.bytes",
                "RECORD_ERRORS=+8; TOPIC_ERRORS@orders=+8; TOPIC_RECORDS_SENT@orders=+10 | log has the cause | Log the exception"
            })
    void theFirstCauseExplainsTheImpact(String signals, String evidence, String remedy) {
        scene.sample(
                180, List.of(new TopicSample("small", "id", List.of(), Map.of("max.message.bytes", "200"))), List.of());
        scene.client("billing").pushes(4, signals);

        assertThat(scene.only(180).evidence()).contains(evidence);
        assertThat(scene.only(180).remedy()).contains(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "RECORDS_SENT=0; METADATA_AGE=1, not authorized",
        "RECORD_ERRORS=+1; TOPIC_ERRORS@orders=0 1; METADATA_AGE=1, ACL",
        "RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9; TOPIC_RECORDS_SENT@orders=+10, quota plugin"
    })
    void aRemedyThatGuessesTheCauseStartsWithTheException(String signals, String cause) {
        scene.client("billing").pushes(4, signals);

        assertThat(scene.only(180).remedy())
                .startsWith("The exception from send()")
                .contains("Typical causes", cause);
    }

    /** Two of four partitions have no leader in the sample at the second 150. */
    private Finding afterLostLeaders(String signals, Runnable then) {
        sampleLeaders(150, -1);
        then.run();
        scene.client("billing").pushes(4, signals);
        return scene.findings(180).stream()
                .filter(finding -> finding.rule().equals("send-errors"))
                .findFirst()
                .orElseThrow();
    }

    private void sampleLeaders(long second, int leaderOfEvenPartitions) {
        PartitionSample[] partitions = IntStream.range(0, 4)
                .mapToObj(i -> new PartitionSample(i, i % 2 == 0 ? leaderOfEvenPartitions : 1, 0, 9, 9, Map.of(), null))
                .toArray(PartitionSample[]::new);
        scene.sample(second, List.of(Scene.topic("orders", partitions), Scene.topic("other", 9)), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TOPIC_RECORDS_SENT@orders=+9", "TOPIC_RECORDS_SENT@orders=+90", "BUFFER_EXHAUSTED=+1"})
    void partitionsWithoutALeaderComeBeforeTheOtherCauses(String signal) {
        Finding finding = afterLostLeaders("RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9; " + signal, () -> {});

        assertThat(finding.evidence()).contains("no leader", "orders-0, orders-2");
        assertThat(finding.remedy()).startsWith("Restore the leaders").contains("lacks WRITE", "min.insync.replicas");
    }

    @Test
    void thePartitionsOfAnotherTopicExplainNothing() {
        Finding finding = afterLostLeaders("RECORD_ERRORS=+9; TOPIC_ERRORS@other=+9", () -> {});

        assertThat(finding.evidence()).doesNotContain("leader");
    }

    @Test
    void brokerZeroIsALeader() {
        Finding finding = afterLostLeaders("RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9", () -> sampleLeaders(165, 0));

        assertThat(finding.evidence()).doesNotContain("leader");
    }

    @Test
    void staleMetadataExplainsNothing() {
        Finding finding = afterLostLeaders(
                "RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9",
                () -> scene.add(
                        ClusterSample.failed(Scene.ms(165), new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "Down."))));

        assertThat(finding.evidence()).doesNotContain("leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+9", "+90"})
    void afterTheLeadersHaveReturnedALostLeaderIsOneOfTheCauses(String sent) {
        Finding finding = afterLostLeaders(
                "RECORD_ERRORS=+9; TOPIC_ERRORS@orders=+9; TOPIC_RECORDS_SENT@orders=" + sent,
                () -> sampleLeaders(165, 1));

        assertThat(finding.evidence()).doesNotContainIgnoringCase("all records").doesNotContain("leader");
        assertThat(finding.remedy()).contains("had no leader");
    }

    @Test
    void describesTheImpact() {
        scene.client("billing")
                .as("alice")
                .pushes(
                        4,
                        "RECORD_ERRORS=0 0 5 9; TOPIC_ERRORS@a=+1; TOPIC_ERRORS@b=+2; TOPIC_ERRORS@c=0 1; QUEUE_TIME=0 0 0 10000");

        Finding finding = scene.only(180);

        assertThat(finding)
                .extracting(Finding::subject, Finding::principal, Finding::topic, Finding::since)
                .containsExactly("client billing", "User:alice", "b", Scene.instant(120));
        assertThat(finding.evidence()).startsWith("9 records failed within 3 min.");
        assertThat(finding.consequences())
                .containsExactly(
                        "A failed record is lost unless the application sends it again.",
                        "Records wait 10 s in the producer's buffer.");
    }

    @Test
    void anOldFailureDoesNotExplainWaitingRecords() {
        scene.client("billing")
                .pushes(8, "RECORD_ERRORS=0 1; RECORD_SIZE_MAX=2e6; BUFFER_WAIT_NS=+50e9; QUEUE_TIME=20000");

        assertThat(scene.verdicts(420)).isEqualTo("warning producer-buffer-short");
        assertThat(scene.only(420).remedy()).contains("if every consumer supports the codec");
    }

    @ParameterizedTest
    @CsvSource({
        "RECORD_ERRORS=0 0 0 5, advice send-errors",
        "RECORD_ERRORS=+5, warning send-errors",
        "PRODUCE_THROTTLE=3000; QUEUE_TIME=20000, advice throttled-by-quota"
    })
    void aClosedProducerIsNeverCritical(String signals, String expected) {
        scene.client("billing").closing().pushes(4, signals);

        assertThat(scene.verdicts(180)).isEqualTo(expected);
        assertThat(scene.only(180).evidence()).doesNotContain("stopped pushing");
    }

    @Test
    void aThrottledProducerThatStopsPushingIsAWarning() {
        scene.client("billing").pushes(1, "PRODUCE_THROTTLE=200; RECORD_ERRORS=0");
        scene.client("killed").pushes(1, "PRODUCE_THROTTLE=0");
        assertThat(scene.verdicts(0)).isEqualTo("advice throttled-by-quota");

        assertThat(scene.verdicts(120)).isEqualTo("warning throttled-by-quota");
        assertThat(scene.only(120).evidence()).contains("stopped pushing");
        assertThat(scene.only(120).consequences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "RECORDS_SENT=+10; RECORD_RETRIES=+20, ''",
        "RECORDS_SENT=+600; RECORD_ERRORS=0 0 0 50, advice send-errors",
        "RECORDS_SENT=+600; RECORD_ERRORS=+50, warning send-errors",
        "RECORDS_SENT=+600; RECORD_ERRORS=+600, critical send-errors"
    })
    void abortsAreCriticalOnlyIfNothingIsDelivered(String signals, String expected) {
        scene.client("billing").transactional("tx").pushes(4, signals);

        assertThat(scene.verdicts(180)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "alice, 130, 180, RECORDS_SENT=38; RECORD_ERRORS=1, critical producer-fenced",
        "alice, 131, 181, RECORDS_SENT=38; RECORD_ERRORS=1, ''",
        "alice, 130, 600, RECORDS_SENT=38; RECORD_ERRORS=1, ''",
        "alice, 130, 180, RECORDS_SENT=+38; RECORD_ERRORS=1, ''",
        "alice, 130, 180, RECORDS_SENT=38; RECORD_ERRORS=0, advice producer-fenced",
        "alice, 130, 180, PRODUCER_LATENCY=0, advice producer-fenced",
        "alice, 130, 180, PRODUCER_LATENCY=5, ''",
        "mallory, 130, 180, RECORDS_SENT=38; RECORD_ERRORS=1, ''"
    })
    void aFailedIdleProducerIsFencedIfItsPrincipalRunsAnotherWithTheSameId(
            String user, int rivalStart, int now, String signals, String expected) {
        scene.client("old").as("alice").transactional("tx").pushes(4, signals);
        scene.client("new")
                .as(user)
                .transactional("tx")
                .from(rivalStart)
                .every(50)
                .pushes(2, "RECORDS_SENT=+50");

        assertThat(scene.verdicts(now)).isEqualTo(expected);
    }

    @Test
    void disablingACauseKeepsTheImpactAndItsId() {
        scene.client("old").transactional("tx").pushes(4, "RECORDS_SENT=38; RECORD_ERRORS=1");
        scene.client("new").transactional("tx").pushes(4, "RECORDS_SENT=+50");
        Finding fenced = scene.only(180);
        assertThat(fenced.evidence())
                .isEqualTo("The producer has stopped sending, and another producer is running with the same"
                        + " transactional.id tx.");
        assertThat(fenced.remedy()).contains("its own transactional.id");

        scene.rules("overrides: [{application: old, rules: {producer-fenced: off, send-errors: off}}]");

        assertThat(scene.verdicts(180)).isEqualTo("critical send-errors");
        assertThat(scene.only(180).id()).isEqualTo(fenced.id());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rules: {throttled-by-quota: off} | PRODUCE_THROTTLE=20 | ''",
                "rules: {send-errors: off} | RECORD_ERRORS=0 1 | ''",
                "overrides: [{topic: a, rules: {throttled-by-quota: off}}] | PRODUCE_THROTTLE=3000; RECORD_ERRORS=+1; TOPIC_ERRORS@a=+1 | critical send-errors",
                "silence: [{application: billing}] | RECORD_ERRORS=+1 | ''"
            })
    void disablingARuleHidesAdviceButOnlyASilenceHidesImpact(String rules, String signals, String expected) {
        scene.rules(rules);
        scene.client("billing").pushes(8, signals);

        assertThat(scene.verdicts(420)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"4, 30, critical producer-fenced", "4, 329, critical producer-fenced", "4, 330, ''", "3, 30, ''"})
    void producersThatFailInTurnFenceEachOther(int count, int now, String expected) {
        for (int i = count - 1; i >= 0; i--) {
            scene.client("checkout-" + i)
                    .transactional("tx")
                    .from(10 * i)
                    .closing()
                    .pushes(1, "RECORD_ERRORS=1");
        }

        assertThat(scene.verdicts(now)).isEqualTo(expected);
        assertThat(scene.findings(now))
                .allMatch(each -> each.subject().equals("client checkout-3")
                        && each.evidence().startsWith("4 producers with"));
    }

    @Test
    void forgedPushesConcernOnlyTheirPrincipal() {
        scene.sample(180, List.of(Scene.topic("orders", 0)), List.of(Scene.group("billing", "orders", 0, "m")));
        scene.client("billing").as("alice").member("billing", "m").pushes(4, "LAST_POLL=0");
        scene.client("billing").as("alice").transactional("tx").pushes(4, "RECORDS_SENT=+9; RECORD_ERRORS=+9");
        Finding own = scene.only(180);

        for (int i = 0; i < 4; i++) {
            scene.client("billing")
                    .as("mallory")
                    .transactional("tx")
                    .member("billing", "x")
                    .from(180)
                    .pushes(1, "RECORD_ERRORS=1");
        }

        assertThat(scene.findings(180)).hasSize(2).contains(own);
        assertThat(scene.findings(180))
                .filteredOn(each -> !each.equals(own))
                .allMatch(each -> "User:mallory".equals(each.principal())
                        && each.groupIds().isEmpty());
    }
}
