/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricValuesTest {
    private static final long NOW = 1_800_000_000_000L;

    private final MetricValues values = new MetricValues();

    private MetricValues.Metric metric(String name, Map<String, String> attributes) {
        return values.all().stream()
                .filter(metric ->
                        metric.name().equals(name) && metric.attributes().equals(attributes))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRecordedPushIsShownWithEachSeries() {
        values.add(Records.of(1, "demo").at(NOW, PushBytes.recorded("java-4.4.0-consumer-1")));
        values.add(Records.of(1, "demo").at(NOW + 2_010, PushBytes.recorded("java-4.4.0-consumer-2")));
        assertThat(values.all()).hasSize(140);

        String consumed = Signal.RECORDS_CONSUMED.metric();
        double increase = metric(consumed, Map.of()).value();
        assertThat(metric(consumed, Map.of("topic", "t1")).value())
                .as("both forms are shown, not added up")
                .isEqualTo(increase);
        assertThat(metric(consumed, Map.of()).rate())
                .as("the period of a delta is its own, about two seconds")
                .isCloseTo(increase / 2, within(increase / 20));
        assertThat(metric(Signal.POLL_IDLE.metric(), Map.of()).rate())
                .as("a gauge has no rate")
                .isNaN();
    }

    @Test
    void theRateOfACumulativeSumIsItsIncrease() {
        values.add(Records.of(1, "x")
                .at(NOW, PushBytes.cumulative(NOW, NOW).sum("a.total", 5).bytes()));
        assertThat(metric("a.total", Map.of()).rate()).isNaN();
        values.add(Records.of(1, "x")
                .at(
                        NOW + 9_999,
                        PushBytes.cumulative(NOW, NOW + 10_000)
                                .sum("a.total", 105)
                                .bytes()));
        assertThat(metric("a.total", Map.of()).value()).isEqualTo(105);
        assertThat(metric("a.total", Map.of()).rate()).isEqualTo(10);
        values.add(Records.of(1, "x")
                .at(
                        NOW + 19_999,
                        PushBytes.cumulative(NOW + 15_000, NOW + 20_000)
                                .sum("a.total", 200)
                                .bytes()));
        assertThat(metric("a.total", Map.of()).rate()).as("it started anew").isEqualTo(40);
    }

    @Test
    void theLastPushIsTheOneShown() {
        values.add(Records.of(1, "x")
                .at(NOW, PushBytes.cumulative(NOW, NOW).gauge("old", 1).bytes()));
        values.add(Records.of(1, "y")
                .at(
                        NOW + 10,
                        PushBytes.cumulative(NOW, NOW + 10)
                                .gauge("new", 2, "topic", "t")
                                .bytes()));
        values.add(Records.of(1, "z")
                .at(NOW + 10, PushBytes.cumulative(NOW, NOW).gauge("again", 1).bytes()));
        values.add(Records.of(1, "z").at(NOW + 20, PushBytes.recorded("franz-go-malformed")));
        assertThat(values.all()).extracting(MetricValues.Metric::name).containsExactly("new");
        values.add(Records.of(1, "y").at(NOW + 30, new byte[0]));
        assertThat(values.all()).as("the end takes nothing away").hasSize(1);
    }
}
