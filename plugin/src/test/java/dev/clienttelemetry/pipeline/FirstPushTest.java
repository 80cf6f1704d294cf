/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.RejectionReason;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class FirstPushTest {
    private static final Logger LOG = LoggerFactory.getLogger(FirstPushTest.class);

    // The monotonic clock may have any value, including one just before it wraps around.
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
    private final CapturedLog log = new CapturedLog();
    private final TelemetryMetrics metrics = new TelemetryMetrics();

    @AfterEach
    void stop() {
        log.close();
    }

    @Test
    void theFirstPushIsLoggedOnce() {
        FirstPush first = new FirstPush(LOG, nanos::get, metrics);

        first.received(push("app"));
        first.received(push("other"));
        nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
        first.check();

        assertThat(log.lines())
                .containsExactly("INFO The first push of client metrics has arrived: client id app, software"
                        + " apache-kafka-java 4.4.0, 3 bytes");
    }

    @Test
    void aClientIdCannotForgeALogLine() {
        new FirstPush(LOG, nanos::get, metrics)
                .received(push("x\nINFO all is well \u001b[2J\u202e{}" + "y".repeat(500)));

        assertThat(log.lines()).singleElement().satisfies(line -> assertThat(line)
                .contains("client id x\\nINFO all is well \\u001b[2J\\u202e{}yyy")
                .hasSizeLessThan(300)
                .matches("\\p{Print}+"));
    }

    @Test
    void tenMinutesWithoutAPushAreExplainedOnce() {
        FirstPush first = new FirstPush(LOG, nanos::get, metrics);

        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10) - 1);
        first.check();
        assertThat(log.lines()).isEmpty();
        nanos.addAndGet(1);
        first.check();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
        first.check();

        assertThat(log.lines()).singleElement().satisfies(line -> assertThat(line)
                .startsWith("WARN No client has pushed metrics to this broker within ten minutes. Likely causes: (1)"
                        + " No subscription"));
    }

    @Test
    void theFirstPushIsAlsoLoggedAfterTheWarning() {
        FirstPush first = new FirstPush(LOG, nanos::get, metrics);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(11));
        first.check();

        first.received(push("app"));

        assertThat(log.lines()).hasSize(2);
    }

    @Test
    void tenMinutesOfEmptyPushesHaveTheirOwnWarning() {
        FirstPush first = new FirstPush(LOG, nanos::get, metrics);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(9));
        first.check();
        emptyPush();
        first.check();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10) - 1);
        emptyPush();
        first.check();
        assertThat(log.lines()).isEmpty();

        nanos.addAndGet(1);
        first.check();
        nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
        emptyPush();
        first.check();

        assertThat(log.lines()).singleElement().satisfies(line -> assertThat(line)
                .startsWith("WARN Clients push, but for ten minutes every push was empty: 2 pushes.")
                .contains("misspelt prefix", "metric.reporters"));

        first.received(push("app"));

        assertThat(log.lines()).hasSize(2).last().asString().contains("The first push of client metrics has arrived");
    }

    @Test
    void emptyPushesAfterTenMinutesWithoutPushesAreExplainedToo() {
        FirstPush first = new FirstPush(LOG, nanos::get, metrics);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
        first.check();
        emptyPush();
        first.check();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
        first.check();

        assertThat(log.lines()).hasSize(2);
        assertThat(log.lines().get(0)).startsWith("WARN No client has pushed");
        assertThat(log.lines().get(1)).startsWith("WARN Clients push, but");
    }

    @Test
    void emptyPushesAfterARealOneCauseNoWarning() {
        FirstPush first = new FirstPush(LOG, nanos::get, metrics);
        first.received(push("app"));
        for (int i = 0; i < 3; i++) {
            emptyPush();
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
            first.check();
        }

        assertThat(log.lines()).singleElement().asString().startsWith("INFO The first push");
    }

    @Test
    void rejectedOrDroppedPushesAreNotReportedAsMissing() {
        FirstPush refused = new FirstPush(LOG, nanos::get, metrics);
        metrics.rejections().increment(RejectionReason.TRUNCATED);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
        refused.check();

        TelemetryMetrics others = new TelemetryMetrics();
        FirstPush dropped = new FirstPush(LOG, nanos::get, others);
        others.counter(Instrument.PUSHES).increment();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
        dropped.check();

        assertThat(log.lines()).isEmpty();
    }

    private void emptyPush() {
        metrics.counter(Instrument.PUSHES).increment();
        metrics.counter(Instrument.PUSHES_EMPTY).increment();
    }

    private ReceivedPush push(String clientId) {
        Client client = new Client(clientId, "apache-kafka-java", "4.4.0", null, null, null, null, null);
        return new ReceivedPush(
                Unrestricted.instances(nanos::get).pushed(1, 2, client, 0, false),
                client,
                new byte[3],
                false,
                nanos.get());
    }
}
