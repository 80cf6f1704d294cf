/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.history.ZonedFleet;
import dev.clienttelemetry.cli.history.ZonedFleet.Client;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficViewTest {
    private static final String ZONES = "10.1.0.0/16 az1\n10.2.0.0/16 az2\n10.4.0.0/16 az4";

    private final ZonedFleet fleet = new ZonedFleet(ZONES, 0.02);

    private TrafficView view() {
        return new TrafficView(new FleetView(fleet.run(3), List.of()));
    }

    @Test
    void addsUpInstancesAndSortsByCrossZoneBytes() {
        fleet.consumer("audit", 0, 1000, 0).rack("az1");
        fleet.consumer("billing", 1e6, 1e6, 1e6).rack("az1");
        fleet.producer("billing", 0, 1e6, 0).rack("az2");
        fleet.consumer("archive", 9e6, 0, 0).rack("az1");

        List<TrafficRow> rows = view().rows();

        assertThat(rows).extracting(TrafficRow::application).containsExactly("billing", "audit", "archive");
        TrafficRow billing = rows.get(0);
        assertThat(billing.producedBytesPerSecond()).isEqualTo(1e6);
        assertThat(billing.consumedBytesPerSecond()).isEqualTo(3e6);
        assertThat(billing.crossZoneShare()).isEqualTo(0.5);
        assertThat(billing.crossZoneGbPerDay()).isCloseTo(172.8, within(1e-9));
        assertThat(billing.costPerMonth()).isCloseTo(103.68, within(1e-9));
    }

    @Test
    void unknownIsNeitherLocalNorRemote() {
        fleet.racks("az1", "az2", "");
        fleet.consumer("billing", 100, 100, 200).rack("az1");
        fleet.consumer("lost", 300, 300);

        TrafficView view = view();

        assertThat(view.rows())
                .extracting(
                        TrafficRow::crossZoneShare,
                        TrafficRow::crossZoneBytesPerSecond,
                        TrafficRow::unknownZoneBytesPerSecond)
                .containsExactly(tuple(0.5, 100.0, 200.0), tuple(Double.NaN, Double.NaN, 600.0));
        assertThat(view.crossZoneShare()).isEqualTo(0.5);
        assertThat(String.join(" ", view.notes()))
                .contains("600 bytes per second (60 % of all traffic) belong to clients")
                .contains("200 bytes per second (20 % of all traffic) belong to brokers")
                .contains("Replication between brokers is not included", "not a basis for billing");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "consumer | 127.0.0.1 | ''         | no-rack | the brokers' racks are az1, az2, az3",
                "consumer | 10.2.0.5  | ''         | no-rack | places 10.2.0.5 in az2",
                "consumer | 127.0.0.1 | us-east-1a | rack-matches-no-broker | is 'us-east-1a', but the brokers' racks are az1,",
                "consumer | 10.2.0.5  | AZ2        | rack-matches-no-broker | places 10.2.0.5 in az2",
                "consumer | 10.2.0.5  | az1        | rack-differs-from-file | is 'az1', but the zones file places 10.2.0.5 in az2",
                "consumer | 10.4.0.5  | az4        | no-broker-in-zone | places 10.4.0.5 in az4",
                "consumer | 10.2.0.5  | ' az2 '    | fetches-from-other-zones | Set replica.selector.class",
                "consumer | 127.0.0.1 | az2        | fetches-from-other-zones | replica in az2",
                "share    | 10.2.0.5  | ''         | fetches-from-other-zones | always fetch from partition leaders",
                "share    | 10.2.0.5  | ''         | fetches-from-other-zones | codec that every consumer supports",
                "share    | 127.0.0.1 | ''         | no-rack | zone is unknown",
                "producer | 127.0.0.1 | ''         | no-rack | --zones",
                "producer | 10.2.0.5  | az1        | rack-differs-from-file | Correct the setting or the file",
                "producer | 10.2.0.5  | ''         | produces-to-other-zones | partitioner.rack.aware=true",
                "producer | 127.0.0.1 | az2        | produces-to-other-zones | skews"
            })
    void givesOneReason(String kind, String address, String rack, String reason, String advice) {
        Client client =
                kind.equals("producer") ? fleet.producer("app", 1e3, 1e3, 1e3) : fleet.consumer("app", 1e3, 1e3, 1e3);
        client.label(Label.CLIENT_SOURCE_ADDRESS, address).rack(rack);
        if (kind.equals("share")) {
            client.gauge(Signal.SHARE_LAST_POLL.metric(), 0);
        }

        TrafficRow row = view().rows().get(0);

        assertThat(row.reason()).hasToString(reason);
        assertThat(row.advice()).contains(advice);
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "1001, true"})
    void givesAdviceOnlyAboveTenPercent(double remote, boolean advised) {
        fleet.consumer("billing", 9000, remote).label(Label.CLIENT_SOURCE_ADDRESS, "10.1.0.1");

        assertThat(view().rows().get(0).advice() != null).isEqualTo(advised);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0.4, false", "NaN, false"})
    void recommendsCompressionOnlyIfThereIsNone(double ratio, boolean recommended) {
        fleet.producer("shop", 1e3, 1e3, 1e3).rack("az1").gauge(Signal.COMPRESSION_RATE.metric(), ratio);

        String advice = view().rows().get(0).advice();

        assertThat(advice.contains("compression.type")).isEqualTo(recommended);
        assertThat(advice.contains("codec that every consumer supports")).isEqualTo(recommended);
    }

    @Test
    void theReasonIsTheOneThatExplainsTheMostBytes() {
        fleet.producer("billing", 0, 3000).rack("az1");
        fleet.consumer("billing", 2000).rack("eu-1a");
        fleet.consumer("billing", 2100).rack("eu-1b");

        assertThat(view().rows().get(0).advice()).startsWith("client.rack is 'eu-1b'");
    }

    @Test
    void namesThePartitionsWithoutAReplicaInTheZone() {
        fleet.samples(new Samples()
                .topic("orders", "1", 5)
                .replicas("orders", 2, List.of(2, 3), List.of(2, 3))
                .group("billing", "orders", List.of("m"), 5));
        fleet.consumer("billing", 0, 1000)
                .rack("az1")
                .resource("group_id", "billing")
                .resource("group_member_id", "m");

        assertThat(view().rows().get(0).advice()).contains("Add a replica in az1 to orders-0");
    }

    @Test
    void namesTheApplicationsThatPushNoBytes() {
        fleet.samples(new Samples().topic("orders", "1", 5).group("silent", "orders", List.of("m"), 5));
        fleet.producer("python").label(Label.CLIENT_SOFTWARE_NAME, "librdkafka");
        fleet.producer("streams", 1);
        fleet.other("streams", "org.apache.kafka.admin.client.connection.count");

        TrafficView view = view();

        assertThat(view.rows()).extracting(TrafficRow::application).containsExactly("streams");
        assertThat(view.notes()).anyMatch(note -> note.endsWith("librdkafka: python, silent."));
    }

    @Test
    void namesTheApplicationsWhoseInstancesHaveStoppedPushing() {
        List<Client> silent = List.of(fleet.producer("shop", 1), fleet.consumer("billing", 1));
        fleet.consumer("billing", 1);
        Client closed = fleet.producer("job", 1);
        fleet.run(3);
        silent.forEach(Client::fallSilent);
        closed.close();
        fleet.run(12);

        TrafficView view = view();

        assertThat(view.unmeasured()).extracting(ApplicationId::name).containsExactly("billing", "shop");
        assertThat(view.notes()).anyMatch(note -> note.endsWith(": billing, shop."));
    }

    @Test
    void namesAnApplicationWhoseBytesGiveNoRate() {
        Client client = fleet.consumer("billing");
        fleet.run(2);
        client.node("node-1", 1000);

        TrafficView view = new TrafficView(new FleetView(fleet.run(1), List.of()));

        assertThat(view.unmeasured()).extracting(ApplicationId::name).containsExactly("billing");
    }

    @Test
    void omitsAPushThatIsTooLargeForTheCounter() {
        Client client = fleet.consumer("forged", 1, 1).rack("az1");
        fleet.run(3);
        client.node("node-2", 1e14);
        fleet.run(1);
        client.node("node-2", 1);

        TrafficView view = view();

        assertThat(view.rows().get(0).consumedBytesPerSecond()).isEqualTo(1);
        assertThat(view.unmeasured()).extracting(ApplicationId::name).containsExactly("forged");
    }

    @Test
    void idleInstancesGetNoAdvice() {
        for (int i = 0; i < 50; i++) {
            fleet.consumer("billing", 40, 40, 40).rack("az1");
        }
        fleet.consumer("audit", 12);

        assertThat(view().rows()).hasSize(2).allMatch(row -> row.reason() == null);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, az4", "10.4.0.5, az4", "10.4.0.5, ''"})
    void doesNotBlameARackWhileTheRackOfABrokerIsUnknown(String address, String rack) {
        fleet.samples(new Samples().topic("orders", "1", 5).replicas("orders", 1, List.of(1, 4), List.of(1)));
        fleet.consumer("billing", 1000)
                .label(Label.CLIENT_SOURCE_ADDRESS, address)
                .rack(rack);

        TrafficView view = view();

        assertThat(view.rows().get(0).reason()).hasToString("broker-rack-unknown");
        assertThat(view.rows().get(0).advice()).doesNotContainIgnoringCase("spell");
        assertThat(view.notes()).anyMatch(note -> note.contains("offline brokers are unknown: 4."));
    }

    @Test
    void doesNotClaimASingleZoneWhileTheRackOfABrokerIsUnknown() {
        fleet.racks("az1");
        fleet.samples(new Samples().topic("orders", "1", 5).replicas("orders", 1, List.of(1, 2), List.of(1)));

        assertThat(view().notes()).singleElement().asString().contains("offline brokers are unknown: 2.");
    }

    @Test
    void omitsEndedInstances() {
        Client old = fleet.consumer("billing", 1, 1, 1).rack("az1");
        fleet.run(3);
        old.close();
        fleet.consumer("billing", 3, 0, 0).rack("az1");

        TrafficRow row = view().rows().get(0);

        assertThat(row.crossZoneShare()).isZero();
        assertThat(row.advice()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"';', No broker sets broker.rack", "az1;az1, 'only one rack, az1'", ", could not be read"})
    void aClusterWithoutSeveralZonesGetsOneSentence(String racks, String sentence) {
        fleet.racks(racks == null ? new String[0] : racks.split(";", -1));
        fleet.producer("shop", 1, 1);

        TrafficView view = view();

        assertThat(view.rows()).isEmpty();
        assertThat(view.notes()).singleElement().asString().contains(sentence);
    }

    @Test
    void filtersKnowTheFieldsOfTop() {
        fleet.consumer("billing", 1, 1, 1).rack("az1");
        fleet.consumer("audit", 1, 0, 0).rack("az1");
        fleet.producer("shop", 1, 1, 1).rack("az1");

        assertThat(view().rows())
                .filteredOn(Where.parse("kind=consumer and instances=1 and cross_zone_share>0.5", Fields.TRAFFIC))
                .extracting(TrafficRow::application)
                .containsExactly("billing");
    }

    @Test
    void theDocumentationNamesEachReasonAndEachFieldOfTheJson() throws IOException {
        fleet.consumer("billing", 1);
        String page = Files.readString(Path.of("../src/site/markdown/traffic.md"));

        JsonNode row = Json.mapper().readTree(Json.line(view().rows().get(0)));

        assertThat(TrafficReason.values()).allMatch(reason -> page.contains("`" + reason + "`"));
        assertThat(row.fieldNames()).toIterable().allMatch(name -> page.contains("`" + name + "`"));
        assertThat(row.at("/flows/0"))
                .hasToString("{\"direction\":\"consumed\",\"client_zone\":\"unknown\",\"broker_zone\":\"az1\","
                        + "\"bytes_per_second\":1}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"org.apache.kafka.stream.alive.stream.threads", "org.apache.kafka.app.info.start.time.ms"})
    void anAdminClientIsNotMissingEvenIfItPushesNoneOfItsOwnMetrics(String metric) {
        fleet.consumer("copier", 1);
        fleet.other("copier", metric);

        assertThat(view().unmeasured()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "connector-consumer-sink-0, '', consumer.client.rack",
        "connector-consumer-sink-0, eu-1a, consumer.client.rack",
        "connector-producer-source-0, '', producer.client.rack",
        "connector-dlq-producer-sink-0, eu-1a, producer.client.rack"
    })
    void namesTheWorkersSettingForTheClientsOfAConnector(String clientId, String rack, String setting) {
        (clientId.contains("producer") ? fleet.producer("app", 1e3) : fleet.consumer("app", 1e3))
                .label(Label.CLIENT_ID, clientId)
                .rack(rack);

        assertThat(view().rows().get(0).advice()).contains(setting, "worker").doesNotContain(" client.rack");
    }
}
