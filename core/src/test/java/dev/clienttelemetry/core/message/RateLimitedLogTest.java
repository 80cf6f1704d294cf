/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.clienttelemetry.testing.junit.CapturedLog;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class RateLimitedLogTest {
    private final AtomicLong clock = new AtomicLong(-5);
    private final CapturedLog captured = new CapturedLog();
    private final RateLimitedLog log =
            new RateLimitedLog(LoggerFactory.getLogger(RateLimitedLogTest.class), clock::get);

    @AfterEach
    void release() {
        captured.close();
    }

    @Test
    void eachConditionIsLoggedOnceAMinuteWithTheNumberOfSuppressedLines() {
        log.warn("a", "first");
        log.warn("b", "other");
        log.warn("a", "second");
        advanceMillis(59_999);
        log.warn("a", "third");
        assertThat(captured.lines()).containsExactly("WARN first", "WARN other");

        advanceMillis(1);
        log.warn("a", "fourth");
        log.warn("a", "fifth");
        log.warn("b", "other");
        advanceMillis(60_000);
        log.warn("a", "sixth");
        advanceMillis(60_000);
        log.warn("a", "seventh");

        assertThat(captured.lines())
                .containsExactly(
                        "WARN first",
                        "WARN other",
                        "WARN fourth (2 more since it was last logged)",
                        "WARN other",
                        "WARN sixth (1 more since it was last logged)",
                        "WARN seventh");
    }

    @Test
    void aFailureIsLoggedWithItsCause() {
        for (int i = 0; i < 100; i++) {
            log.error("It failed", new IllegalStateException("a bug " + i));
        }
        advanceMillis(60_000);
        log.error("It failed", new IllegalStateException("again"));

        assertThat(captured.lines())
                .containsExactly(
                        "ERROR It failed java.lang.IllegalStateException: a bug 0",
                        "ERROR It failed (99 more since it was last logged) java.lang.IllegalStateException: again");
    }

    @Test
    void aMessageIsBuiltOnlyIfItIsLogged() {
        log.warn("a", () -> "first");
        log.warn("a", () -> {
            throw new AssertionError("built although it is suppressed");
        });

        assertThat(captured.lines()).containsExactly("WARN first");
    }

    /** A library may name the conditions. */
    @Test
    void noMoreThanSixtyFourConditionsAreRemembered() {
        for (int i = 0; i < 64; i++) {
            assertThat(log.admitted("condition " + i, "x")).isNotNull();
        }
        for (int i = 0; i < 64; i++) {
            assertThat(log.admitted("condition " + i, "x")).isNull();
        }

        assertThat(log.admitted("one more", "x")).isNotNull();

        assertThat(log.admitted("condition 0", "x")).isNotNull();
        assertThat(log.admitted("one more", "x")).isNull();
    }

    @Test
    void aLoggingSystemThatThrowsDoesNotStopTheCaller() {
        Logger broken = (Logger) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    throw new OutOfMemoryError("no memory to log");
                });
        RateLimitedLog failing = new RateLimitedLog(broken, clock::get);

        assertThatCode(() -> {
                    failing.warn("a", "line");
                    failing.error("line", new IllegalStateException());
                })
                .doesNotThrowAnyException();
    }

    private void advanceMillis(long millis) {
        clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
