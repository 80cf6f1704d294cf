/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.TopicNames;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Selection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupsTest {
    private static final long T = 1_800_000_000_000L;

    private final FleetHistory fleet =
            new FleetHistory(new FleetSettings(Duration.ofMinutes(10), 1 << 20, record -> false));

    private void push(String clientId, String memberKey, String memberId) {
        fleet.add(Records.of(1, clientId)
                .at(
                        T - 1,
                        PushBytes.cumulative(1, T)
                                .resource("group_id", "g")
                                .resource(memberKey, memberId)
                                .with(Signal.ASSIGNED_PARTITIONS, 1)
                                .with(Signal.LAG, 0, "topic", "t", "partition", "0")
                                .bytes()));
    }

    private Group sample(long timeMs, String topicId, long end, long committed, String... members) {
        fleet.add(new Samples()
                .topic("t", topicId, end)
                .group("g", "t", List.of(members), committed)
                .at(timeMs));
        return fleet.snapshot(timeMs).groups().get("g");
    }

    @ParameterizedTest
    @ValueSource(strings = {"group_member_id", "member_id"})
    void lagComesFromTheClusterEvenIfTheMemberPushesZero(String memberKey) {
        push("billing", memberKey, "a");

        Group group = sample(T, "id", 3900, 100, "a");

        assertThat(group.application().name()).isEqualTo("billing");
        assertThat(fleet.snapshot(T).instances().get(Records.id(1)).load().lag())
                .isEqualTo(3800);
    }

    @Test
    void aMemberThatIsProcessingOneLargeFetchHasARateAfterOneSample() {
        for (int minute = 0; minute < 2; minute++) {
            long timeMs = T + 60_000L * (minute - 1);
            fleet.add(Records.of(1, "billing")
                    .at(
                            timeMs,
                            PushBytes.cumulative(1, timeMs)
                                    .resource("group_id", "g ")
                                    .resource("group_member_id", "a")
                                    .with(Signal.RECORDS_CONSUMED, 0)
                                    .with(Signal.LAG, 5000, "topic", "t", "partition", "0")
                                    .with(Signal.LEAD, 600 * minute, "topic", "t", "partition", "0")
                                    .bytes()));
        }
        sample(T, "id", 9000, 600, "a");

        assertThat(fleet.snapshot(T).instances().get(Records.id(1)).load().consumed())
                .isEqualTo(10);
    }

    @Test
    void memberThatRejoinedKeepsItsInstance() {
        push("g-0", "member_id", "a");
        sample(T, "id", 0, 0, "a");

        Group group = sample(T + 5_000, "id", 0, 0, "b");

        assertThat(group.members())
                .extracting(Member::id, Member::instanceId)
                .containsExactly(tuple("b", Records.id(1)));
        assertThat(group.formerMembers())
                .extracting(Member::id, Member::lastSeenMs)
                .containsExactly(tuple("a", T));
    }

    @Test
    void timeLagIsUnknownUntilTheSamplesCoverTheOffset() {
        assertThat(sample(T, "id", 100, 50).lagSeconds()).isNaN();
        for (int second = 10; second < 1800; second += 10) {
            sample(T + second * 1000L, "id", 100 + second * 10L, 150);
        }

        GroupPartition partition =
                sample(T + 1_800_000, "id", 18_100, 150).partitions().get(0);

        assertThat(partition.lagSeconds()).isCloseTo(1795, within(1.0));
        assertThat(partition.committedSinceMs()).isEqualTo(T + 10_000);
    }

    @Test
    void recreatedTopicStartsANewHistory() {
        sample(T, "old", 1000, 900);

        GroupPartition partition = sample(T + 5_000, "new", 10, 5).partitions().get(0);

        assertThat(partition.log().end().values()).containsExactly(10.0);
        assertThat(partition.committed().values()).containsExactly(5.0);
    }

    @Test
    void groupsKeepTheirHistoryIfTheyAreNotSampled() {
        sample(T, "id", 10, 5);
        fleet.add(ClusterSample.failed(T + 1, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "away")));
        fleet.add(new ClusterSample(T + 2, Set.of("g"), List.of(), Set.of("t"), List.of(), List.of(), List.of(), null));

        assertThat(sample(T + 3, "id", 20, 5).partitions().get(0).lag().values())
                .containsExactly(5.0, 15.0);
    }

    @Test
    void aTopicThatCannotBeDescribedIsNotMistakenForOneWithoutCommits() {
        ClusterSample sample = new Samples().group("g", "secret", List.of("a")).at(T);
        fleet.add(new ClusterSample(
                T, sample.groupIds(), sample.groups(), Set.of("secret"), List.of(), List.of(), List.of(), null));

        assertThat(fleet.snapshot(T).groups().get("g").partitions()).isEmpty();
        assertThat(fleet.snapshot(T).groups().get("g").unknownTopics()).containsExactly("secret");
    }

    @Test
    void emptyGroupsAreEvictedFirst() {
        Samples samples = new Samples().topic("t", "id", 1).group("live", "t", List.of("a"), 0);
        IntStream.range(0, 5_000).forEach(i -> samples.group("empty" + i, "t", List.of(), 0));

        fleet.add(samples.at(T));

        assertThat(fleet.snapshot(T).groups()).containsKey("live");
        assertThat(fleet.snapshot(T).coverage().bytes()).isLessThan(1 << 20);
    }

    /** A console with 1 GiB of heap and 100,000 partitions has a slightly larger budget for each. */
    @Test
    void partitionsWithAFullHistoryFitFourKibibytesOfBudgetEach() {
        int partitions = 256;
        for (long sample = 0; sample < 45; sample++) {
            long[] ends =
                    LongStream.range(1000 * sample, 1000 * sample + partitions).toArray();
            long[] commits = LongStream.of(ends).map(end -> end / 2).toArray();
            fleet.add(new Samples()
                    .topic("t", "id", ends)
                    .group("g", "t", List.of("a"), commits)
                    .at(T + 15_000 * sample));
        }

        Coverage coverage = fleet.snapshot(T + 15_000 * 45).coverage();

        assertThat(coverage.evicted()).isZero();
        // The end offset, the committed offset and the lag each have at least 27 values.
        assertThat(coverage.bytes()).isGreaterThan(partitions * 3L * 27 * Double.BYTES);
    }

    @Test
    void underscoresAreMappedBackOnlyIfExactlyOneTopicMatches() {
        TopicNames names = new TopicNames(List.of("orders.v1", "a.b_c", "a_b.c", "x.y", "x_y"), Selection.ALL.topics());

        assertThat(Stream.of("orders_v1", "orders.v1", "a_b_c", "x_y", "gone_1").map(names::resolve))
                .containsExactly("orders.v1", "orders.v1", "a_b_c", "x_y", "gone_1");
    }
}
