/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import io.opentelemetry.api.common.Attributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;

/**
 * Checks that the exported increase equals the sum of the pushed deltas, with each push counted once, whatever clients
 * do.
 */
@Tag("extended")
class ApplicationExactnessTest {
    private static final int STEPS = 400;

    /** One client instance as its process sees it. */
    private static final class Process {
        final String application;
        final ClientInstance instance;
        long time;
        long lastPushTime;
        TestPush last;

        Process(String application, ClientInstance instance, long time) {
            this.application = application;
            this.instance = instance;
            this.time = time;
        }
    }

    private final Map<String, Double> pushed = new HashMap<>();
    private final Map<String, double[]> gauges = new HashMap<>();

    @Property
    void theIncreaseIsTheSumOfAllPushes(Generator random) {
        pushed.clear();
        gauges.clear();
        ApplicationFixture fixture = new ApplicationFixture();
        List<Process> processes = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            int kind = random.nextInt(20);
            if (processes.isEmpty() || kind < 3) {
                String application = "app" + random.nextInt(4);
                processes.add(
                        new Process(application, fixture.instance(application), 1_000_000 + random.nextInt(1000)));
                continue;
            }
            Process process = processes.get(random.nextInt(processes.size()));
            if (kind < 12) {
                fixture.push(process.instance, next(process, random));
            } else if (kind < 14 && process.last != null) {
                fixture.push(process.instance, process.last);
            } else if (kind == 14) {
                process.time -= 500;
            } else if (kind == 15) {
                fixture.terminate(process.instance, next(process, random));
                processes.remove(process);
            } else if (kind == 16) {
                // The instance expires, and then a push that was still in flight arrives.
                fixture.end(process.instance);
                fixture.push(process.instance, next(process, random));
                processes.remove(process);
            } else {
                check(fixture);
            }
        }
        processes.forEach(process -> fixture.end(process.instance));
        for (int i = 0; i < 63; i++) {
            check(fixture);
        }

        Map<String, Double> increases = new HashMap<>();
        fixture.sent.forEach((series, values) -> {
            if (series.name().startsWith("kafka.application.c")) {
                assertThat(values.get(0)).isZero();
                increases.merge(key(series), ApplicationFixture.increase(values), Double::sum);
            }
        });
        assertThat(increases).isEqualTo(pushed);
        assertThat(fixture.applications().size()).isZero();
    }

    private TestPush next(Process process, Random random) {
        process.time += 1 + random.nextInt(1000);
        // A clock that was set back must not hit the time of the previous push, because that time marks a repeat.
        if (process.time == process.lastPushTime) {
            process.time++;
        }
        process.lastPushTime = process.time;
        TestPush push = new TestPush(process.time).resource("group_member_id", process.instance.idText());
        int topics = random.nextInt(3);
        double coarse = 0;
        for (int topic = 0; topic < topics; topic++) {
            for (int partition = 0; partition < 2; partition++) {
                int delta = random.nextInt(1000);
                coarse += delta;
                push.delta("c.both", delta, "topic", "t" + topic, "partition", "" + partition);
                count(process, "c.both", "t" + topic, delta);
            }
        }
        push.delta("c.both", coarse);
        if (topics == 0) {
            count(process, "c.both", null, 0);
        }
        int delta = random.nextInt(1000);
        push.delta("c.one", delta, "thread_id", process.instance.idText());
        count(process, "c.one", null, delta);
        int sample = random.nextInt(100) - 50;
        push.gauge("g", sample);
        gauges.merge(process.application, new double[] {sample, sample, sample, 1}, (a, b) ->
                new double[] {Math.min(a[0], b[0]), Math.max(a[1], b[1]), a[2] + b[2], a[3] + b[3]});
        process.last = push;
        return push;
    }

    private void count(Process process, String name, String topic, double delta) {
        pushed.merge(process.application + " " + name + " " + topic, delta, Double::sum);
    }

    /** Exports an interval and compares its gauges. */
    private void check(ApplicationFixture fixture) {
        Map<String, double[]> found = new HashMap<>();
        ApplicationFixture.values(fixture.endInterval()).forEach((series, value) -> {
            int field = List.of("min", "max", "avg", "samples")
                    .indexOf(series.name().replace("kafka.application.g.", ""));
            if (field >= 0) {
                found.computeIfAbsent(application(series), absent -> new double[4])[field] = value;
            }
        });
        assertThat(found.keySet()).isEqualTo(gauges.keySet());
        gauges.forEach((application, expected) -> {
            expected[2] /= expected[3];
            assertThat(found.get(application)).containsExactly(expected);
        });
        gauges.clear();
    }

    private static String key(ApplicationFixture.Series series) {
        Attributes attributes = series.attributes();
        Object topic = attributes.asMap().values().stream().findFirst().orElse(null);
        return application(series) + " "
                + series.name().replace("kafka.application.", "").replace(".total", "") + " " + topic;
    }

    private static String application(ApplicationFixture.Series series) {
        return series.application().replaceAll(".*client_application=([^,}]*).*", "$1");
    }
}
