/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSource;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Recording;
import dev.clienttelemetry.cli.source.Source;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs incidents and healthy cases with real clients on real brokers. */
@Tag("extended")
class DrillIT {
    private static final Duration LENGTH = Duration.ofSeconds(330);

    @Test
    @EnabledIfSystemProperty(named = "drill", matches = ".+", disabledReason = "the full drill runs with -Ddrill=60,10")
    void fullDrill() throws Exception {
        for (String seconds : System.getProperty("drill").split(",")) {
            try (Drill drill = new Drill(3)) {
                drill.start(Duration.ofSeconds(Long.parseLong(seconds)));
                drill.play(Scenario.all());
                record(drill, Path.of("target", "drill-" + seconds + "s.zst"));
            }
        }
    }

    private static void record(Drill drill, Path file) throws Exception {
        long end = System.nanoTime() + LENGTH.toNanos();
        try (Recording recording = new Recording(file);
                Source source = ClusterSource.open(
                        Map.of("bootstrap.servers", drill.operatorAddress()),
                        "client-telemetry",
                        FleetSettings.DEFAULT_WINDOW,
                        Duration.ofSeconds(5))) {
            source.describeProducers(true);
            while (System.nanoTime() < end) {
                for (Observation observation : source.poll(Duration.ofSeconds(1))) {
                    recording.add(observation);
                }
            }
        }
        assertThat(drill.failures()).isEmpty();
    }
}
