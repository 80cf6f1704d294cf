/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.gauge;
import static dev.clienttelemetry.convert.ConverterFixture.metrics;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static dev.clienttelemetry.convert.ConverterFixture.resource;
import static dev.clienttelemetry.convert.ConverterFixture.totals;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.PointDropReason;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the bounds on the memory and the output of one client. */
class BoundsTest {
    private final ConverterFixture fixture = new ConverterFixture();

    private MetricsData series(int from, int to, long startMs, long timeMs) {
        MetricsData.Builder push = MetricsData.newBuilder();
        for (int i = from; i < to; i++) {
            push.mergeFrom(push(counter("c" + i, delta(startMs, timeMs, 1L))));
        }
        return push.build();
    }

    @Test
    void seriesThatShareHalfOfTheirIdentityAreDistinct() {
        SeriesTable table = new SeriesTable();
        long[][] identities = {{1, 1}, {1, 2}, {2, 1}, {2, 2}};
        for (long[] identity : identities) {
            assertThat(table.find(identity[0], identity[1])).isEqualTo(-1);
            table.add(identity[0], identity[1]);
        }
        for (int first = 0; first < 4; first++) {
            for (int second = 0; second < 4; second++) {
                assertThat(table.find(identities[first][0], identities[first][1]))
                        .isEqualTo(first * SeriesTable.ROW);
                assertThat(table.find(identities[second][0], identities[second][1]))
                        .isEqualTo(second * SeriesTable.ROW);
            }
        }
        for (int row = 0; row < 4; row++) {
            table.rows[row * SeriesTable.ROW + SeriesTable.FLAGS] = (row == 2 ? 1L : 100) << SeriesTable.SEEN_SHIFT;
        }
        assertThat(table.rows).as("a full table").hasSize(4 * SeriesTable.ROW);
        table.expire(110);
        assertThat(table.size()).isEqualTo(3);
        assertThat(table.find(2, 1)).isEqualTo(-1);
        assertThat(table.find(2, 2)).isEqualTo(2 * SeriesTable.ROW);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 41, 100, 140, 1_000, 5_000, 40_000})
    void aSeriesTakesAtMostNinetySixBytes(int count) {
        SeriesTable table = new SeriesTable();
        Random random = new Random(count);
        for (int i = 1; i <= count; i++) {
            table.add(random.nextLong(), random.nextLong());
            if (i >= 20) {
                // G1 needs up to twice the size of a large array.
                assertThat(table.bytes()).as("%d series", i).isLessThanOrEqualTo((i <= 1_000 ? 96L : 192L) * i);
            }
        }
    }

    @Test
    void everyRowIsFoundAgainAfterGrowthAndRemoval() {
        SeriesTable table = new SeriesTable();
        for (int i = 0; i < 3_000; i++) {
            assertThat(table.find(i, ~i * 31L)).isEqualTo(-1);
            int row = table.add(i, ~i * 31L);
            table.rows[row + SeriesTable.SUM] = i;
            table.rows[row + SeriesTable.FLAGS] = (long) (i % 2 == 0 ? 1 : 100) << SeriesTable.SEEN_SHIFT;
        }
        for (int i = 2_999; i >= 0; i--) {
            assertThat(table.rows[table.find(i, ~i * 31L) + SeriesTable.SUM]).isEqualTo(i);
        }
        table.expire(110);
        assertThat(table.size()).isEqualTo(1_500);
        assertThat(table.bytes()).isLessThanOrEqualTo(96L * 1_500);
        // The order is reversed, because in row order the next row would be found without a lookup.
        for (int i = 2_999; i >= 0; i--) {
            int row = table.find(i, ~i * 31L);
            if (i % 2 == 0) {
                assertThat(row).isEqualTo(-1);
            } else {
                assertThat(table.rows[row + SeriesTable.SUM]).isEqualTo(i);
            }
        }
    }

    @Test
    void removedSeriesReleaseTheirMemory() {
        SeriesTable table = new SeriesTable();
        for (int i = 0; i < 5_000; i++) {
            int row = table.add(i, ~i * 31L);
            table.rows[row + SeriesTable.FLAGS] = (long) (i < 1 ? 100 : 1) << SeriesTable.SEEN_SHIFT;
        }
        table.expire(110);
        assertThat(table.size()).isEqualTo(1);
        assertThat(table.find(0, -31)).isZero();
        assertThat(table.bytes()).isLessThan(500);
        table.expire(200);
        assertThat(table.size()).isZero();
        assertThat(table.find(0, -31)).isEqualTo(-1);
        assertThat(table.add(7, 8)).isZero();
        assertThat(table.find(7, 8)).isZero();
    }

    @Test
    void theLabelsOfASmallPushDoNotMakeItLarge() {
        MetricsData.Builder push = MetricsData.newBuilder();
        for (int i = 0; i < 1_000; i++) {
            push.mergeFrom(push(resource(attribute("a", String.valueOf(i))), gauge("g", delta(1, 2, 1L))));
        }
        int size = push.build().getSerializedSize();
        MetricsData converted = fixture.convert(push.build());
        assertThat(size).isLessThan(PushConverter.MAX_LABEL_BYTES);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.RESOURCE_BOUND))
                .isEqualTo(1_000 - converted.getResourceMetricsCount())
                .isPositive();
        int labels = converted.getResourceMetricsList().stream()
                .mapToInt(one -> one.getResource().toBuilder()
                        .removeAttributes(one.getResource().getAttributesCount() - 1)
                        .build()
                        .getSerializedSize())
                .sum();
        assertThat(labels)
                .as("64 KiB, minus a remainder too small for another resource")
                .isBetween(65_536 - labels / converted.getResourceMetricsCount(), 65_536);
    }

    @Test
    void alternatingSchemaUrlsCountAsResources() {
        MetricsData.Builder push = MetricsData.newBuilder();
        for (int i = 0; i < 1_000; i++) {
            push.mergeFrom(push(gauge("g" + i, delta(1, 2, 1L))));
            push.getResourceMetricsBuilder(i).setSchemaUrl("u" + i % 2);
        }
        int size = push.build().getSerializedSize();
        MetricsData converted = fixture.convert(push.build());
        assertThat(size).isLessThan(PushConverter.MAX_LABEL_BYTES);
        assertThat(converted.getSerializedSize()).isBetween(size / 10, size + PushConverter.MAX_LABEL_BYTES);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.RESOURCE_BOUND))
                .isEqualTo(1_000 - converted.getResourceMetricsCount())
                .isPositive();
    }

    @Test
    void aPushWithTooManyResourcesIsTruncated() {
        // This is longer than the labels, which are bounded by the length of the push.
        String longValue = "x".repeat(500);
        MetricsData.Builder push = MetricsData.newBuilder();
        for (int i = 0; i < 1_100; i++) {
            push.mergeFrom(push(resource(attribute("a", longValue + i)), gauge("g", delta(1, 2, 1L))));
        }
        MetricsData converted = fixture.convert(push.build());
        assertThat(converted.getResourceMetricsCount()).isEqualTo(PushConverter.MAX_RESOURCES);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.RESOURCE_BOUND))
                .isEqualTo(1_100 - PushConverter.MAX_RESOURCES);
    }

    @Test
    void aHugePushInAnyFormRetainsNoLargeBuffers() throws Exception {
        MetricsData small = push(gauge("g", delta(1, 2, 1L)), counter("c", delta(1, 2, 1L)));
        fixture.convert(small);
        long before = heldBytes(fixture.converter());
        ScopeMetrics.Builder giant = ScopeMetrics.newBuilder();
        for (int i = 0; i < 40_000; i++) {
            giant.addMetrics(gauge("g" + i, delta(1, 2, 1L)));
        }
        for (String schemaUrl : new String[] {"", "u"}) {
            fixture.newInstance();
            // The schema URL must come after the metrics.
            ByteString scope = ScopeMetrics.newBuilder()
                    .setSchemaUrl(schemaUrl)
                    .build()
                    .toByteString()
                    .concat(giant.build().toByteString());
            assertThat(metrics(fixture.convert(nested(1, nested(2, scope)).toByteArray())))
                    .hasSize(40_000);
            assertThat(heldBytes(fixture.converter())).isLessThan(before + 10_000);
        }
    }

    private static ByteString nested(int field, ByteString message) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        field,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(message)
                                .build())
                .build()
                .toByteString();
    }

    /** Estimates the size of the arrays that the objects of conversion retain. */
    private static long heldBytes(Object root) throws IllegalAccessException {
        Set<Object> known = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>(List.of(root));
        long bytes = 0;
        while (!open.isEmpty()) {
            Object object = open.pop();
            if (!known.add(object)) {
                continue;
            }
            for (Class<?> type = object.getClass(); !type.getName().startsWith("java."); type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (Modifier.isStatic(field.getModifiers())) {
                        continue;
                    }
                    field.setAccessible(true);
                    Object value = field.get(object);
                    if (value instanceof long[] longs) {
                        bytes += 8L * longs.length;
                    } else if (value instanceof int[] ints) {
                        bytes += 4L * ints.length;
                    } else if (value instanceof byte[] raw) {
                        bytes += raw.length;
                    } else if (value instanceof boolean[] booleans) {
                        bytes += booleans.length;
                    } else if (value instanceof Object[] objects) {
                        bytes += 100L * objects.length;
                    } else if (isOfConversion(value)) {
                        open.push(value);
                    }
                }
            }
        }
        return bytes;
    }

    private static boolean isOfConversion(Object value) {
        return value != null
                && !(value instanceof Enum)
                && value.getClass().getPackageName().matches(".*(convert|otlp)");
    }

    @Test
    void aFullBudgetDropsNewSeriesWhileKnownOnesContinue() {
        StateBudget budget = new StateBudget(100_000, fixture.metrics, () -> 0);
        ClientInstances instances = new ClientInstances(budget, () -> 0, fixture.metrics);
        fixture.instance = instances.pushed(1, 2, fixture.client, 0, false);
        fixture.convert(series(0, 5_000, 1000, 2000));

        long kept = PushConverter.series(instances);
        assertThat(budget.bytes()).isBetween(48 * kept, 100_000L);
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.STATE_FULL))
                .isEqualTo(5_000 - kept);
        assertThat(totals(fixture.convert(series(0, 5_000, 2000, 3000))))
                .hasSize((int) kept)
                .containsOnly("2");

        instances.release(fixture.instance);
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void seriesExpireAfterAnHourAndReleaseTheirMemory() {
        fixture.convert(series(0, 1_000, 1000, 2000));
        long bytes = fixture.instances.budget().bytes();
        fixture.pass(60, TimeUnit.MINUTES);
        fixture.convert(series(999, 1_000, 2000, 3_600_000));
        assertThat(fixture.series()).isEqualTo(1_000);

        fixture.pass(1, TimeUnit.MINUTES);
        fixture.convert(series(999, 1_000, 3_600_000, 3_660_000));

        assertThat(fixture.series()).isEqualTo(1);
        assertThat(fixture.instances.budget().bytes()).isLessThan(bytes - 48 * 999);
        assertThat(totals(fixture.convert(series(999, 1_000, 3_660_000, 3_670_000))))
                .containsExactly("4");
    }
}
