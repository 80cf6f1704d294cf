/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

/**
 * Turns the counters of one client instance into totals that start with 0 at the first push read, for both
 * temporalities. The first value is not an increase: it covers everything since the client made the metric. For one
 * thread.
 */
public final class Counts {
    private static final Signal[] SIGNALS = Signal.values();
    private static final int[] INDEX = new int[SIGNALS.length];
    private static final int COUNTERS;

    static {
        int counters = 0;
        for (Signal signal : SIGNALS) {
            INDEX[signal.ordinal()] = signal.isCounter() ? counters++ : -1;
        }
        COUNTERS = counters;
    }

    private final double[] totals = new double[COUNTERS];
    private final double[] last = new double[COUNTERS];
    private final long[] startTimes = new long[COUNTERS];
    private final boolean[] seen = new boolean[COUNTERS];

    /** Creates counts without any value. */
    public Counts() {}

    /** Adds a push. */
    public void add(PushReading push) {
        for (Signal signal : SIGNALS) {
            double value = push.value(signal);
            int i = INDEX[signal.ordinal()];
            if (i < 0 || Double.isNaN(value)) {
                continue;
            }
            long startTime = push.startTime(signal);
            if (seen[i]) {
                totals[i] += push.isDelta(signal) ? value : increase(signal, value, i, startTime);
            }
            seen[i] = true;
            last[i] = value;
            startTimes[i] = startTime;
        }
    }

    private double increase(Signal signal, double value, int i, long startTime) {
        if (signal.form() == Signal.Form.COUNTER_SUM) {
            // It also falls when a task moves to another client.
            return Math.max(0, value - last[i]);
        }
        boolean startsAnew = value < last[i] || startTime != 0 && startTime != startTimes[i];
        return startsAnew ? value : value - last[i];
    }

    /** Returns the increase of a counter since the first push that had it, NaN if none had. */
    public double total(Signal signal) {
        int i = INDEX[signal.ordinal()];
        return seen[i] ? totals[i] : Double.NaN;
    }
}
