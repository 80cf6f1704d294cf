/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HiddenResourcesTest {
    private static final long T = 1_800_000_000_000L;

    @ParameterizedTest
    @CsvSource({"UNSUPPORTED, true, true", "NO_GROUP_LISTING, false, true", "NO_TRANSACTION_LISTING, true, false"})
    void aMissingListingApiIsNotReportedAsAMissingPermission(
            CoverageGap.Kind note, boolean groupReported, boolean transactionReported) {
        FleetHistory fleet = new FleetHistory(FleetSettings.of(Duration.ofMinutes(10)));
        PushBytes consumer = PushBytes.cumulative(1, T)
                .resource("group_id", "billing")
                .resource("group_member_id", "a")
                .with(Signal.ASSIGNED_PARTITIONS, 1);
        PushBytes producer = PushBytes.cumulative(1, T)
                .resource("transactional_id", "checkout")
                .with(Signal.RECORDS_SENT, 1);
        fleet.add(Records.of(1, "consumer").at(T - 1, consumer.bytes()));
        fleet.add(Records.of(2, "producer").at(T - 1, producer.bytes()));
        fleet.add(new ClusterSample(
                T,
                Set.of(),
                List.of(),
                Set.of(),
                List.of(),
                List.of(),
                List.of(new CoverageGap(note, "A note.")),
                null));

        String gaps = fleet.snapshot(T).coverage().gaps().toString();

        assertThat(gaps.contains("group billing")).as(gaps).isEqualTo(groupReported);
        assertThat(gaps.contains("transactional id checkout")).as(gaps).isEqualTo(transactionReported);
    }
}
