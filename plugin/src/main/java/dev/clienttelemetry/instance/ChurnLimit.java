/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.memory.HeapSize;
import dev.clienttelemetry.memory.StateBudget;
import java.util.Objects;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an application that constantly replaces its clients from flooding the backend with instance series. Thread-safe.
 *
 * <p>Each application has a token bucket, which fills in an hour. An instance that ends within five minutes of its first push
 * takes a token. While the bucket is empty, a new instance is exported only once it has lived that long. Counting ends instead
 * of starts exempts deployments and broker restarts of any size, unless they end instances that are still young.
 */
public final class ChurnLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ChurnLimit.class);
    private static final long SHORT_LIFE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long REFILL_NANOS = TimeUnit.HOURS.toNanos(1);

    /** The heap size of a bucket, its key without the strings, and its map entry. */
    private static final int BUCKET_BYTES = 160;

    private final ClientInstances instances;
    private final long tokenNanos;
    private final RateLimitedLog log;

    /** Only the buckets that are not full. */
    private final ConcurrentMap<ApplicationId, Bucket> buckets = new ConcurrentSkipListMap<>();

    /** A bucket that will be full again at {@code fullNanos}, by the clock of {@link ClientInstances}. */
    private record Bucket(StateBudget.Lease lease, long fullNanos) {}

    /**
     * Creates a limit.
     *
     * @param instances provides the clock and the state budget
     * @param maxPerHour the number of tokens in a full bucket, at least 1
     */
    public ChurnLimit(ClientInstances instances, int maxPerHour) {
        this.instances = instances;
        this.tokenNanos = REFILL_NANOS / maxPerHour;
        this.log = new RateLimitedLog(LOG, instances::now);
    }

    /** Returns whether the latest push of an instance may be exported with the instance's own series. */
    public boolean admits(ClientInstance instance) {
        if (!isYoung(instance)) {
            return true;
        }
        ApplicationId application = applicationOf(instance);
        Bucket bucket = buckets.get(application);
        if (bucket == null || hasToken(bucket, instances.now()) || instance.isAdmitted()) {
            instance.admit();
            return true;
        }
        log.warn(
                "churn",
                () -> "The application " + Quoted.text(application.name()) + " of "
                        + Quoted.text(application.principal())
                        + " creates many short-lived clients, so the otlp exporter skips the first five minutes of its new"
                        + " instances. Application metrics and the topic stay complete. Make the application reuse its"
                        + " clients, or raise client.telemetry.instances.churn.max");
        return false;
    }

    /** Records that an instance has terminated or expired. The end is ignored if the state budget has no room for a bucket. */
    public synchronized void ended(ClientInstance instance) {
        if (!isYoung(instance)) {
            return;
        }
        long now = instances.now();
        ApplicationId application = applicationOf(instance);
        Bucket bucket = buckets.get(application);
        if (bucket == null) {
            long bytes = BUCKET_BYTES + HeapSize.of(application.name()) + HeapSize.of(application.principal());
            StateBudget.Lease lease =
                    instances.budget().leaseForInstance(instance.owner(), bytes, () -> remove(application));
            if (lease == null) {
                return;
            }
            bucket = new Bucket(lease, now);
        }
        long missingNanos = Math.max(0, bucket.fullNanos() - now) + tokenNanos;
        buckets.put(application, new Bucket(bucket.lease(), now + Math.min(missingNanos, REFILL_NANOS)));
    }

    /** Frees the memory of the buckets that are full again. */
    public synchronized void expire() {
        long now = instances.now();
        buckets.forEach((application, bucket) -> {
            if (bucket.fullNanos() <= now) {
                remove(application);
            }
        });
    }

    private synchronized void remove(ApplicationId application) {
        Bucket bucket = buckets.remove(application);
        if (bucket != null) {
            bucket.lease().close();
        }
    }

    private boolean hasToken(Bucket bucket, long now) {
        return bucket.fullNanos() - now + tokenNanos <= REFILL_NANOS;
    }

    /** An instance without an application has pushed no data point, so it has no series to limit. */
    private static boolean isYoung(ClientInstance instance) {
        return instance.application() != null
                && instance.lastPushNanos() - instance.firstPushNanos() < SHORT_LIFE_NANOS;
    }

    private static ApplicationId applicationOf(ClientInstance instance) {
        return new ApplicationId(
                Objects.requireNonNull(instance.application()),
                Objects.requireNonNullElse(instance.client().principal(), ""));
    }
}
