/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Examination;
import dev.clienttelemetry.cli.doctor.Observations;
import dev.clienttelemetry.cli.doctor.RuleSettings;
import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoctorReportTest {
    private static final long NOW = 1_800_000_000_000L;

    private final SkippedRecords skipped = new SkippedRecords();
    private final Observations observations = new Observations(skipped, Duration.ZERO);

    private void consumer(int number, String clientId, int lagPerPush) {
        for (int push = 1; push <= 3; push++) {
            long atMs = NOW + push * 10_000;
            observations.add(Records.of(number, clientId)
                    .at(
                            atMs,
                            PushBytes.cumulative(NOW, atMs)
                                    .with(Signal.LAG, push * lagPerPush, "topic", "t", "partition", "0")
                                    .bytes()));
        }
    }

    private List<String> lines() {
        observations.readUntil(NOW + 30_000);
        return new DoctorReport(observations, Examination.of(observations, RuleSettings.defaults()), skipped).lines();
    }

    @Test
    void instancesOfAnApplicationWithTheSameFaultAreNamedTogether() {
        consumer(1, "billing", 5_000);
        consumer(2, "billing", 7_000);
        consumer(3, "orders\u001b[2J", 2_000);
        assertThat(lines())
                .startsWith(
                        "3 findings in 9 pushes of 3 client instances.",
                        "",
                        "lag-grows: The consumer falls behind.",
                        "  billing: the lag rose from 5,000 to 15,000 records within 20 s",
                        "    2 instances, for example AQAAAAAAAAAAAAAAAAAAAQ of User:ANONYMOUS at 127.0.0.1",
                        "  orders\\u001b[2J: the lag rose from 2,000 to 6,000 records within 20 s",
                        "    instance AQAAAAAAAAAAAAAAAAAAAw of User:ANONYMOUS at 127.0.0.1",
                        "  To do: Start more members, up to the number of partitions, make processing faster, or add",
                        "         partitions. The lag of a consumer that is stuck does not change: see slow-poll-loop.");
    }

    @Test
    void aFaultOfManyApplicationsIsCut() {
        for (int i = 0; i < 13; i++) {
            consumer(i, "app-" + i, 5_000);
        }
        assertThat(lines())
                .contains("  and 3 more applications; --format json has all")
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
    }
}
