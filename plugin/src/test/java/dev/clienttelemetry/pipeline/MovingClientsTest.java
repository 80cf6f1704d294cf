/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;

/**
 * Checks what a backend shows for busy producers, which send a tenth of their pushes to a different broker than the previous
 * one. The tests print their figures, which {@code benchmarks/README.md} quotes.
 */
@Tag("extended")
class MovingClientsTest {
    private static final int BROKERS = 6;
    private static final double MOVES = 0.1;

    @Property(runs = 2)
    void theRateOfThreeProducersIsRight(Generator random) {
        checkRate(new MovingFleet(random, BROKERS, MOVES), 3, 12, 0.05);
    }

    /** A single producer often returns to a broker after more than an hour, so its share of wrong minutes varies widely. */
    @Property(runs = 1)
    void theRateOfOneProducerIsRight(Generator random) {
        checkRate(new MovingFleet(random, BROKERS, MOVES), 1, 72, 0.12);
    }

    @Property(runs = 1)
    void theRateOfProducersThatNeverMoveIsRight(Generator random) {
        checkRate(new MovingFleet(random, BROKERS, 0), 3, 24, 0.01);
    }

    /** The skew matters only while a producer pushes between the ends of two brokers' intervals. */
    @Property(runs = 1)
    void clocksThatDifferByFiveSecondsDoLittleHarm(Generator random) {
        checkRate(new MovingFleet(random, BROKERS, MOVES).withClockSkew(5000), 3, 24, 0.1);
    }

    @Property(runs = 2)
    void aLargeApplicationIsCountedRightAndLosesNoPush(Generator random) {
        checkLargeApplication(new MovingFleet(random, BROKERS, MOVES), 1.1);
    }

    /**
     * Brokers before Kafka 4.2 do not report the push interval, so a client that leaves again after one push counts for longer.
     * {@code applications.md} documents this limit.
     */
    @Property(runs = 1)
    void anEstimatedPushIntervalDoublesTheErrorOfTheCount(Generator random) {
        checkLargeApplication(new MovingFleet(random, BROKERS, MOVES).withoutReportedInterval(), 1.13);
    }

    /** A producer is busiest while it closes, so all terminating pushes go to another broker here. */
    @Property(runs = 1)
    void aDeploymentAndItsRollbackLoseOnlyTerminatingPushesAndLogNoAdvice(Generator random) {
        MovingFleet fleet = new MovingFleet(random, 3, MOVES);
        try (CapturedLog log = new CapturedLog()) {
            for (int minutes : new int[] {10, 3, 10}) {
                fleet.closeAll();
                long skipped = fleet.skippedPushes();
                fleet.start("shop", 500);
                fleet.run(minutes);

                assertThat(fleet.skippedPushes()).isEqualTo(skipped);
            }
            assertThat(log.lines("short-lived")).isEmpty();
        }
        fleet.assertThatTotalsAreExact();
    }

    /** A few producers would not do, because the count depends on where in the interval a producer pushes. */
    private static void checkLargeApplication(MovingFleet fleet, double maxCountPerProducer) {
        try (CapturedLog log = new CapturedLog()) {
            fleet.start("shop", 200);
            fleet.run(40);

            double instances = fleet.meanInstances("shop") / 200;
            System.out.printf(
                    "200 producers: %d of %d pushes are skipped, and instances is %.1f %% too high%n",
                    fleet.skippedPushes(), fleet.pushes(), 100 * (instances - 1));
            assertThat(fleet.skippedPushes()).isZero();
            assertThat(log.lines("short-lived")).isEmpty();
            assertThat(instances).as("counted instances for each producer").isBetween(1.0, maxCountPerProducer);
        }
    }

    private static void checkRate(MovingFleet fleet, int producers, int hours, double maxShareOfWrongMinutes) {
        fleet.start("shop", producers);
        fleet.run(60 * hours);

        double[] errors = fleet.rateErrors("shop", producers);
        double wrong =
                (double) Arrays.stream(errors).filter(error -> error > 0.1).count() / errors.length;
        System.out.printf(
                "%d producers: the rate is over 10 %% off in %.1f %% of the minutes, at worst by %.0f %%%n",
                producers, 100 * wrong, 100 * Arrays.stream(errors).max().orElseThrow());
        fleet.assertThatTotalsAreExact();
        assertThat(wrong).as("the share of minutes with a wrong rate").isLessThanOrEqualTo(maxShareOfWrongMinutes);
    }
}
