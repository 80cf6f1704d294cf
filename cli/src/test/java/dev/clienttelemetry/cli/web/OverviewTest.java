/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.web.server.ServerSettings;
import dev.clienttelemetry.core.client.Software;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the status, the numbers and the advice of the console agree with each other. */
class OverviewTest {
    private final Story story = new Story();
    private Console console;

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void aReplacedGroupIsListedButAddsNoLag() throws Exception {
        story.group("blue", steady().stoppingAt(ofSeconds(660)))
                .clientId("billing")
                .leavesAt(ofSeconds(660));
        story.group("green", second -> 10 * second - 50).clientId("billing").exists(second -> second > 660);

        Viewer viewer = viewAt(1500);

        assertThat(viewer.api("applications")).singleElement().satisfies(application -> {
            assertThat(application.path("lag").asInt()).isEqualTo(50);
            assertThat(application.path("lag_seconds").asDouble()).isBetween(4.0, 6.0);
            assertThat(application.path("group_ids")).hasSize(2);
        });
        assertThat(viewer.api("topics").path(0).path("lag").asInt()).isEqualTo(50);
        assertThat(viewer.page("application?name=billing")
                        .select("#partitions tbody tr")
                        .eachText())
                .satisfiesExactly(
                        row -> assertThat(row).contains("green").doesNotContain("retired"),
                        row -> assertThat(row).contains("8,400", "blue", "(retired)"));
        assertThat(story.finding().evidence()).contains("deployment").doesNotContain("not been seen");
        assertThat(story.finding().remedy()).doesNotContain("start it again");
    }

    @Test
    void aReplacedGroupThatNeverPushedJoinsTheApplicationOfItsSuccessor() throws Exception {
        story.group("blue", steady().stoppingAt(ofSeconds(120)))
                .clientId("billing")
                .leavesAt(ofSeconds(120));
        story.group("green", second -> 10 * second - 50).clientId("billing").exists(second -> second > 120);
        story.client("billing").as("app").firstPushAt(ofSeconds(180));

        assertThat(viewAt(600).api("applications")).singleElement().satisfies(application -> {
            assertThat(application.path("principal").asText()).endsWith("app");
            assertThat(application.path("lag").asInt()).isEqualTo(50);
        });
    }

    @Test
    void anEmptyGroupJoinsNoApplicationIfSeveralPrincipalsUseItsName() throws Exception {
        story.group("blue", steady().stoppingAt(ofSeconds(120)))
                .clientId("billing")
                .leavesAt(ofSeconds(120));
        story.client("billing").as("one").firstPushAt(ofSeconds(180));
        story.client("billing").as("other").firstPushAt(ofSeconds(180));

        assertThat(viewAt(600).api("applications")).hasSize(3);
    }

    @Test
    void anApplicationIsNotCalledInactiveBeforeItsGroupIs() throws Exception {
        story.group("billing", steady().stoppingAt(ofSeconds(120))).leavesAt(ofSeconds(120));

        Viewer viewer = viewAt(600);

        assertThat(viewer.api("applications").path(0).path("inactive").asBoolean())
                .isFalse();
        assertThat(viewer.page("").select("#applications .badge").text()).isEqualTo("retired");
    }

    @Test
    void anApplicationIsRetiredOnlyIfItHasGroupsAndNoneIsExpectedToReturn() throws Exception {
        story.group("debug", steady().stoppingAt(ofSeconds(120))).leavesAt(ofSeconds(120));
        story.group("old", steady().stoppingAt(ofSeconds(120)))
                .clientId("billing")
                .leavesAt(ofSeconds(120));
        story.group("restarting", steady().stoppingAt(ofSeconds(660)))
                .clientId("billing")
                .leavesAt(ofSeconds(660));
        producer("job").firstPushAt(ofSeconds(600)).closesAt(ofSeconds(610));

        assertThat(viewAt(750).page("").select("#applications .badge").eachText())
                .containsExactly("no instances", "retired", "no instances");
    }

    /** The instance is silent at first, and is forgotten ten minutes after its last push. */
    @ParameterizedTest
    @ValueSource(ints = {420, 660, 900})
    void aConsumerWhosePushesHaveStoppedIsNotPushing(int second) throws Exception {
        story.group("billing", steady());
        story.pushingMember("billing").lastPushAt(ofSeconds(120));

        Viewer viewer = viewAt(second);

        assertThat(viewer.page("").select("#applications .badge").text()).isEqualTo("not pushing");
        assertThat(viewer.page("").select("#not-pushing tbody").text()).contains("1 group member");
        assertThat(viewer.api("applications")
                        .path(0)
                        .path("members_not_pushing")
                        .asInt())
                .isEqualTo(1);
        assertThat(viewer.api("instances")).hasSize(1);
    }

