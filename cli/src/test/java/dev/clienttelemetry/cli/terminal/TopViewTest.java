/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.fleet.SkippedRecords.Reason;
import dev.clienttelemetry.otlp.Label;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopViewTest {
    private static final long NOW = 1_800_000_000_000L;

    private final SkippedRecords skipped = new SkippedRecords();
    private final SeenClients table = new SeenClients(skipped, Duration.ZERO);

    private List<ClientRow> rows(long nowMs) {
        return rows("client_instance_id", 100, false, nowMs);
    }

    private List<ClientRow> rows(String sort, int limit, boolean byApplication, long nowMs) {
        return new TopView(Where.everything(), sort, limit, byApplication)
                .rows(table.all(), nowMs, client -> List.of());
    }

    private void consumer(int number, long atMs, double records, double lag) {
        table.add(Records.of(number, "orders")
                .at(
                        atMs,
                        PushBytes.cumulative(NOW, atMs)
                                .with(Signal.RECORDS_CONSUMED, records)
                                .sum(Signal.RECORDS_CONSUMED.metric(), records, "topic", "t")
                                .with(Signal.LAG, lag, "topic", "t", "partition", "0")
                                .with(Signal.FETCH_LATENCY, 10 * number)
                                .with(Signal.REBALANCES, records / 1_000)
                                .with(Signal.POLL_IDLE, 0.1 * number)
                                .resource("group_id", "g")
                                .bytes()));
    }

    @Test
    void ratesAreIncreasesSinceThePushBefore() {
        consumer(1, NOW, 5_000, 7);
        assertThat(rows(NOW).get(0).number(Column.RECORDS)).isNaN();
        consumer(1, NOW + 10_000, 6_000, 9);
        consumer(1, NOW + 20_000, 8_000, 3);

        ClientRow row = rows(NOW + 23_000).get(0);
        assertThat(row.number(Column.RECORDS)).isEqualTo(200);
        assertThat(row.number(Column.LAG)).isEqualTo(3);
        assertThat(row.number(Column.LATENCY)).isEqualTo(10);
        assertThat(row.number(Column.AGE)).isEqualTo(3);
        assertThat(row.number(Column.REBALANCES)).as("3 in 20 s").isEqualTo(540);
        assertThat(row.number(Column.ERRORS)).isNaN();
        assertThat(row.kind()).isEqualTo("consumer");
        assertThat(row.groupId()).isEqualTo("g");
    }

    @Test
    void aNumberThatIsNoLongerPushedIsUnknown() {
        consumer(1, NOW, 5_000, 7);
        consumer(1, NOW + 10_000, 6_000, 9);
        table.add(Records.of(1, "orders")
                .at(
                        NOW + 20_000,
                        PushBytes.cumulative(NOW, NOW + 20_000)
                                .with(Signal.LAG, 3, "topic", "t")
                                .bytes()));
        assertThat(rows(NOW + 20_000).get(0).number(Column.RECORDS)).isNaN();
        consumer(1, NOW + 30_000, 8_000, 9);
        assertThat(rows(NOW + 30_000).get(0).number(Column.RECORDS))
                .as("the period since 6,000 is unknown")
                .isNaN();
        consumer(1, NOW + 40_000, 9_000, 9);
        assertThat(rows(NOW + 40_000).get(0).number(Column.RECORDS)).isEqualTo(100);
    }

    @Test
    void recordedPushesOfEachClientHaveAKindAndItsNumbers() {
        Map<String, String> kinds = new TreeMap<>();
        for (String payload : List.of(
                "java-4.4.0-producer-1", "java-4.4.0-consumer-1", "librdkafka-2.15-producer-1", "franz-go-user-1")) {
            table.add(Records.of(kinds.size(), payload).at(NOW, PushBytes.recorded(payload)));
            kinds.put(payload, "");
        }
        rows(NOW)
                .forEach(row -> kinds.put(
                        row.label(Label.CLIENT_ID),
                        row.kind() + " " + row.groupId() + " " + NumberText.of(row.number(Column.LATENCY)) + " "
                                + NumberText.of(row.number(Column.LAG)) + " "
                                + NumberText.of(row.number(Column.IDLE))));
        assertThat(kinds)
                .isEqualTo(Map.of(
                        "java-4.4.0-producer-1", "producer  3.21 - -",
                        "java-4.4.0-consumer-1", "consumer demo-group 8.31 0 0.47",
                        "librdkafka-2.15-producer-1", "producer  5.92 - -",
                        "franz-go-user-1", "consumer g-user - - -"));
    }

    @Test
    void recordedPushesGiveTheRatesOfTheClient() {
        table.add(Records.of(1, "demo").at(NOW, PushBytes.recorded("java-4.4.0-producer-1")));
        table.add(Records.of(1, "demo").at(NOW + 2_010, PushBytes.recorded("java-4.4.0-producer-2")));
        ClientRow row = rows(NOW + 2_010).get(0);
        assertThat(row.number(Column.RECORDS)).isCloseTo(13_750 / 2.01, within(0.01));
        assertThat(row.number(Column.BYTES)).isCloseTo(297_380 / 2.01, within(0.01));
        assertThat(row.number(Column.THROTTLE)).isZero();
        assertThat(row.number(Column.LAG)).isNaN();
    }

    @Test
    void anApplicationAddsUpItsInstances() {
        for (int number = 1; number <= 3; number++) {
            consumer(number, NOW, 0, number);
            consumer(number, NOW + 10_000, 1_000, number);
        }
        table.add(Records.of(9, "other").at(NOW, PushBytes.recorded("java-4.4.0-producer-1")));

        List<ClientRow> rows = rows("lag", 1, true, NOW + 10_000);
        assertThat(rows).hasSize(1);
        ClientRow row = rows.get(0);
        assertThat(row.instances()).isEqualTo(3);
        assertThat(row.label(Label.CLIENT_ID)).isEqualTo("orders");
        assertThat(row.label(Label.CLIENT_INSTANCE_ID)).isEmpty();
        assertThat(row.number(Column.RECORDS)).isEqualTo(300);
        assertThat(row.number(Column.LAG)).isEqualTo(6);
        assertThat(row.number(Column.LATENCY)).as("the highest").isEqualTo(30);
        assertThat(row.number(Column.IDLE)).as("the lowest").isEqualTo(0.1);
    }

    @Test
    void repeatedRecordsAreCountedOnce() {
        consumer(1, NOW, 0, 0);
        consumer(1, NOW + 10_000, 100, 0);
        consumer(1, NOW + 10_000, 100, 0);
        consumer(1, NOW + 5_000, 50, 0);
        assertThat(rows(NOW + 10_000).get(0).number(Column.RECORDS)).isEqualTo(10);
        assertThat(skipped.count(Reason.REPEATED)).isEqualTo(2);
        assertThat(skipped.text()).isEmpty();
    }

    @Test
    void instancesThatEndedOrAreSilentAreRemoved() {
        consumer(1, NOW, 0, 0);
        consumer(2, NOW, 0, 0);
        consumer(3, NOW + 60_000, 0, 0);
        table.add(Records.of(1, "orders").at(NOW + 1, new byte[0]));
        table.removeEnded(NOW + 60_000);
        assertThat(table.all().size()).as("the first ended").isEqualTo(2);
        table.removeEnded(NOW + 60_001);
        assertThat(table.all().size()).as("the second was silent for a minute").isEqualTo(1);
        table.add(Records.of(4, "x").with("push_interval_ms", "999999999").at(NOW, new byte[] {10, 0}));
        table.removeEnded(NOW + 900_001);
        assertThat(table.all().size())
                .as("no interval is longer than five minutes")
                .isZero();
    }

    @Test
    void malformedOtlpIsCountedAndSkippedRecords() {
        table.add(Records.of(1, "x").at(NOW, PushBytes.recorded("franz-go-malformed")));
        assertThat(table.all()).isEmpty();
        assertThat(skipped.text()).isEqualTo("Skipped 1 record: 1 with malformed OTLP");
    }

    @Test
    void unknownNumbersAreSortedLast() {
        consumer(1, NOW, 0, 5);
        consumer(2, NOW, 0, 50);
        table.add(Records.of(3, "producer").at(NOW, PushBytes.recorded("java-4.4.0-producer-1")));
        assertThat(rows("lag", 9, false, NOW))
                .extracting(row -> row.number(Column.LAG))
                .containsExactly(50.0, 5.0, Double.NaN);
        assertThat(rows("client_id", 2, false, NOW))
                .extracting(row -> row.label(Label.CLIENT_ID))
                .containsExactly("orders", "orders");
        assertThatThrownBy(() -> new TopView(Where.everything(), "size", 9, false))
                .hasMessageStartingWith("cannot sort by 'size'; known are client_instance_id, ");
    }

    @Test
    void clientsWithFindingsAreFirst() {
        consumer(1, NOW, 0, 0);
        consumer(2, NOW, 0, 0);
        consumer(3, NOW, 0, 0);
        TopView view = new TopView(Where.everything(), "findings", 9, false);
        List<ClientRow> rows = view.rows(
                table.all(),
                NOW,
                client -> client.labels().get(Label.CLIENT_INSTANCE_ID).equals(Records.id(2))
                        ? List.of("lag-grows", "commits")
                        : List.of());
        assertThat(rows)
                .extracting(row -> row.label(Label.CLIENT_INSTANCE_ID))
                .containsExactly(Records.id(2), Records.id(1), Records.id(3));
        assertThat(view.lines(rows, 200))
                .satisfiesExactly(
                        titles -> assertThat(titles).endsWith("  AGE  FINDINGS"),
                        faulty -> assertThat(faulty).endsWith("   0s  lag-grows, commits"),
                        healthy -> assertThat(healthy).endsWith("   0s"),
                        healthy -> assertThat(healthy).endsWith("   0s"));
    }

    @Test
    void aTableHasALineForEachRow() throws Exception {
        consumer(1, NOW, 0, 12_345);
        consumer(1, NOW + 10_000, 1_000, 12_345);
        TopView view = new TopView(Where.everything(), "lag", 9, false);
        assertThat(view.lines(rows(NOW + 13_000), 200))
                .as("without the columns of producers, which have no value")
                .containsExactly(
                        "CLIENT ID  INSTANCE                KIND      VERSION  REC/S    LAG  LAT MS  REB/H  IDLE  AGE",
                        "orders     AQAAAAAAAAAAAAAAAAAAAQ  consumer  4.4.0      100  12.3k      10    360   0.1   3s");
        assertThat(new ObjectMapper()
                        .writeValueAsString(view.json(rows(NOW + 13_000).get(0))))
                .contains("\"client_id\":\"orders\"", "\"lag\":12345.0", "\"bytes\":null", "\"age\":3.0")
                .doesNotContain("\n");
    }
}
