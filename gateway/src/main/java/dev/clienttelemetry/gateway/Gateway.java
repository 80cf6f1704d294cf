/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.convert.ZstdLibrary;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.gateway.protocol.TelemetryRequestMetrics;
import dev.clienttelemetry.gateway.protocol.TelemetryRequests;
import dev.clienttelemetry.pipeline.Pipeline;
import java.nio.ByteBuffer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the subscriptions, the request handler, the worker threads and the pipeline. All connections share one gateway.
 * Thread-safe.
 */
public final class Gateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
    private static final long EXPIRE_EVERY_SECONDS = 10;

    private final GatewaySettings settings;
    private final TelemetryRequestMetrics metrics = new TelemetryRequestMetrics();
    private final ScheduledExecutorService scheduler;
    private final ScheduledExecutorService deadlines;
    private final ActiveSubscriptions subscriptions;
    private final Pipeline pipeline;
    private final TelemetryRequests requests;
    private final Workers workers;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);
    private final ByteBuffer tooLarge;
    private final PendingPayloads pendingPayloads;

    private Gateway(
            GatewaySettings settings,
            ScheduledExecutorService scheduler,
            ScheduledExecutorService deadlines,
            ActiveSubscriptions subscriptions,
            Pipeline pipeline) {
        this.settings = settings;
        this.scheduler = scheduler;
        this.deadlines = deadlines;
        this.subscriptions = subscriptions;
        this.pipeline = pipeline;
        String zstdFailure = ZstdLibrary.failure();
        if (zstdFailure != null) {
            LOG.warn("The gateway offers clients only gzip, because {}", zstdFailure);
        }
        this.requests = new TelemetryRequests(
                subscriptions,
                pipeline::accept,
                settings.telemetryMaxBytes(),
                settings.instancesMax(),
                zstdFailure == null,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                metrics);
        this.tooLarge = ByteBuffer.allocate(Math.min(settings.telemetryMaxBytes(), Integer.MAX_VALUE - 16) + 1)
                .asReadOnlyBuffer();
        this.pendingPayloads = new PendingPayloads(settings.waitingMaxBytes());
        this.workers = new Workers(settings.workers(), settings.instancesMax(), settings.waitingMaxBytes(), deadlines);
        scheduler.scheduleWithFixedDelay(
                requests::expireInstances, EXPIRE_EVERY_SECONDS, EXPIRE_EVERY_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Reads the subscriptions, and starts the pipeline and the threads.
     *
     * @param settings the settings
     * @throws org.apache.kafka.common.config.ConfigException if a setting is invalid, in which case no thread is left
     *     running
     */
    public static Gateway start(GatewaySettings settings) {
        ScheduledExecutorService scheduler = scheduler("client-telemetry-gateway-scheduler");
        // Deadlines get their own thread, because the other scheduler calls the subscription provider, which may hang.
        ScheduledExecutorService deadlines = scheduler("client-telemetry-gateway-deadlines");
        ActiveSubscriptions subscriptions = null;
        Pipeline pipeline = null;
        try {
            ClientTelemetryConfig config = new ClientTelemetryConfig(settings.exporterConfig());
            subscriptions = ActiveSubscriptions.read(
                    settings.subscriptions(), config.includedMetrics(), scheduler, deadlines, System::nanoTime);
            pipeline = Pipeline.create(config, false);
            pipeline.start(settings.brokerId(), settings.clusterId());
            logMissingFacts(settings);
            return new Gateway(settings, scheduler, deadlines, subscriptions, pipeline);
        } catch (RuntimeException | Error e) {
            try {
                close(scheduler, deadlines, subscriptions, null, pipeline);
            } catch (RuntimeException | Error second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    private static ScheduledExecutorService scheduler(String name) {
        ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        // Almost every response arrives before its deadline, and the cancelled task would otherwise stay in memory for
        // seconds.
        scheduler.setRemoveOnCancelPolicy(true);
        return scheduler;
    }

    private static void logMissingFacts(GatewaySettings settings) {
        LOG.info(
                "The proxy does not provide a client's address, port, listener and security protocol, or its principal"
                        + " before Kroxylicious 0.19. These labels are omitted, and selectors on address or port match"
                        + " nothing{}{}",
                settings.brokerId() == null ? ". Set brokerId to get the label broker_id" : "",
                settings.clusterId() == null ? ". Set clusterId to get the label cluster_id" : "");
    }

    /** Returns the settings. */
    public GatewaySettings settings() {
        return settings;
    }

    /** Returns the handler of telemetry requests, which must be called on the {@link #workers}. */
    public TelemetryRequests requests() {
        return requests;
    }

    /** Returns the counters of telemetry requests. */
    public TelemetryRequestMetrics metrics() {
        return metrics;
    }

    /** Returns a shared placeholder that exceeds the size limit, and stands in for any payload that is too large. */
    public ByteBuffer tooLargePayload() {
        return tooLarge.duplicate();
    }

    /** Returns the payloads that are waiting for the upstream broker's response to the authentication probe. */
    public PendingPayloads pendingPayloads() {
        return pendingPayloads;
    }

    /** Returns the scheduler for response timeouts. */
    public ScheduledExecutorService deadlines() {
        return deadlines;
    }

    /** Returns the pipeline. */
    public Pipeline pipeline() {
        return pipeline;
    }

    /** Returns the threads for work that must not run on an event loop. */
    public Workers workers() {
        return workers;
    }

    /** Returns the rate-limited log for conditions that clients can trigger at will. */
    public RateLimitedLog log() {
        return limitedLog;
    }

    /** Stops the threads, and closes the pipeline after it has sent its pending pushes. */
    @Override
    public void close() {
        close(scheduler, deadlines, subscriptions, workers, pipeline);
    }

    /** Closes every component even if one of them throws, which the provider's or the pipeline's code may do. */
    private static void close(
            ScheduledExecutorService scheduler,
            ScheduledExecutorService deadlines,
            @Nullable ActiveSubscriptions subscriptions,
            @Nullable Workers workers,
            @Nullable Pipeline pipeline) {
        scheduler.shutdownNow();
        deadlines.shutdownNow();
        try (pipeline;
                workers;
                subscriptions) {
            LOG.debug("Closing the subscriptions, the workers and the pipeline");
        }
    }
}