    @Test
    void aConsumerThatHasClosedDoesNotCountAsNotPushingWhileItsGroupStillListsIt() throws Exception {
        story.group("billing", steady());
        story.pushingMember("billing").closesAt(ofSeconds(120));

        assertThat(viewAt(150).page("").select("#not-pushing tbody").text()).isEmpty();
    }

    @Test
    void theTableMarksEveryPartitionThatHasStopped() throws Exception {
        story.group("billing", steady().stoppingAt(ofSeconds(660)))
                .commits("orders", 1, steady().stoppingAt(ofSeconds(720)))
                .commits("orders", 2, steady().stoppingAt(ofSeconds(660)))
                .commits("orders", 3, second -> 10 * second - 50)
                .members(member("a").assigned("orders", 0), member("b").assigned("orders", 1, 2, 3));

        Viewer viewer = viewAt(825);

        assertThat(viewer.page("application?name=billing")
                        .select("#partitions tr:has(.badge.critical) > :nth-child(2)")
                        .eachText())
                .containsExactlyInAnyOrder("0", "1", "2");
        assertThat(viewer.api("findings").path(0).has("stopped_partitions")).isFalse();
    }

    @Test
    void aResolvedFindingHasNoAlarmingColourAndItsRemedyIsCollapsed() throws Exception {
        story.group("billing", steady().stalledBetween(ofSeconds(660), ofSeconds(900)));

        Elements card = viewAt(1200).page("findings").select("#resolved .finding");

        assertThat(card.select(".badge").text()).isEqualTo("resolved");
        assertThat(card.select(".critical")).isEmpty();
        assertThat(card.text()).contains("was critical").doesNotContain("What to do");
        assertThat(card.select("details:not([open])").text()).contains("thread dump");
    }

    @Test
    void aJobThatHasEndedDoesNotMeanThatTheOtherClientsHaveStoppedPushing() throws Exception {
        producer("job").closesAt(ofSeconds(40));
        Software software = story.runUntil(ofSeconds(45))
                .snapshot()
                .instances()
                .get(Records.id(1))
                .software();
        PushBytes report = PushBytes.cumulative(1, Story.ms(45));
        report.connections(software.name(), software.version(), 100);
        story.add(Records.ofBroker(1).at(Story.ms(45), report.bytes()));

        assertThat(viewAt(60).page("").select("#not-pushing tbody").text())
                .contains("first push still due", "stopped pushing");
    }

    @Test
    void aSilentMemberGetsOnlyTheReasonsThatCanApply() throws Exception {
        story.group("billing", steady()).members(member("worker"), idleMember("old"), idleMember("older"));
        story.pushingMember("billing").lastPushAt(ofSeconds(90));
        producer("shop");

        assertThat(viewAt(360).page("").select("#not-pushing tbody tr").eachText())
                .satisfiesExactlyInAnyOrder(
                        row -> assertThat(row).startsWith("billing 2 group members first push still due"),
                        row -> assertThat(row)
                                .isEqualTo(
                                        "billing 1 group member the client has died, its subscription is gone, or a push was rejected"));
    }

    @Test
    void aRateThatIncludesFailedRecordsIsCalledSent() throws Exception {
        producer("shop").with(Signal.RECORDS_SENT, second -> 10 * second);

        Viewer viewer = viewAt(180);

        for (String page : List.of("", "application?name=shop", "instance?id=" + Records.id(1))) {
            assertThat(viewer.page(page).text()).contains("Sent/s").doesNotContain("Produced");
        }
    }

    @Test
    void aNewInstallationIsToldToWaitBeforeItIsToldToChangeAnything() throws Exception {
        story.group("billing", steady());

        assertThat(viewAt(30).page("").select("#setup").text())
                .containsSubsequence(
                        "waiting for clients",
                        "five minutes",
                        "on purpose",
                        "restart Java clients",
                        "client-metrics export")
                .doesNotContain("missing", "apply");
    }

    @ParameterizedTest
    @CsvSource({"apache-kafka-java, 4.3.2", "librdkafka, 2.14.1", "kgo, 1.20.0"})
    void aSupportedClientMayStillBeWaitingForItsSubscription(String name, String version) throws Exception {
        PushBytes report = PushBytes.cumulative(1, Story.ms(0));
        report.connections(name, version, 100);
        story.add(Records.ofBroker(1).at(Story.ms(0), report.bytes()));

        assertThat(viewAt(30).page("").select("#not-pushing tbody").text()).contains("five minutes");
    }

