/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Set;

/** Finds producers that wait for memory. */
final class ProducerBufferShort extends InstanceRule {
    private static final Threshold WAIT = new Threshold(
            "max-wait-share",
            0.05,
            "share of the time",
            "Threads that wait for 5 % of the time lose 5 % of their throughput.");

    private static final Threshold FREE = new Threshold(
            "min-free-share",
            0.1,
            "share of buffer.memory",
            "A recorded healthy producer has 99.9 % free. Two pushes in a row are needed.");

    ProducerBufferShort() {
        super(
                "producer-buffer-short",
                "The producer's buffer is full, so send() blocks or fails",
                "Raise buffer.memory if the load comes in bursts. If the buffer is always full, the"
                        + " brokers are too slow or throttle: see throttled-by-quota, records-not-batched and"
                        + " no-compression.",
                Set.of(ClientKind.PRODUCER),
                List.of(WAIT, FREE),
                Signal.BUFFER_EXHAUSTED,
                Signal.BUFFER_WAIT_NS,
                Signal.WAITING_THREADS,
                Signal.BUFFER_AVAILABLE,
                Signal.BUFFER_TOTAL);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double exhausted = client.increase(Signal.BUFFER_EXHAUSTED);
        double wait = client.share(Signal.BUFFER_WAIT_NS);
        double total = client.latest(Signal.BUFFER_TOTAL);
        double free = client.latest(Signal.BUFFER_AVAILABLE) / total;
        if (exhausted > 0) {
            return Verdict.found(Evidence.number(exhausted) + " records found no memory within max.block.ms");
        }
        if (wait > limits.of(WAIT)) {
            return Verdict.found(Evidence.percent(wait) + " of the time threads waited for memory");
        }
        // What two pushes in a row show is no accident of the moment.
        if (client.each(Signal.WAITING_THREADS, 2, threads -> threads > 0)) {
            return Verdict.found(Evidence.number(client.latest(Signal.WAITING_THREADS)) + " threads wait for memory");
        }
        double leastFree = limits.of(FREE) * total;
        if (client.each(Signal.BUFFER_AVAILABLE, 2, bytes -> bytes < leastFree)) {
            return Verdict.found(Evidence.percent(free) + " of the buffer are free");
        }
        return Verdict.nothingIfKnown(exhausted)
                .or(Verdict.nothingIfKnown(wait))
                .or(Verdict.nothingIfKnown(client.latest(Signal.WAITING_THREADS), free));
    }
}
