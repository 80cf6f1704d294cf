/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadLettersTest {
    private final Scene scene = new Scene();

    /** Samples ten seconds in which {@code stock} and a second topic grow, and some groups read {@code stock}. */
    private void run(String name, long letters, long written, long read, String... groups) {
        for (int step = 0; step <= 1; step++) {
            long committed = step * read;
            scene.sample(
                    10 * step,
                    List.of(
                            Scene.topic("stock", 5000 + step * written),
                            Scene.topic("eu", 0),
                            Scene.topic(name, 70 + step * letters)),
                    Stream.of(groups)
                            .map(id -> Scene.group(id, "stock", committed, "m"))
                            .toList());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "stock-dlt, 120, 120, 120, warning dead-letters",
        "stock-dlt, 12, 1200, 1200, ''",
        "stock-dlt, 10, 100, 100, warning dead-letters",
        "stock-dlt, 10, 101, 0, ''",
        "stock-dlt, 9, 9, 9, ''",
        "stock-dlt, 40, 0, 4000, ''",
        "stock.DLT, 120, 120, 120, warning dead-letters",
        "dead-letter-topic-stock, 120, 120, 120, warning dead-letters",
        "stock-copy, 120, 120, 120, ''",
        "stocks-dlq, 120, 120, 120, advice dead-letters"
    })
    void deadLettersAreAWarningFromTenPercentOfTheSourceVolume(
            String name, long letters, long written, long read, String expected) {
        run(name, letters, written, read, "billing");

        assertThat(scene.verdicts(10)).isEqualTo(expected);
    }

    @Test
    void namesTheSourceAndItsOnlyGroup() {
        scene.rules("overrides: [{group: billing, rules: {dead-letters: {topics: ['*-failed*']}}}]");
        run("stock-failed-eu", 110, 120, 120, "billing");

        Finding finding = scene.only(10);

        assertThat(finding)
                .extracting(Finding::subject, Finding::topic, Finding::application, Finding::groupId, Finding::evidence)
                .containsExactly(
                        "topic stock-failed-eu",
                        "stock-failed-eu",
                        "billing",
                        "billing",
                        "The topic received 110 records. For comparison, 120 records were produced to or consumed"
                                + " from its source topic stock.");
        assertThat(finding.remedy()).contains("exception");
    }

    @Test
    void otherTopicsOfTheGroupDoNotCountAsInput() {
        for (long step = 0; step <= 1; step++) {
            Map<TopicPartition, Long> committed =
                    Map.of(new TopicPartition("stock", 0), 50 * step, new TopicPartition("busy", 0), 9000 * step);
            scene.sample(
                    10 * step,
                    List.of(
                            Scene.topic("stock", 50 * step),
                            Scene.topic("stock-dlt", 50 * step),
                            Scene.topic("busy", 9000 * step)),
                    List.of(new GroupSample("billing", GroupType.CLASSIC, GroupState.EMPTY, List.of(), committed)));
        }

        assertThat(scene.verdicts(10)).isEqualTo("warning dead-letters");
    }

    @Test
    void namesNoGroupIfSeveralConsumeTheSource() {
        run("stock-dlt", 120, 120, 120, "a", "b");

        assertThat(scene.only(10).groupIds()).isEmpty();
    }

    @Test
    void staleOffsetsAreNotJudged() {
        run("stock-dlt", 120, 120, 120);
        assertThat(scene.verdicts(10)).isEqualTo("warning dead-letters");

        scene.add(ClusterSample.failed(Scene.ms(15), new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "No answer.")));

        assertThat(scene.verdicts(15)).isEmpty();
    }
}
