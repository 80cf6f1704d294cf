/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.MetricValue;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.view.TopicRow.Flow;
import dev.clienttelemetry.core.label.Label;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetViewTest {
    private static final long T = 1_800_000_000_000L;

    private final FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));

    /** One producer, one consumer before 4.1, and one member that does not push. */
    private FleetView view() {
        for (long i = 0; i < 2; i++) {
            long timeMs = T + i * 10_000;
            fleet.add(Records.of(1, "shop")
                    .at(
                            timeMs,
                            PushBytes.cumulative(1, timeMs)
                                    .with(Signal.RECORDS_SENT, 500 * i)
                                    .with(Signal.TOPIC_RECORDS_SENT, 500 * i, "topic", "orders.v1")
                                    .bytes()));
            fleet.add(Records.of(2, "billing-0")
                    .with(Label.CLIENT_SOFTWARE_VERSION, "3.10.0")
                    .at(
                            timeMs,
                            PushBytes.cumulative(1, timeMs)
                                    .resource("group_id", "billing")
                                    .resource("group_member_id", "a")
                                    .with(Signal.RECORDS_CONSUMED, 200 * i)
                                    .with(Signal.TOPIC_RECORDS_CONSUMED, 200 * i, "topic", "orders_v1")
                                    .bytes()));
            fleet.add(new Samples()
                    .topic("orders.v1", "id", 250 * i, 250 * i)
                    .group("billing", "orders.v1", List.of("a", "b"), 190 * i, 100 * i)
                    .at(timeMs));
        }
        return new FleetView(fleet.snapshot(T + 10_000), List.of());
    }

    @Test
    void applicationsInstancesAndTopicsAgree() {
        FleetView view = view();

        assertThat(view.applications().get(0))
                .extracting(
                        ApplicationRow::application,
                        ApplicationRow::instances,
                        ApplicationRow::membersNotPushing,
                        row -> row.load().consumed(),
                        row -> row.load().lag())
                .containsExactly("billing", 1, 1, 30.0, 210.0);
        assertThat(view.instances())
                .extracting(InstanceRow::state, row -> row.load().consumed(), row -> row.load()
                        .lag())
                .startsWith(tuple("not-pushing", 10.0, 150.0), tuple("active", 20.0, 60.0));
        assertThat(view.topics()).singleElement().satisfies(topic -> {
            assertThat(topic.producers())
                    .extracting(Flow::application, Flow::recordsPerSecond)
                    .containsExactly(tuple("shop", 50.0));
            assertThat(topic.consumers())
                    .extracting(Flow::application, Flow::recordsPerSecond, Flow::lag)
                    .containsExactly(tuple("billing", 30.0, 210.0));
        });
        assertThat(Json.line(view.applications().get(0)))
                .contains("\"lag\":210,", "\"latency_ms\":null", "\"last_push\":\"2027-01-15T08:00:10Z\"");
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java,3.6.2,too old,from 3.7,true",
        "apache-kafka-java,7.6.0-ccs,too old,from 3.7,true",
        "apache-kafka-java,4.3.2,no subscription,enable.metrics.push,false",
        "apache-kafka-java,3.7.1,the recommended subscriptions omit,close(),true",
        "apache-kafka-java,3.8.0,the recommended subscriptions omit,Upgrade,true",
        "apache-kafka-java,7.8.2-ce,the recommended subscriptions omit,Upgrade,true",
        "apache-kafka-java,3.9.1,the recommended subscriptions omit,cannot load zstd,true",
        "apache-kafka-java,8.0.0-ce,the recommended subscriptions omit,enable java-with-zstd,true",
        "apache-kafka-java,unknown,the recommended subscriptions omit,Do not subscribe it,false",
        "apache-kafka-java,4.0.0,the recommended subscriptions omit,with a client_id selector,true",
        "kgo,v1.21.5,no subscription,has disabled client metrics,false",
        "apache-kafka-java,3.9.2,no subscription,disabling telemetry,false",
        "librdkafka,2.4.0,too old,from 2.5,false",
        "confluent-kafka-python,2.5.0-rdkafka-2.5.0,the recommended subscriptions omit,because it aborts,true",
        "confluent-kafka-go,2.6.0,the recommended subscriptions omit,To opt in,true",
        "confluent-kafka-javascript,1.11.1-librdkafka-2.14.1,no subscription,enable.metrics.push,false",
        "unknown,unknown,it sends no software name,KIP-714,false"
    })
    void listsConnectedSoftwareThatDoesNotPush(
            String name, String version, String reason, String detail, boolean harmful) {
        fleet.add(Records.ofBroker(1)
                .at(
                        T,
                        PushBytes.cumulative(1, T)
                                .connections(name, version, 2)
                                .connections("apache-kafka-java", "4.4.0", 5)
                                .bytes()));

        assertThat(view().software())
                .filteredOn(row -> row.notPushingReason() != null)
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.notPushingReason()).startsWith(reason).contains(detail);
                    assertThat(row.defects().isEmpty()).isNotEqualTo(harmful);
                });
    }

    @ParameterizedTest
    @CsvSource({"13, false", "18, false", "40, true"})
    void theCommandsOwnConnectionsAreNotReportedAsNotPushing(int connections, boolean reported) {
        FleetHistory idle = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        PushBytes report =
                PushBytes.cumulative(1, T).connections("apache-kafka-java", Connection.SOFTWARE.version(), connections);
        idle.add(Records.ofBroker(1).at(T, report.bytes()));

        SoftwareRow row = SoftwareInventory.of(idle.snapshot(T)).get(0);

        assertThat(row.connections()).isEqualTo(connections);
        assertThat(row.notPushingReason() != null).isEqualTo(reported);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lag>100|billing",
                "lag!=1|billing",
                "client_software_version>3.9 AND client_software_version<4|billing",
                "application!~bill.*|shop",
                "kind != \"consumer\"|shop",
                "group_id!=other|billing",
                "application~sho|''"
            })
    void whereSelectsRows(String condition, String expected) {
        assertThat(view().applications().stream()
                        .filter(Where.parse(condition, Fields.APPLICATION))
                        .map(ApplicationRow::application)
                        .collect(Collectors.joining()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "principle=x,principal",
        "lag>x,is a number",
        "lag~1,is a number",
        "kind~(,regular expression",
        "lag>1 or lag<0,expected 'and'",
        "lag,expected a condition"
    })
    void whereExplainsInvalidConditions(String condition, String message) {
        assertThatThrownBy(() -> Where.parse(condition, Fields.APPLICATION)).hasMessageContaining(message);
    }

    @Test
    void consumerWithABacklogIsMeasuredByItsCommits() {
        for (long i = 0; i < 3; i++) {
            fleet.add(Records.of(1, "slow")
                    .at(
                            T + i * 10_000,
                            PushBytes.cumulative(1, T)
                                    .resource("group_id", "slow")
                                    .resource("group_member_id", "a")
                                    .with(Signal.RECORDS_CONSUMED, 0)
                                    .with(Signal.TOPIC_RECORDS_CONSUMED, 0, "topic", "t")
                                    .bytes()));
            fleet.add(new Samples()
                    .topic("t", "id", 9000)
                    .group("slow", "t", List.of("a"), 250 * i)
                    .at(T + i * 10_000));
        }

        FleetView view = new FleetView(fleet.snapshot(T + 20_000), List.of());

        assertThat(view.applications().get(0).load().consumed()).isEqualTo(25);
        assertThat(view.topics().get(0).consumers().get(0).recordsPerSecond()).isEqualTo(25);
    }

    private void pushAsMember(int instance, String clientId, String memberId, long timeMs) {
        PushBytes push = PushBytes.cumulative(1, timeMs)
                .resource("group_id", "billing")
                .resource("group_member_id", memberId)
                .with(Signal.RECORDS_CONSUMED, 1);
        fleet.add(Records.of(instance, clientId).at(timeMs, push.bytes()));
    }

    @Test
    void aSilentInstanceWithoutPartitionsIsListedOnlyWhileItIsAMember() {
        pushAsMember(1, "billing", "a", T - 300_000);
        pushAsMember(2, "billing", "gone", T - 300_000);
        pushAsMember(3, "billing", "b", T);
        fleet.add(new Samples().group("billing", "deleted", List.of("a", "b")).at(T));

        assertThat(new FleetView(fleet.snapshot(T), List.of()).instances())
                .extracting(InstanceRow::groupMemberId, InstanceRow::state)
                .containsExactlyInAnyOrder(tuple("a", "silent"), tuple("b", "active"));
    }

    @Test
    void aMemberThatDoesNotPushCountsOnlyForItsOwnApplication() {
        pushAsMember(1, "audit", "a", T - 300_000);
        pushAsMember(2, "shop", "b", T);
        pushAsMember(3, "shop", "c", T);
        fleet.add(new Samples()
                .topic("orders", "id", 0, 0, 0)
                .group("billing", "orders", List.of("a", "b", "c"))
                .at(T));

        assertThat(new FleetView(fleet.snapshot(T), List.of()).applications())
                .extracting(ApplicationRow::application, ApplicationRow::membersNotPushing)
                .containsExactlyInAnyOrder(tuple("audit", 1), tuple("shop", 0));
    }

    @Test
    void sortsUnknownNumbersLast() {
        assertThat(view().applications().stream()
                        .sorted(Field.named("produced_per_second", Fields.APPLICATION)
                                .order()))
                .extracting(ApplicationRow::application)
                .containsExactly("shop", "billing");
    }

    @Test
    void everyFieldIsDocumented() throws IOException {
        Stream<String> json = Stream.of(
                        ApplicationRow.class,
                        InstanceRow.class,
                        GroupRow.class,
                        GroupRow.PartitionRow.class,
                        TopicRow.class,
                        Flow.class,
                        SoftwareRow.class,
                        MetricValue.class)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                // The fields of a load are those of --where.
                .filter(component -> component.getType() != Load.class)
                .map(RecordComponent::getName)
                .map(name -> name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT));
        Stream<String> fields = Stream.concat(Fields.APPLICATION.stream(), Fields.INSTANCE.stream())
                .map(Field::name);

        assertThat(Files.readString(Path.of("../src/site/markdown/live.md")))
                .contains(Stream.concat(json, fields)
                        .map(name -> "`" + name + "`")
                        .toList());
    }
}
