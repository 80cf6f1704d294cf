/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays nine minutes of a cluster of three brokers. An unclean election truncates the topic {@code pay}, which the share
 * group {@code queue} and the consumer group {@code batch} consume. Then a log directory fails, so that two partitions of
 * {@code disks} have no leader while {@code diskfeeder} is producing to all four.
 */
@Tag("extended")
class OfflineReplayTest {
    @Test
    void theProducersFindingNamesThePartitionsWithoutALeaderFirst() throws IOException {
        assertThat(Verdicts.of("offline").about("client diskfeeder"))
                .isNotEmpty()
                .allSatisfy(finding -> {
                    assertThat(finding.evidence())
                            .contains("no leader", "disks-0, disks-2")
                            .doesNotContain("All records");
                    assertThat(finding.remedy()).containsSubsequence("Restore the leaders", "lacks WRITE");
                });
    }

    @Test
    void eachGroupIsResetWithTheToolForItsType() throws IOException {
        assertThat(Verdicts.of("offline").about("group queue"))
                .filteredOn(finding -> finding.evidence().contains("the partition ends at"))
                .isNotEmpty()
                .allSatisfy(finding -> {
                    assertThat(finding.remedy()).contains("'kafka-share-groups.sh --reset-offsets --topic pay:");
                    assertThat(finding.consequences()).anyMatch(each -> each.contains("share.auto.offset.reset"));
                });
        assertThat(Verdicts.of("offline").about("group batch"))
                .filteredOn(finding -> finding.evidence().contains("the partition ends at"))
                .isNotEmpty()
                .allMatch(finding -> finding.remedy().contains("'kafka-consumer-groups.sh --reset-offsets"));
    }
}
