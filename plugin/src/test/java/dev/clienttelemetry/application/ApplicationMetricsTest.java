/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.metrics.PointDropReason;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationMetricsTest {
    private static final Attributes NONE = Attributes.empty();
    private static final Attributes GROUP = Attributes.of(AttributeKey.stringKey("group_id"), "demo-group");
    private static final Attributes GROUP_AND_TOPIC =
            GROUP.toBuilder().put("topic", "t1").build();
    private static final Attributes SOFTWARE = Attributes.builder()
            .put("client_software_name", "apache-kafka-java")
            .put("client_software_version", "4.4.0")
            .build();
    private static final String FETCH = "org.apache.kafka.consumer.fetch.manager.";

    private final ApplicationFixture fixture = new ApplicationFixture();

    @Test
    void aCounterIsTheSumOfAllInstancesAndStartsAtZero() {
        fixture.push(fixture.instance("app"), new TestPush(1).delta("c", 5));
        fixture.push(fixture.instance("app"), new TestPush(1).delta("c", 7));
        fixture.endInterval();
        fixture.push(fixture.instance("app"), new TestPush(1).delta("c", 1));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 13.0, 13.0);
    }

    @Test
    void aGaugeHasMinimumMaximumAverageAndSamplesOfTheInterval() {
        ClientInstance first = fixture.instance("app");
        fixture.push(first, new TestPush(1).gauge("g", -3));
        fixture.push(first, new TestPush(2).gauge("g", 9));
        fixture.push(fixture.instance("app"), new TestPush(1).gauge("g", 3));
        fixture.endInterval();
        fixture.endInterval();
        fixture.push(first, new TestPush(3).gauge("g", 4));
        fixture.endInterval();

        assertThat(fixture.sent("g.min", NONE)).containsExactly(-3.0, 4.0);
        assertThat(fixture.sent("g.max", NONE)).containsExactly(9.0, 4.0);
        assertThat(fixture.sent("g.avg", NONE)).containsExactly(3.0, 4.0);
        assertThat(fixture.sent("g.samples", NONE)).containsExactly(3.0, 1.0);
        assertThat(fixture.sent("instances", SOFTWARE)).containsExactly(2.0, 0.0, 0.0);
    }

    @Test
    void seriesThatTheStateBudgetRejectsDoNotCountTowardsTheSeriesLimit() {
        fixture.maxBytes = 64 << 10;
        fixture.maxSeries = 1000;
        ClientInstance flooding = fixture.instance("app");

        // A push tries no further series after its first rejection, so each series needs its own push.
        for (int i = 1; i <= fixture.maxSeries; i++) {
            fixture.push(flooding, new TestPush(i).gauge("g", 1, "topic", "t" + i));
        }

        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.STATE_FULL))
                .isPositive();
        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.SERIES_LIMIT))
                .isZero();
    }

    @Test
    void consumerMetricsWithAndWithoutATopicAreCountedOnce() {
        fixture.push(fixture.instance("app"), TestPush.recorded("java-4.4.0-consumer-1"));
        fixture.endInterval();
        fixture.endInterval();

        for (String name : List.of("bytes.consumed.total", "records.consumed.total")) {
            assertThat(fixture.sent(FETCH + name, GROUP)).isEmpty();
            assertThat(fixture.sent(FETCH + name, GROUP_AND_TOPIC)).hasSize(2);
        }
        assertThat(fixture.sent(FETCH + "records.consumed.total", GROUP_AND_TOPIC))
                .containsExactly(0.0, 12_900.0);
        for (String name :
                List.of("bytes.consumed.rate", "records.consumed.rate", "fetch.size.avg", "records.per.request.avg")) {
            assertThat(fixture.sent(FETCH + name + ".samples", GROUP)).as(name).isEmpty();
            assertThat(fixture.sent(FETCH + name + ".samples", GROUP_AND_TOPIC))
                    .as(name)
                    .containsExactly(1.0);
        }
        assertThat(fixture.sent(FETCH + "fetch.total", GROUP)).containsExactly(0.0, 258.0);
        assertThat(fixture.metrics.applicationPointsDropped().total())
                .isEqualTo(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.NAN_GAUGE));
    }

    @Test
    void withoutTheTopicAttributeTheTotalComesFromTheFinerForm() {
        fixture.attributes = List.of();
        fixture.push(fixture.instance("app"), TestPush.recorded("java-4.4.0-consumer-1"));
        fixture.push(fixture.instance("app"), new TestPush(1).delta(FETCH + "records.consumed.total", 3));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent(FETCH + "records.consumed.total", NONE)).containsExactly(0.0, 12_903.0);
    }

    @Test
    void theFinerFormIsPreferredEvenIfItIsNaN() {
        fixture.push(fixture.instance("app"), new TestPush(1).gauge("g", 1).gauge("g", Double.NaN, "topic", "t"));
        fixture.endInterval();

        assertThat(fixture.sent("g.samples", NONE)).isEmpty();
    }

    @Test
    void theResourceHasTheLabelsAndAnIdOfApplicationClusterAndBroker() {
        fixture.push(fixture.instance("a/b%"), new TestPush(1).delta("c", 1));
        MetricData metric = fixture.endInterval().get(0);

        assertThat(metric.getResource().getAttributes())
                .isEqualTo(Attributes.builder()
                        .put("client_application", "a/b%")
                        .put("cluster_id", "cluster-1")
                        .put("principal", "User:alice")
                        .put("broker_id", "3")
                        .put("service.name", "a/b%")
                        .put("service.instance.id", "a%2Fb%25/User:alice/cluster-1/3")
                        .build());
    }

    @Test
    void aRepeatedPushCountsOnceAndAnyOtherInFull() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(100).delta("c", 5));
        fixture.push(instance, new TestPush(100).delta("c", 5));
        assertThat(fixture.metrics.pointsDropped().total(PointDropReason.REPEAT))
                .isEqualTo(1);
        // The clock was set back, so a different push has the same time.
        fixture.push(instance, new TestPush(50).delta("c", 5));
        fixture.push(instance, new TestPush(50).delta("c", 6));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 16.0);
    }

    @Test
    void invalidPointsAreDroppedAndCounted() {
        TestPush push = new TestPush(1)
                .delta("negative", -1)
                .delta("infinite", Double.POSITIVE_INFINITY)
                .gauge("nan", Double.NaN)
                .delta("org.apache.kafka.stream.state.number.open.files", 3)
                .delta("", 1)
                .delta("x".repeat(1024), 1, "topic", "t")
                .metric(TestPush.metric("cumulative")
                        .setSum(Sum.newBuilder()
                                .setAggregationTemporalityValue(2)
                                .setIsMonotonic(true)
                                .addDataPoints(new TestPush(1).point(1)))
                        .build())
                .metric(TestPush.metric("falling")
                        .setSum(Sum.newBuilder()
                                .setAggregationTemporalityValue(1)
                                .addDataPoints(new TestPush(1).point(1)))
                        .build());
        fixture.push(fixture.instance("app"), push);
        fixture.endInterval();

        assertThat(fixture.sent.keySet())
                .map(ApplicationFixture.Series::name)
                .containsExactly("kafka.application.instances");
        for (ApplicationDropReason reason : List.of(
                ApplicationDropReason.NEGATIVE_DELTA,
                ApplicationDropReason.NON_FINITE,
                ApplicationDropReason.NAN_GAUGE,
                ApplicationDropReason.TOO_LONG,
                ApplicationDropReason.OTHER_KIND,
                ApplicationDropReason.NOT_DELTA)) {
            assertThat(fixture.metrics.applicationPointsDropped().total(reason))
                    .as("%s", reason)
                    .isEqualTo(1);
        }
    }

    @Test
    void excludedNamesAreLeftOut() {
        fixture.excluded = List.of("a.");
        fixture.push(fixture.instance("app"), new TestPush(1).delta("a.b", 1).delta("b", 2));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("a.b.total", NONE)).isEmpty();
        assertThat(fixture.sent("b.total", NONE)).containsExactly(0.0, 2.0);
    }

    @Test
    void anApplicationExpiresAnHourAfterItsLastPush() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 1));
        fixture.endInterval();
        fixture.terminate(instance, new TestPush(2).delta("c", 4));
        for (int minute = 0; minute < 61; minute++) {
            fixture.endInterval();
        }

        assertThat(fixture.sent("c.total", NONE))
                .hasSize(61)
                .startsWith(0.0, 5.0)
                .endsWith(5.0);
        assertThat(fixture.sent("instances", SOFTWARE)).containsExactly(1.0, 0.0, 0.0, 0.0, 0.0, 0.0);
        assertThat(fixture.scrape()).isEmpty();
        assertThat(fixture.applications().size()).isZero();
    }

    @Test
    void anInstanceStillCountsAfterAFailedConversion() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 1));
        fixture.failConversion(instance);
        fixture.push(instance, new TestPush(2).delta("c", 1));
        fixture.endInterval();

        assertThat(fixture.sent("instances", SOFTWARE)).containsExactly(1.0);
    }

    @Test
    void anUpgradeChangesOnlyTheAttributesOfTheInstanceCount() {
        fixture.terminate(
                fixture.instance(
                        Client.of("app-1", "apache-kafka-java", "3.9.0").withPrincipal("User:alice")),
                new TestPush(1).delta("c", 1));
        fixture.endInterval();
        fixture.push(fixture.instance("app-2"), new TestPush(1).delta("c", 1));
        fixture.endInterval();

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 2.0);
        assertThat(fixture.sent("instances", SOFTWARE)).containsExactly(1.0);
        assertThat(fixture.sent).hasSize(3);
    }

    @Test
    void aSeriesThatIsNewWhenTheLastInstanceEndsIsSentAtZeroAndThenInFull() {
        fixture.terminate(fixture.instance("app"), new TestPush(2).delta("c", 4));
        fixture.endInterval();
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 4.0, 4.0);
    }

    @Test
    void anApplicationThatReturnsBeforeItExpiresContinuesItsSeries() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 1));
        fixture.endInterval();
        fixture.terminate(instance, new TestPush(2).delta("c", 1));
        fixture.endInterval();
        fixture.endInterval();
        fixture.push(fixture.instance("app"), new TestPush(3).delta("c", 1));
        fixture.endInterval();

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 2.0, 2.0, 3.0);
    }

    @Test
    void aPushAfterItsInstanceEndedIsCountedAndLeaksNoMember() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new TestPush(1).delta("c", 1));
        fixture.end(instance);
        fixture.push(instance, new TestPush(2).delta("c", 2));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 3.0);
        assertThat(fixture.sent("instances", SOFTWARE)).containsOnly(0.0);
    }

    /** The queue keeps the order only between items with equal keys. */
    @Test
    void anApplicationThatReturnsOnAnotherAddressHasTheSameItemKey() {
        List<Object> keys = new ArrayList<>();
        for (String address : List.of("192.0.2.1", "192.0.2.2")) {
            Client client = new Client("job", "java", "4", address, "1", "User:ANONYMOUS", null, null);
            fixture.terminate(fixture.instance(client), new TestPush(1).delta(FETCH + "fetch.total", 1));
            fixture.applications().advance();
            fixture.applications().collect((key, item) -> keys.add(key));
            fixture.skipMinutes(62);
        }

        assertThat(keys.get(1)).isEqualTo(keys.get(0)).hasSameHashCodeAs(keys.get(0));
    }

    /** The batches must be small enough for a gRPC server to accept them. */
    @Test
    void anApplicationWithManySeriesIsSentInSeveralBatches() {
        ClientInstance instance = fixture.instance("app");
        TestPush push = new TestPush(1);
        for (int i = 0; i < 4000; i++) {
            push.gauge("g", 1, "topic", "t" + i);
        }
        fixture.push(instance, push);
        fixture.applications().advance();
        List<Integer> sizes = new ArrayList<>();
        fixture.applications()
                .collect((key, batch) ->
                        sizes.add(ApplicationFixture.values(batch).size()));

        assertThat(sizes).allMatch(size -> size <= 1000);
        assertThat(sizes.stream().mapToInt(Integer::intValue).sum()).isEqualTo(4 * 4000 + 1);
    }

    @Test
    void aListedGaugeIsADistributionInWhichNegativeValuesCountAsZero() {
        fixture.histograms = List.of(FETCH + "preferred.read.replica", "g");
        fixture.push(fixture.instance("app"), TestPush.recorded("java-4.4.0-consumer-1"));
        ClientInstance instance = fixture.instance("app");
        for (int i = 1; i <= 1000; i++) {
            fixture.push(instance, new TestPush(i).gauge("g", i));
        }
        fixture.endInterval();
        List<MetricData> sent = fixture.endInterval();

        ExponentialHistogramPointData replica = histogram(sent, FETCH + "preferred.read.replica");
        assertThat(replica.getCount()).isEqualTo(1);
        assertThat(replica.getZeroCount()).isEqualTo(1);
        assertThat(replica.getSum()).isZero();
        ExponentialHistogramPointData point = histogram(sent, "g");
        assertThat(point.getScale()).isEqualTo(3);
        assertThat(point.getCount()).isEqualTo(1000);
        assertThat(point.getSum()).isEqualTo(500_500);
        for (double quantile : new double[] {0.01, 0.5, 0.9, 0.99}) {
            double exact = 1000 * quantile;
            assertThat(quantile(point, quantile)).isBetween(exact * 0.999, exact * Math.pow(2, 1 / 8.0));
        }
    }

    @Test
    void valuesOutsideOfTheRangeOfAHistogramCountInItsFirstAndLastBucket() {
        assertThat(Buckets.bucketOf(Double.MIN_VALUE)).isZero();
        assertThat(Buckets.bucketOf(Math.pow(2, -10))).isZero();
        assertThat(Buckets.bucketOf(Math.pow(2, 36))).isEqualTo(Buckets.COUNT - 1);
        assertThat(Buckets.bucketOf(Double.MAX_VALUE)).isEqualTo(Buckets.COUNT - 1);
        for (double value = 0.001; value < 6e10; value *= 1.01) {
            int index = Buckets.FIRST_INDEX + Buckets.bucketOf(value);
            assertThat(value)
                    .isGreaterThan(Math.pow(2, index / 8.0) * (1 - 1e-12))
                    .isLessThanOrEqualTo(Math.pow(2, (index + 1) / 8.0) * (1 + 1e-12));
        }
    }

    @Test
    void deltaTemporalityExportsTheIncreaseOfTheInterval() {
        fixture.delta = true;
        fixture.histograms = List.of("g");
        ClientInstance instance = fixture.instance("app");
        List<Long> counts = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            fixture.push(instance, new TestPush(i).delta("c", i).gauge("g", i));
            List<MetricData> sent = fixture.endInterval();
            counts.add(histogram(sent, "g").getCount());
            assertThat(sent)
                    .filteredOn(metric -> metric.getType() == MetricDataType.DOUBLE_SUM)
                    .allSatisfy(metric -> {
                        assertThat(metric.getDoubleSumData().getAggregationTemporality())
                                .isEqualTo(AggregationTemporality.DELTA);
                        assertThat(metric.getDoubleSumData().getPoints())
                                .allSatisfy(point ->
                                        assertThat(point.getStartEpochNanos()).isLessThan(point.getEpochNanos()));
                    });
        }

        assertThat(fixture.sent("c.total", NONE)).containsExactly(0.0, 3.0, 3.0);
        assertThat(counts).containsExactly(0L, 2L, 1L);
        assertThat(fixture.scrape().values()).contains(6.0);
    }

    private static ExponentialHistogramPointData histogram(List<MetricData> sent, String name) {
        return sent.stream()
                .filter(metric -> metric.getName().equals("kafka.application." + name + ".histogram"))
                .findFirst()
                .orElseThrow()
                .getExponentialHistogramData()
                .getPoints()
                .iterator()
                .next();
    }

    /** Returns the upper bound of the bucket that a quantile is in. */
    private static double quantile(ExponentialHistogramPointData point, double quantile) {
        double rank = quantile * point.getCount() - point.getZeroCount();
        int index = point.getPositiveBuckets().getOffset();
        for (long count : point.getPositiveBuckets().getBucketCounts()) {
            rank -= count;
            index++;
            if (rank <= 0) {
                break;
            }
        }
        return Math.pow(2, index / 8.0);
    }

    @Test
    void aGaugeKeepsItsValueUntilItsClientMissesAPush() {
        fixture.push(
                fixture.instances().pushed(1, 1, ApplicationFixture.client("app"), 300_000, false),
                new TestPush(1).gauge("g", 4));
        for (int minute = 0; minute < 10; minute++) {
            assertThat(ApplicationFixture.values(fixture.endInterval())).isEqualTo(fixture.scrape());
        }

        assertThat(fixture.sent("g.avg", NONE)).hasSize(7).containsOnly(4.0);
    }

    @Test
    void theRecordsOfADottedTopicCountOnce() {
        String records = "org.apache.kafka.consumer.fetch.manager.records.consumed.total";
        fixture.attributes = List.of();
        fixture.push(
                fixture.instance("orders"),
                new TestPush(1)
                        .delta(records, 1000)
                        .delta(records, 1000, "topic", "a.v1")
                        .delta(records, 1000, "topic", "a_v1"));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent(records, Attributes.empty())).endsWith(1000.0);
    }
}
