/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.io.IOException;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

class LimitChartsTest {
    private final Story story = new Story().examinedEvery(ofSeconds(60));

    private Element card() {
        Application application =
                story.snapshot().applications().values().iterator().next();
        return LimitCharts.of(new Evaluation(story.snapshot(), story.diagnosis()), application);
    }

    @Test
    void showsThePeaksTheLimitsAndTheLengthOfTheHistory() throws IOException {
        story.group("billing", catchingUpEvery(ofSeconds(1800)));
        story.runUntil(ofSeconds(7140)).restartAt(ofSeconds(3 * 3600)).runUntil(ofSeconds(3 * 3600 + 600));

        assertThat(card().select("h3").text()).isEqualTo("Group billing, topic orders · history of 3 hours");
        assertThat(card().select("figure").attr("data-chart")).contains("\"values\":[28", ",null,", "\"limit\":56");
        assertThat(card().select("figure p").eachText())
                .containsExactly(
                        "Now 9 min. The limit is 56 min, twice the usual hourly peak.",
                        "Now 9 min 59 s. The limit is 58 min, twice the usual hourly peak.");
    }

    @Test
    void anApplicationWithManyTopicsShowsThoseClosestToALimit() {
        Story.Consumers group = story.group("billing", steady().stoppingAt(ofSeconds(300)));
        for (int i = 0; i < 12; i++) {
            group.commits("healthy" + i, 0, steady());
        }
        story.runUntil(ofSeconds(600));

        assertThat(card().select("h3").eachText()).hasSize(10).anyMatch(title -> title.contains("orders"));
        assertThat(card().text()).contains("The 10 of 13 topics");
    }
}
