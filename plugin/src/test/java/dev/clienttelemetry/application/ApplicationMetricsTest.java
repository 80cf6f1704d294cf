/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.metrics.Instrument;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ApplicationMetricsTest {
    private static final Attributes NONE = Attributes.empty();
    private static final Attributes GROUP = Attributes.of(AttributeKey.stringKey("group_id"), "demo-group");
    private static final Attributes GROUP_AND_TOPIC =
            GROUP.toBuilder().put("topic", "t1").build();
    private static final String FETCH = "org.apache.kafka.consumer.fetch.manager.";

    private final ApplicationFixture fixture = new ApplicationFixture();

    @Test
    void aCounterIsTheSumOfAllInstancesAndStartsAtZero() {
        fixture.push(fixture.instance("app"), new Push(1).delta("c", 5));
        fixture.push(fixture.instance("app"), new Push(1).delta("c", 7));
        fixture.endInterval();
        fixture.push(fixture.instance("app"), new Push(1).delta("c", 1));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 13.0, 13.0);
    }

    @Test
    void aGaugeHasMinimumMaximumAverageAndSamplesOfTheInterval() {
        ClientInstance first = fixture.instance("app");
        fixture.push(first, new Push(1).gauge("g", -3));
        fixture.push(first, new Push(2).gauge("g", 9));
        fixture.push(fixture.instance("app"), new Push(1).gauge("g", 3));
        fixture.endInterval();
        fixture.endInterval();
        fixture.push(first, new Push(3).gauge("g", 4));
        fixture.endInterval();

        assertThat(fixture.sent("g.min", NONE)).containsExactly(-3.0, 4.0);
        assertThat(fixture.sent("g.max", NONE)).containsExactly(9.0, 4.0);
        assertThat(fixture.sent("g.avg", NONE)).containsExactly(3.0, 4.0);
        assertThat(fixture.sent("g.samples", NONE)).containsExactly(3.0, 1.0);
        assertThat(fixture.sent("instances", NONE)).containsExactly(2.0, 2.0, 2.0);
    }

    @Test
    void ofARecordedConsumerPushTheNamesWithAndWithoutATopicCountOnce() {
        fixture.push(fixture.instance("app"), Push.recorded("java-4.4.0-consumer-1"));
        fixture.endInterval();
        fixture.endInterval();

        for (String name : List.of("bytes.consumed.total", "records.consumed.total")) {
            assertThat(fixture.sent(FETCH + name, GROUP)).isEmpty();
            assertThat(fixture.sent(FETCH + name, GROUP_AND_TOPIC)).hasSize(2);
        }
        assertThat(fixture.sent(FETCH + "records.consumed.total", GROUP_AND_TOPIC))
                .containsExactly(0.0, 12_900.0);
        for (String name : List.of(
                "bytes.consumed.rate",
                "records.consumed.rate",
                "fetch.size.avg",
                "fetch.size.max",
                "records.per.request.avg",
                "records.lag.max",
                "records.lead.min")) {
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
    void withoutTheTopicTheFinerFormGivesTheTotalOnce() {
        fixture.attributes = List.of();
        fixture.push(fixture.instance("app"), Push.recorded("java-4.4.0-consumer-1"));
        fixture.push(fixture.instance("app"), new Push(1).delta(FETCH + "records.consumed.total", 3));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent(FETCH + "records.consumed.total", NONE)).containsExactly(0.0, 12_903.0);
    }

    @Test
    void theFinerFormCountsAlsoIfItIsNotANumber() {
        fixture.push(fixture.instance("app"), new Push(1).gauge("g", 1).gauge("g", Double.NaN, "topic", "t"));
        fixture.endInterval();

        assertThat(fixture.sent("g.samples", NONE)).isEmpty();
    }

    @Test
    void theResourceHasTheLabelsAndAnIdOfApplicationAndBroker() {
        fixture.push(fixture.instance("a/b%"), new Push(1).delta("c", 1));
        MetricData metric = fixture.endInterval().get(0);

        assertThat(metric.getResource().getAttributes())
                .isEqualTo(Attributes.builder()
                        .put("client_id", "a/b%")
                        .put("principal", "User:alice")
                        .put("broker_id", "3")
                        .put("service.name", "a/b%")
                        .put("service.instance.id", "a%2Fb%25/User:alice/3")
                        .build());
    }

    @Test
    void everyNameBeginsWithThePrefixAndNoneIsAClientsName() {
        fixture.histograms = List.of("org.apache.kafka.consumer.poll");
        fixture.push(fixture.instance("app"), Push.recorded("java-4.4.0-consumer-1"));
        List<MetricData> sent = fixture.endInterval();

        assertThat(sent).hasSizeGreaterThan(100).allSatisfy(metric -> assertThat(metric.getName())
                .startsWith("kafka.application."));
    }

    @Test
    void aRepeatedPushCountsOnceAndAnyOtherInFull() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new Push(100).delta("c", 5));
        fixture.push(instance, new Push(100).delta("c", 5));
        // A clock that was set back, and another push at the same time.
        fixture.push(instance, new Push(50).delta("c", 5));
        fixture.push(instance, new Push(50).delta("c", 6));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 16.0);
        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.REPEAT))
                .isEqualTo(1);
    }

    @Test
    void whatCannotBeAddedUpIsLeftOutAndCounted() {
        Push push = new Push(1)
                .delta("negative", -1)
                .delta("infinite", Double.POSITIVE_INFINITY)
                .gauge("nan", Double.NaN)
                .delta("org.apache.kafka.stream.state.number.open.files", 3)
                .delta("", 1)
                .delta("x".repeat(1025), 1)
                .metric(Push.metric("cumulative")
                        .setSum(Sum.newBuilder()
                                .setAggregationTemporalityValue(2)
                                .setIsMonotonic(true)
                                .addDataPoints(new Push(1).point(1)))
                        .build())
                .metric(Push.metric("falling")
                        .setSum(Sum.newBuilder()
                                .setAggregationTemporalityValue(1)
                                .addDataPoints(new Push(1).point(1)))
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
                ApplicationDropReason.FALLING_TOTAL,
                ApplicationDropReason.NO_NAME,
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
        fixture.push(fixture.instance("app"), new Push(1).delta("a.b", 1).delta("b", 2));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("a.b", NONE)).isEmpty();
        assertThat(fixture.sent("b", NONE)).containsExactly(0.0, 2.0);
    }

    @Test
    void anApplicationIsSentOnceMoreAfterItsLastInstanceAndServedForFiveMinutes() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new Push(1).delta("c", 1));
        fixture.endInterval();
        fixture.endInterval();
        fixture.terminate(instance, new Push(2).delta("c", 4));

        assertThat(fixture.endInterval()).isNotEmpty();
        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 1.0, 5.0);
        assertThat(fixture.sent("instances", NONE)).containsExactly(1.0, 1.0, 0.0);
        for (int minute = 1; minute < 5; minute++) {
            assertThat(fixture.endInterval()).isEmpty();
            assertThat(ApplicationFixture.values(fixture.applications().scrape())
                            .values())
                    .contains(5.0);
        }
        fixture.endInterval();
        assertThat(fixture.applications().scrape()).isEmpty();
        assertThat(fixture.applications().size()).isZero();
        assertThat(fixture.applications().series()).isZero();
    }

    @Test
    void aSeriesThatIsNewWhenTheLastInstanceEndsIsSentAtZeroAndThenInFull() {
        fixture.terminate(fixture.instance("app"), new Push(2).delta("c", 4));
        fixture.endInterval();
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 4.0);
    }

    @Test
    void anApplicationThatReturnsWhileItIsServedGoesOn() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new Push(1).delta("c", 1));
        fixture.endInterval();
        fixture.terminate(instance, new Push(2).delta("c", 1));
        fixture.endInterval();
        fixture.endInterval();
        fixture.push(fixture.instance("app"), new Push(3).delta("c", 1));
        fixture.endInterval();

        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 2.0, 3.0);
    }

    @Test
    void aPushThatComesAfterItsInstanceEndedCountsAndLeavesNoMemberBehind() {
        ClientInstance instance = fixture.instance("app");
        fixture.push(instance, new Push(1).delta("c", 1));
        fixture.input().left(instance);
        fixture.push(instance, new Push(2).delta("c", 2));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 3.0);
        assertThat(fixture.endInterval()).isEmpty();
    }

    @Test
    void anInstanceWhoseClientChangesMovesToItsNewApplication() {
        ClientInstance instance = fixture.instance("before");
        fixture.push(instance, new Push(1).delta("c", 1));
        fixture.input()
                .add(
                        instance,
                        ApplicationFixture.client("after"),
                        new Push(2).delta("c", 2).bytes());
        List<MetricData> sent = fixture.endInterval();

        assertThat(instances(sent)).containsExactlyInAnyOrderEntriesOf(Map.of("before", 0L, "after", 1L));
    }

    @Test
    void beyondTheBoundInstancesCountAsOther() {
        fixture.max = 2;
        for (int i = 0; i < 10; i++) {
            fixture.push(fixture.instance("app-" + i), new Push(1).delta("c", 1));
        }
        List<MetricData> sent = fixture.endInterval();

        assertThat(instances(sent)).containsExactlyInAnyOrderEntriesOf(Map.of("app-0", 1L, "app-1", 1L, "other", 8L));
        assertThat(fixture.metrics
                        .counter(Instrument.APPLICATION_OTHER_INSTANCES)
                        .total())
                .isEqualTo(8);
    }

    @Test
    void aClientThatChangesItsIdWithEachPushIsBoundedAndEndsWithoutATrace() {
        fixture.max = 10;
        ClientInstance hostile = fixture.instance("id-0");
        for (int i = 1; i <= 5000; i++) {
            fixture.input()
                    .add(
                            hostile,
                            ApplicationFixture.client("id-" + i),
                            new Push(i).delta("c", 1).bytes());
            if (i % 100 == 0) {
                fixture.endInterval();
                assertThat(fixture.applications().size()).isLessThanOrEqualTo(11);
            }
        }
        fixture.input().left(hostile);
        assertThat(fixture.sent.keySet())
                .extracting(ApplicationFixture.Series::application)
                .anyMatch(application -> application.contains("client_id=other"));
        for (int minute = 0; minute < 8; minute++) {
            fixture.endInterval();
        }

        assertThat(fixture.applications().size()).isZero();
        assertThat(fixture.applications().series()).isZero();
        double increase = fixture.sent.entrySet().stream()
                .filter(series -> series.getKey().name().equals("kafka.application.c"))
                .mapToDouble(series -> ApplicationFixture.increase(series.getValue()))
                .sum();
        assertThat(increase).isEqualTo(5000);
    }

    @Test
    void instancesLeaveTheApplicationOfTheRestWhenThereIsRoom() {
        fixture.max = 1;
        ClientInstance first = fixture.instance("first");
        ClientInstance late = fixture.instance("late");
        fixture.push(first, new Push(1).delta("c", 1));
        fixture.push(late, new Push(1).delta("c", 1));
        assertThat(instances(fixture.endInterval())).containsOnlyKeys("first", "other");
        fixture.endInterval();
        fixture.terminate(first, new Push(2).delta("c", 1));
        for (int minute = 0; minute < 6; minute++) {
            fixture.endInterval();
        }
        fixture.push(late, new Push(2).delta("c", 2));

        assertThat(instances(fixture.endInterval()))
                .containsExactlyInAnyOrderEntriesOf(Map.of("late", 1L, "other", 0L));
        fixture.endInterval();
        assertThat(fixture.sent("c", NONE)).contains(2.0);
    }

    /** A thousand instances a minute, each of which lives for two pushes. */
    @Test
    void instancesThatComeAndGoLeaveNothingBehind() {
        List<ClientInstance> silent = new ArrayList<>();
        for (int minute = 0; minute < 30; minute++) {
            for (int i = 0; i < 1000; i++) {
                ClientInstance instance = fixture.instance("app-" + i % 5);
                fixture.push(instance, new Push(1).delta("c", 1, "thread_id", instance.idText()));
                if (i % 2 == 0) {
                    fixture.terminate(instance, new Push(2).delta("c", 1));
                }
            }
            fixture.instances.expire(ended -> {
                fixture.input().left(ended);
                silent.add(ended);
            });
            fixture.endInterval();
            assertThat(fixture.applications().series()).isEqualTo(5);
            // Three push intervals of a minute, and the one that goes on.
            assertThat(fixture.instances.size()).isLessThanOrEqualTo(4 * 500);
        }
        assertThat(silent).hasSizeGreaterThan(12_000);
        fixture.nanos += TimeUnit.MINUTES.toNanos(4);
        fixture.instances.expire(fixture.input()::left);
        assertThat(instances(fixture.endInterval())).hasSize(5).allSatisfy((application, count) -> assertThat(count)
                .isZero());

        assertThat(fixture.endInterval()).isEmpty();
        fixture.nanos += TimeUnit.MINUTES.toNanos(5);
        fixture.endInterval();
        assertThat(fixture.applications().size()).isZero();
    }

    /** So that a gRPC server takes it. */
    @Test
    void anApplicationWithManySeriesIsSentInSeveralBatches() {
        ClientInstance instance = fixture.instance("app");
        Push push = new Push(1);
        for (int i = 0; i < 4000; i++) {
            push.gauge("g", 1, "topic", "t" + i);
        }
        fixture.push(instance, push);
        fixture.applications().advance();
        List<Integer> sizes = new ArrayList<>();
        fixture.applications()
                .collect((key, batch) ->
                        sizes.add(ApplicationFixture.values(batch).size()));

        assertThat(sizes).allMatch(size -> size <= 3000);
        assertThat(sizes.stream().mapToInt(Integer::intValue).sum()).isEqualTo(4 * 4000 + 1);
    }

    @Test
    void anApplicationThatEndedMakesRoomForANewOneWhenItsLastValuesWereSent() {
        fixture.max = 1;
        fixture.terminate(fixture.instance("old"), new Push(1).delta("c", 1));
        fixture.endInterval();
        fixture.endInterval();
        fixture.endInterval();
        fixture.push(fixture.instance("new"), new Push(1).delta("c", 1));

        assertThat(instances(fixture.endInterval())).containsExactlyEntriesOf(Map.of("new", 1L));
    }

    @Test
    void clientsWhoseIdIsOtherShareTheApplicationOfTheRest() {
        fixture.labels = Set.of(Label.CLIENT_ID);
        fixture.max = 1;
        for (String clientId : List.of("app", "other", "late")) {
            fixture.push(fixture.instance(clientId), new Push(1).delta("c", 1));
        }

        assertThat(instances(fixture.endInterval())).containsExactlyInAnyOrderEntriesOf(Map.of("app", 1L, "other", 2L));
    }

    @Test
    void seriesBeyondTheBoundAreLeftOutAndCounted() {
        fixture.seriesMax = 3;
        ClientInstance instance = fixture.instance("app");
        for (int i = 0; i < 10; i++) {
            fixture.push(instance, new Push(i).delta("c", 1, "topic", "t" + i));
        }
        fixture.push(instance, new Push(20).delta("c", 1, "topic", "t2"));
        fixture.endInterval();
        fixture.endInterval();

        assertThat(fixture.applications().series()).isEqualTo(3);
        assertThat(fixture.sent("c", Attributes.of(AttributeKey.stringKey("topic"), "t2")))
                .containsExactly(0.0, 2.0);
        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.SERIES_BOUND))
                .isEqualTo(7);
    }

    @Test
    void aListedGaugeIsADistributionInWhichNegativeValuesCountAsZero() {
        fixture.histograms = List.of(FETCH + "preferred.read.replica", "g");
        fixture.push(fixture.instance("app"), Push.recorded("java-4.4.0-consumer-1"));
        ClientInstance instance = fixture.instance("app");
        for (int i = 1; i <= 1000; i++) {
            fixture.push(instance, new Push(i).gauge("g", i));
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
    void deltaTemporalityGivesWhatWasAddedInTheInterval() {
        fixture.delta = true;
        fixture.histograms = List.of("g");
        ClientInstance instance = fixture.instance("app");
        List<Long> counts = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            fixture.push(instance, new Push(i).delta("c", i).gauge("g", i));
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

        assertThat(fixture.sent("c", NONE)).containsExactly(0.0, 3.0, 3.0);
        assertThat(counts).containsExactly(0L, 2L, 1L);
        assertThat(ApplicationFixture.values(fixture.applications().scrape()).values())
                .contains(6.0);
    }

    @Test
    void anInstanceThatIsNotSelectedIsAddedUpAndNotExported() {
        fixture.export = (instance, client) -> client.clientId().equals("app-1");

        assertThat(fixture.input().add(fixture.instance("app-1"), ApplicationFixture.client("app-1"), new byte[0]))
                .isTrue();
        assertThat(fixture.input().add(fixture.instance("app-2"), ApplicationFixture.client("app-2"), new byte[0]))
                .isFalse();
    }

    private static Map<String, Long> instances(List<MetricData> sent) {
        return sent.stream()
                .filter(metric -> metric.getName().equals("kafka.application.instances"))
                .collect(Collectors.toMap(
                        metric -> metric.getResource().getAttribute(AttributeKey.stringKey("client_id")),
                        metric -> metric.getLongGaugeData()
                                .getPoints()
                                .iterator()
                                .next()
                                .getValue()));
    }

    private static ExponentialHistogramPointData histogram(List<MetricData> sent, String name) {
        return sent.stream()
                .filter(metric -> metric.getName().equals("kafka.application." + name))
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
    void clientsOfOneApplicationShareTheirStrings() {
        ClientInstance first = fixture.instance(new String("app"));
        ClientInstance second = fixture.instance(new String("app"));
        fixture.push(first, new Push(1).delta("c", 1));
        fixture.push(second, new Push(1).delta("c", 1));

        assertThat(second.client()).isEqualTo(ApplicationFixture.client("app"));
        assertThat(second.client().clientId()).isSameAs(first.client().clientId());
    }

    @Test
    void aGaugeIsServedForFiveMinutesAfterItsLastSampleButSentOnce() {
        fixture.push(fixture.instance("app"), new Push(1).gauge("g", 4));
        fixture.endInterval();
        for (int minute = 1; minute <= 5; minute++) {
            fixture.endInterval();
            assertThat(ApplicationFixture.values(fixture.applications().scrape())
                            .values())
                    .contains(4.0);
        }
        fixture.endInterval();

        assertThat(ApplicationFixture.values(fixture.applications().scrape()).values())
                .containsExactly(1.0);
        assertThat(fixture.sent("g.avg", NONE)).hasSize(1);
        assertThat(fixture.sent("g.avg", NONE).get(0)).isCloseTo(4, within(0.0));
        assertThat(TimeUnit.NANOSECONDS.toMinutes(fixture.nanos)).isEqualTo(67);
    }
}