    @Test
    void aRetiredGroupIsNotChartedAgainstLimitsThatNoLongerApply() throws Exception {
        story.group("blue", steady().stoppingAt(ofSeconds(150)))
                .clientId("billing")
                .leavesAt(ofSeconds(150));
        story.group("green", second -> 10 * second - 50).clientId("billing").exists(second -> second > 120);

        assertThat(viewAt(600)
                        .page("application?name=billing")
                        .select("#limits h3")
                        .text())
                .contains("green")
                .doesNotContain("blue");
    }

    @Test
    void aGroupThatHasCrashedAddsItsLagBeforeAndAfterItsAlert() throws Exception {
        story.group("refunds", steady().stoppingAt(ofSeconds(660)))
                .clientId("billing")
                .leavesAt(ofSeconds(660));
        story.group("invoices", steady()).clientId("billing");

        for (int second = 675; second < 1500; second += 15) {
            assertThat(story.runUntil(ofSeconds(second))
                            .snapshot()
                            .applications()
                            .values())
                    .extracting(application -> application.load().lag())
                    .containsExactly(10.0 * (second - 660));
        }
        assertThat(viewAt(1500).page("").select("#applications .badge").text()).isEqualTo("group-empty");
    }

    @Test
    void aRetiredGroupAddsItsLagIfTheApplicationHasNoOtherGroup() throws Exception {
        story.group("billing", steady().stoppingAt(ofSeconds(120))).leavesAt(ofSeconds(120));

        Viewer viewer = viewAt(600);

        assertThat(viewer.get("metrics").body()).containsPattern("group_retired\\{.*} 1");
        assertThat(viewer.api("applications").path(0).path("lag").asInt()).isEqualTo(4800);
        assertThat(story.finding().evidence()).contains("for 10 min");
    }

    @Test
    void aProducerIsOkOnlyIfItsErrorsAreKnown() throws Exception {
        producer("counting").with(Signal.RECORD_ERRORS, second -> 0);
        producer("mixed").with(Signal.RECORD_ERRORS, second -> 0);
        producer("mixed").with(Signal.PRODUCER_LATENCY, second -> 5);
        producer("native").with(Signal.PRODUCER_LATENCY, second -> 5);
        story.client("reading");

        Viewer viewer = viewAt(120);

        assertThat(viewer.page("").select("#applications .badge").eachText())
                .containsExactly("ok", "errors unknown", "errors unknown", "ok");
        assertThat(viewer.page("application?name=mixed")
                        .select("#instances .badge")
                        .eachText())
                .containsExactlyInAnyOrder("ok", "errors unknown");
    }

    @Test
    void connectionsWithoutASoftwareNameAppearOnlyOnTheSoftwarePage() throws Exception {
        PushBytes report = PushBytes.cumulative(1, Story.ms(0));
        for (String name : new String[] {"unknown", "sarama"}) {
            report.connections(name, "unknown", 4);
        }
        story.add(Records.ofBroker(1).at(Story.ms(0), report.bytes()));

        Viewer viewer = viewAt(30);

        assertThat(viewer.page("").select("#not-pushing tbody th").eachText()).containsExactly("sarama unknown");
        assertThat(viewer.page("software").text()).contains("it sends no software name");
    }

    @Test
    void aTopicWhoseProducerHasClosedIsNotDescribedAsNeverReported() throws Exception {
        story.group("billing", steady());
        producer("shop")
                .with(Signal.TOPIC_RECORDS_SENT, second -> 10 * second, "topic", "orders")
                .closesAt(ofSeconds(120));

        assertThat(viewAt(600).page("topic?name=orders").select("#flow").text())
                .contains("No producer is currently reporting this topic.");
    }

    private Story.Client producer(String clientId) {
        return story.client(clientId).with(Signal.LAST_POLL, second -> Double.NaN);
    }

    private Viewer viewAt(long second) throws IOException {
        story.runUntil(ofSeconds(second));
        console = new Console(
                ServerSettings.loopback(0),
                "broker:9092",
                false,
                snapshot -> story.diagnosis(),
                () -> Instant.ofEpochMilli(Story.ms(second)),
                line -> {});
        console.update(story.snapshot());
        return new Viewer(console.address());
    }
}
