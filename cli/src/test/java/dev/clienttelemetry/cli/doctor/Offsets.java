/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/** Gives an offset for each second of a {@link Story}, in a partition that receives ten records per second. */
public interface Offsets extends LongUnaryOperator {
    /** Returns offsets that are always at the end of the partition. */
    static Offsets steady() {
        return second -> 10 * second;
    }

    /** Returns offsets that jump to the end of the partition once in each period. */
    static Offsets catchingUpEvery(Duration period) {
        return second -> steady().applyAsLong(second - second % period.toSeconds());
    }

    static Offsets noCommits() {
        return second -> -1;
    }

    /** Returns offsets that stop advancing for good at the given time. */
    default Offsets stoppingAt(Duration time) {
        return second -> applyAsLong(Math.min(second, time.toSeconds()));
    }

    /** Returns offsets that do not advance between two times, and then catch up at once. */
    default Offsets stalledBetween(Duration from, Duration to) {
        return second -> applyAsLong(second > from.toSeconds() && second < to.toSeconds() ? from.toSeconds() : second);
    }
}
