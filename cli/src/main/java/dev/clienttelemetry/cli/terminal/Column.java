/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Locale;

/** The numbers of a row. Each is read from the first of its signals that a push has. */
public enum Column {
    /** Records a second, sent or consumed. */
    RECORDS("REC/S", Source.RATE, Sum.SUM, Signal.RECORDS_CONSUMED, Signal.SHARE_RECORDS, Signal.RECORDS_SENT),
    /** Bytes a second, sent or consumed; of producers with the protocol's overhead. */
    BYTES(
            "BYTES/S",
            Source.RATE,
            Sum.SUM,
            Signal.BYTES_CONSUMED,
            Signal.SHARE_BYTES,
            Signal.PRODUCER_BYTES,
            Signal.ADMIN_BYTES),
    /** Records that a consumer is behind, all partitions together. */
    LAG("LAG", Source.VALUE, Sum.SUM, Signal.LAG),
    /** Average latency of produce or fetch requests in milliseconds. */
    LATENCY("LAT MS", Source.VALUE, Sum.MAX, Signal.FETCH_LATENCY, Signal.SHARE_LATENCY, Signal.PRODUCER_LATENCY),
    /** Records that could not be sent, or acknowledgements that failed, a second. */
    ERRORS("ERR/S", Source.RATE, Sum.SUM, Signal.RECORD_ERRORS, Signal.SHARE_ACK_ERRORS),
    /** Records sent again, a second. */
    RETRIES("RETRY/S", Source.RATE, Sum.SUM, Signal.RECORD_RETRIES),
    /** Average delay of requests by quotas, in milliseconds. */
    THROTTLE("THR MS", Source.VALUE, Sum.MAX, Signal.FETCH_THROTTLE, Signal.SHARE_THROTTLE, Signal.PRODUCE_THROTTLE),
    /** Rebalances an hour, over the last pushes. */
    REBALANCES("REB/H", Source.HOURLY, Sum.MAX, Signal.REBALANCES, Signal.SHARE_REBALANCES),
    /** The share of its time that a consumer spends in poll, between 0 and 1. */
    IDLE("IDLE", Source.VALUE, Sum.MIN, Signal.POLL_IDLE, Signal.SHARE_POLL_IDLE),
    /** Seconds since the last push. */
    AGE("AGE", Source.TIME, Sum.MIN);

    /** How a column is computed from its signal. */
    enum Source {
        /** The increase since the previous push, a second. */
        RATE,
        /** The value itself. */
        VALUE,
        /** The increase since the oldest push that is remembered, an hour. */
        HOURLY,
        /** Not from a signal. */
        TIME
    }

    /** How the rows of an application are combined. */
    enum Sum {
        SUM,
        MAX,
        MIN;

        double of(double a, double b) {
            if (Double.isNaN(a) || Double.isNaN(b)) {
                return Double.isNaN(a) ? b : a;
            }
            return switch (this) {
                case SUM -> a + b;
                case MAX -> Math.max(a, b);
                case MIN -> Math.min(a, b);
            };
        }
    }

    private final String title;
    private final Source source;
    private final Sum sum;
    private final List<Signal> signals;

    Column(String title, Source source, Sum sum, Signal... signals) {
        this.title = title;
        this.source = source;
        this.sum = sum;
        this.signals = List.of(signals);
    }

    /** Returns the number of a client, NaN if its last push does not have it. */
    double of(ClientHistory client, long nowMs) {
        if (source == Source.TIME) {
            return Math.max(0, nowMs - client.lastMs()) / 1000.0;
        }
        Signal signal = signals.stream()
                .filter(one -> !Double.isNaN(client.latest(one)))
                .findFirst()
                .orElse(null);
        if (signal == null) {
            return Double.NaN;
        }
        return switch (source) {
            case VALUE -> client.latest(signal);
            case HOURLY -> client.rate(signal) * 3600;
            default -> client.lastRate(signal);
        };
    }

    Sum sum() {
        return sum;
    }

    /** Returns the signals, of which the column reads the first one that a push has. */
    List<Signal> signals() {
        return signals;
    }

    /** Returns the title in a table. */
    String title() {
        return title;
    }

    /** Returns the name in options and in JSON. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
