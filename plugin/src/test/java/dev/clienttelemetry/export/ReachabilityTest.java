/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export;

import static dev.clienttelemetry.export.ExportResult.Outcome.ACCEPTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.CONTENT_REJECTED;
import static dev.clienttelemetry.export.ExportResult.Outcome.ENDPOINT_REJECTS;
import static dev.clienttelemetry.export.ExportResult.Outcome.RETRY;
import static dev.clienttelemetry.export.ExportResult.Outcome.STALE_CONNECTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.Reachability.State;
import dev.clienttelemetry.testing.junit.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ReachabilityTest {
    private final ManualClock clock = new ManualClock();
    private final CapturedLog log = new CapturedLog();
    private final Reachability reachability =
            new Reachability("OTLP endpoint http://collector:4317", LoggerFactory.getLogger(Reachability.class), clock);

    @AfterEach
    void stopCapturing() {
        log.close();
    }

    private void answerPush(ExportResult.Outcome outcome, String errorType, String detail) {
        reachability.answered(ExportResult.of(outcome, errorType, detail), reachability.processed(), false);
    }

    private void answerOwnMetrics(ExportResult.Outcome outcome, String errorType, String detail) {
        reachability.answered(ExportResult.of(outcome, errorType, detail), reachability.processed(), true);
    }

    @Test
    void eachChangeOfStateIsLoggedOnceWithEndpointAndCause() {
        assertThat(reachability.state()).isEqualTo(State.UNKNOWN);
        answerPush(ACCEPTED, "", "");
        for (int i = 0; i < 100; i++) {
            answerPush(RETRY, "java.net.ConnectException", "connection refused");
        }
        assertThat(reachability.state()).isEqualTo(State.UNREACHABLE);
        clock.advanceMillis(7_000);
        for (int i = 0; i < 100; i++) {
            answerPush(ACCEPTED, "", "");
        }

        assertThat(reachability.state()).isEqualTo(State.REACHABLE);
        assertThat(log.lines())
                .containsExactly(
                        "INFO OTLP endpoint http://collector:4317 is reachable",
                        "WARN OTLP endpoint http://collector:4317: connection refused. Pushes are kept and retried, within"
                                + " the limits of client.telemetry.buffer.max.bytes and client.telemetry.batch.max.age.ms",
                        "INFO OTLP endpoint http://collector:4317 is reachable again (after 7 s)");
    }

    @Test
    void anOutageIsLoggedOncePerKindOfFailure() {
        answerPush(RETRY, "java.io.EOFException", "the connection broke before an answer");
        answerPush(RETRY, "java.net.ConnectException", "connection refused");
        answerPush(RETRY, "timeout", "no connection within 10000 ms");
        assertThat(log.lines()).hasSize(1);

        answerPush(RETRY, "javax.net.ssl.SSLHandshakeException", "TLS handshake failed; does the endpoint speak TLS?");
        answerPush(ENDPOINT_REJECTS, "401", "HTTP 401");

        assertThat(log.lines()).hasSize(3);
        assertThat(log.lines().get(1)).contains("does the endpoint speak TLS? Pushes are kept");
        assertThat(log.lines().get(2))
                .contains("HTTP 401. Until the endpoint accepts a request, it is probed with single pushes");
    }

    @Test
    void aRejectedRequestShowsThatTheBackendIsReachable() {
        answerPush(RETRY, "503", "HTTP 503");
        answerPush(CONTENT_REJECTED, "400", "HTTP 400: bad");

        assertThat(reachability.state()).isEqualTo(State.REACHABLE);
    }

    @Test
    void anIsolatedFailureOrAStaleConnectionDoesNotChangeTheState() {
        long before = reachability.processed();
        answerPush(ACCEPTED, "", "");

        reachability.answered(ExportResult.of(RETRY, "503", "HTTP 503"), before, false);
        answerPush(STALE_CONNECTION, "", "");

        assertThat(reachability.state()).isEqualTo(State.REACHABLE);
    }

    @Test
    void acceptedOwnMetricsEndAnOutageOnlyIfNoPushFailedRecently() {
        answerOwnMetrics(RETRY, "503", "HTTP 503");
        answerOwnMetrics(ACCEPTED, "", "");
        assertThat(reachability.state()).isEqualTo(State.REACHABLE);

        answerPush(RETRY, "timeout", "no answer within 10000 ms");
        clock.advanceMillis(359_999);
        answerOwnMetrics(ACCEPTED, "", "");
        assertThat(reachability.state()).isEqualTo(State.UNREACHABLE);

        clock.advanceMillis(1);
        answerOwnMetrics(ACCEPTED, "", "");
        assertThat(reachability.state()).isEqualTo(State.REACHABLE);
    }

    @Test
    void theGaugeStaysReachableBehindARateLimitButTheLogDoesNotWait() {
        for (int i = 0; i < 5; i++) {
            answerPush(ACCEPTED, "", "");
            answerPush(RETRY, "429", "HTTP 429");
            assertThat(reachability.state()).isEqualTo(State.UNREACHABLE);
            assertThat(log.lines("WARN")).isNotEmpty();
            clock.advanceMillis(59_999);
            assertThat(reachability.sustainedState()).isEqualTo(State.REACHABLE);
        }

        answerOwnMetrics(ACCEPTED, "", "");
        clock.advanceMillis(1);
        assertThat(reachability.sustainedState()).isEqualTo(State.UNREACHABLE);
    }

    @Test
    void theGaugeShowsABackendThatHasNeverWorkedAtOnceAndIgnoresIdleTime() {
        assertThat(reachability.sustainedState()).isEqualTo(State.UNKNOWN);
        answerPush(RETRY, "503", "HTTP 503");
        assertThat(reachability.sustainedState()).isEqualTo(State.UNREACHABLE);

        answerPush(ACCEPTED, "", "");
        clock.advanceMillis(3_600_000);
        assertThat(reachability.sustainedState()).isEqualTo(State.REACHABLE);
    }

    /** VictoriaMetrics without /opentelemetry in the path answers 400. */
    @Test
    void anEndpointThatHasRejectedEverythingIncludingOwnMetricsIsUnreachable() {
        answerPush(CONTENT_REJECTED, "400", "HTTP 400: unsupported path requested");
        assertThat(reachability.state()).isEqualTo(State.REACHABLE);

        answerOwnMetrics(CONTENT_REJECTED, "400", "HTTP 400: unsupported path requested");
        answerPush(CONTENT_REJECTED, "400", "HTTP 400: unsupported path requested");

        assertThat(reachability.state()).isEqualTo(State.UNREACHABLE);
        assertThat(log.lines("WARN"))
                .singleElement()
                .asString()
                .contains("unsupported path requested", "check its host, port and path", "are dropped");

        answerPush(ACCEPTED, "", "");
        answerOwnMetrics(CONTENT_REJECTED, "400", "HTTP 400: unsupported path requested");
        assertThat(reachability.state()).isEqualTo(State.REACHABLE);
    }
}
