/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers that convert pushes. Each converts the pushes of its share of the client instances, so that they stay in
 * order and no state is shared. Thread-safe.
 */
final class ConversionWorkers {
    /** Two, so that a burst or code that is not compiled yet does not fill the intake while another core is idle. */
    static final int COUNT = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ConversionWorkers.class);

    private final List<ConversionWorker> workers = new ArrayList<>();
    private final ClientInstances instances;
    private final Intake intake;
    private final TelemetryMetrics metrics;
    private final RateLimitedLog limitedLog;
    private long withoutEntryBefore;

    /**
     * Creates the workers, which do not run yet.
     *
     * @param worker creates the worker with a number
     * @param intake assigns the instances to the workers
     */
    ConversionWorkers(
            IntFunction<ConversionWorker> worker,
            ClientInstances instances,
            Intake intake,
            TelemetryMetrics metrics,
            LongSupplier nanoClock) {
        this.instances = instances;
        this.intake = intake;
        this.metrics = metrics;
        this.limitedLog = new RateLimitedLog(LOG, nanoClock);
        for (int number = 0; number < COUNT; number++) {
            workers.add(worker.apply(number));
        }
    }

    void start() {
        workers.forEach(ConversionWorker::start);
    }

    /** Drops the state of an instance that ended without a terminating push, within about a second. Never blocks. */
    void ended(ClientInstance instance) {
        workers.get(intake.worker(instance)).ended(instance);
    }

    /** Ends the instances that are silent too long. To be called by one thread about once a second. */
    void expireInstances() {
        instances.expire(this::ended);
    }

    /**
     * Converts the pushes in the intake, then stops; stops anyway when the time is up. To be called when no push is
     * offered to the intake any more.
     *
     * @return whether everything was converted
     */
    boolean finish(Duration timeout) {
        workers.forEach(ConversionWorker::beginToFinish);
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean finished = true;
        for (ConversionWorker worker : workers) {
            finished &= worker.finish(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
        }
        return finished;
    }
}
