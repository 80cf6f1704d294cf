/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.terminal.TerminalText;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Pushes and labels are chosen by clients, and by whoever may write to the topic. */
class AnyValueTest {
    private static final double[] VALUES = {
        Double.NaN,
        Double.POSITIVE_INFINITY,
        Double.NEGATIVE_INFINITY,
        Double.MAX_VALUE,
        -Double.MAX_VALUE,
        Double.MIN_VALUE,
        -1,
        -0.0,
        0,
        0.5,
        1e18,
        1e300
    };

    @Test
    void noValueMakesARuleThrow() {
        Random random = new Random(13);
        for (int round = 0; round < 300; round++) {
            Clients clients = new Clients();
            for (int client = 0; client < 3; client++) {
                Records records = Records.of(client, "c\u001b[2J\u202e")
                        .with("push_interval_ms", Integer.toString(random.nextInt(3) * 500_000_000 / 2))
                        .with("terminating", Boolean.toString(random.nextBoolean()));
                for (int push = 0; push < 4; push++) {
                    clients.add(records, random.nextLong(1L << 41), anyPush(random));
                }
            }
            Examination examination = clients.examine();
            assertThat(examination.findings()).allSatisfy(finding -> {
                assertThat(finding.evidence()).hasSizeLessThan(1_000);
                assertThat(TerminalText.of(finding.who() + finding.evidence())).matches("\\P{Cntrl}*");
            });
        }
    }

    private static byte[] anyPush(Random random) {
        PushBytes push = random.nextBoolean()
                ? PushBytes.cumulative(random.nextLong(), random.nextLong())
                : PushBytes.delta(random.nextLong(), random.nextLong());
        push.resource("group_id", random.nextBoolean() ? "g\n" : "");
        for (Signal signal : Signal.values()) {
            for (int point = random.nextInt(3); point > 0; point--) {
                double value = VALUES[random.nextInt(VALUES.length)];
                if (random.nextBoolean()) {
                    push.with(signal, value);
                } else {
                    push.with(signal, value, "thread_id", "t\u0007" + random.nextInt(3));
                }
            }
        }
        return push.bytes();
    }
}
