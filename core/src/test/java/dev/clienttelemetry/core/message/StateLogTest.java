/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StateLogTest {
    private final AtomicLong clock = new AtomicLong();
    private final CapturedLog captured = new CapturedLog();
    private final StateLog log = new StateLog(LoggerFactory.getLogger(StateLogTest.class), clock::get);

    @AfterEach
    void release() {
        captured.close();
    }

    @Test
    void onlyChangesAreLogged() {
        log.recovered("works");
        log.failed("refused", "refused: 1");
        log.failed("refused", "refused: 2");
        log.failed("gone", "gone: 3");
        advanceSeconds(30);
        log.recovered("works");
        log.recovered("works");

        assertThat(captured.lines()).containsExactly("WARN refused: 1", "WARN gone: 3", "INFO works (after 30 s)");
    }

    @Test
    void aFlappingStateIsLoggedFourTimesAMinuteAndEndsWithItsFinalValue() {
        for (int i = 0; i < 10; i++) {
            log.failed("down");
            log.recovered("up");
        }
        log.failed("down");
        log.tick();
        assertThat(captured.lines()).hasSize(4);

        advanceSeconds(60);
        log.tick();
        log.tick();

        assertThat(captured.lines()).hasSize(5);
        assertThat(captured.lines().get(4))
                .isEqualTo("WARN down (the state changed 16 more times since it was last logged)");
    }

    private void advanceSeconds(long seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }
}
