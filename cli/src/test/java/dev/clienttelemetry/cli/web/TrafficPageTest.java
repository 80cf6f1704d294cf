/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.history.ZonedFleet;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.TopicStatus;
import java.io.IOException;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrafficPageTest {
    private final ZonedFleet fleet = new ZonedFleet("10.0.0.0/8 az1", 0.02);
    private Console console;
    private Viewer viewer;

    @BeforeEach
    void start() throws IOException {
        console = new ChainFleet(0).console();
        viewer = new Viewer(console.address());
        fleet.consumer("billing", 1000, 2000, 1000).rack("az2");
        fleet.producer("shop", 500, 0, 0).rack("<b>");
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void showsTheTableTheMatrixAndTheShareOfAnApplicationButNoFinding() throws Exception {
        console.update(fleet.run(3));

        Document page = viewer.page("traffic");

        assertThat(page.select("#traffic tbody th").eachText()).containsExactly("billing", "shop");
        assertThat(page.select("#traffic").text()).contains("Cost/month", "client.rack is '<b>'");
        assertThat(page.select("#zones tbody tr").eachText())
                .containsExactly("az2 1,000 2,000 1,000", "unknown 500 0 0");
        assertThat(page.select("#zones .warning").eachText()).containsExactly("1,000", "1,000");
        assertThat(viewer.page("application?name=billing").select("#traffic").text())
                .contains("50 %", "replica.selector.class");
        assertThat(viewer.api("traffic").at("/0/cross_zone_share").asDouble()).isEqualTo(0.5);
        assertThat(viewer.api("findings")).isEmpty();
    }

    @Test
    void showsATinyCostAsTheCommandDoes() throws Exception {
        fleet.consumer("idle", 10, 1, 0).rack("az1");
        console.update(fleet.run(3));

        assertThat(viewer.page("application?name=idle").select("#traffic").text())
                .contains("<0.01 <0.01");
    }

    @Test
    void aSingleZoneGetsOneSentenceAndNoTable() throws Exception {
        fleet.racks("az1", "az1", "az1");
        console.update(fleet.run(3));

        Document page = viewer.page("traffic");

        assertThat(page.select(".heading p").text()).contains("only one rack");
        assertThat(page.select("table")).isEmpty();
    }

    @Test
    void exportsTheCounterOnlyWhilePushesCanBeRead() throws Exception {
        console.update(fleet.run(3));
        assertThat(viewer.get("metrics").body())
                .contains("# TYPE client_metrics_traffic_bytes_total counter")
                .contains("client_metrics_traffic_bytes_total{broker_zone=\"az3\",client_application=\"billing\","
                        + "client_zone=\"az2\",direction=\"consumed\"} 20000");

        fleet.fleet()
                .add(new TopicStatus(
                        fleet.nowMs(), 0, 0, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "The topic is offline.")));
        console.update(fleet.fleet().snapshot(fleet.nowMs()));

        assertThat(viewer.get("metrics").body()).doesNotContain("traffic");
    }
}
