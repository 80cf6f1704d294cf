/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreportedRatesTest {
    private static final long T = 1_800_000_000_000L;

    /** Returns the topic's row after each sample. The known producer pushes once a minute from the second 0. */
    private static List<TopicRow> play(
            LongUnaryOperator known, LongUnaryOperator other, String transactionalId, int from, int to, int step) {
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        List<TopicRow> rows = new ArrayList<>();
        for (long second = 0; second <= to; second++) {
            long timeMs = T + 1000 * second;
            long sent = known.applyAsLong(second);
            if (second % 60 == 0 && sent > 0) {
                fleet.add(Records.of(1, "shop")
                        .with("push_interval_ms", "60000")
                        .at(
                                timeMs,
                                PushBytes.cumulative(1, timeMs)
                                        .resource("transactional_id", transactionalId)
                                        .with(Signal.TOPIC_RECORDS_SENT, sent, "topic", "a.b")
                                        .bytes()));
            }
            if (second >= from && (second - from) % step == 0) {
                fleet.add(new TopicStatus(timeMs, 0, 0, null));
                fleet.add(new Samples()
                        .topic("a.b", "id", sent, other.applyAsLong(second))
                        .at(timeMs));
                rows.addAll(new FleetView(fleet.snapshot(timeMs), List.of()).topics());
            }
        }
        return rows;
    }

    @ParameterizedTest
    @CsvSource({
        "0, 120, '', 120",
        "50, 120, '', 120",
        "1000, 120, '', 0",
        "50, 0, '', 0",
        "50, 50, tx, 0",
        "50, 170, tx, 120"
    })
    void aClearExcessIsUnreportedUnlessMarkersExplainIt(int known, int other, String transactionalId, double expected) {
        List<TopicRow> rows = play(second -> known * second, second -> other * second, transactionalId, 200, 600, 5);

        assertThat(rows.subList(UnreportedRates.PERIODS, rows.size()))
                .extracting(TopicRow::unreportedRecordsPerSecond)
                .containsOnly(expected);
    }

    @Test
    void theBurstsAndRateChangesOfAKnownProducerAreItsOwn() {
        for (int phase = 0; phase < 60; phase += 7) {
            int change = 600 + phase;
            LongUnaryOperator bursts = second -> (second + change) / 60 * 6000;
            List<TopicRow> rows = play(bursts, second -> 0, "", 280, 380, 5);
            rows.addAll(play(bursts, second -> 0, "", 298 - phase, 400, 5));
            rows.addAll(play(second -> second + 500 * Math.max(0, second - change), second -> 0, "", 300, 1500, 15));
            rows.addAll(play(second -> 500 * Math.min(second, change), second -> 0, "", 300, 1500, 15));

            assertThat(rows).as("phase %d", phase).allMatch(row -> row.unreportedNote()
                    .isEmpty());
        }
    }

    @Test
    void theTableHasARoundedNoteBelowTheProducers() {
        TopicRow row = play(second -> 50 * second, second -> 123 * second, "", 200, 215, 5)
                .get(3);

        List<String> lines = new TerminalTables(80, T).topics(List.of(row, row));

        assertThat(List.of(lines.get(3), lines.get(6)))
                .containsOnly("  about 120 records/s from producers that report no counts");
    }
}
