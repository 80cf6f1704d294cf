/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.core.message.StateLog;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.subscription.ClientAttribute;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.MatchSelector;
import dev.clienttelemetry.core.subscription.Subscription;
import dev.clienttelemetry.core.subscription.SubscriptionReview;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import dev.clienttelemetry.core.subscription.SubscriptionWarning;
import dev.clienttelemetry.subscription.NamedConfigProvider;
import dev.clienttelemetry.subscription.ReadWatchdog;
import dev.clienttelemetry.subscription.SubscriptionSource;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the subscriptions at startup and whenever their source changes. If the source becomes invalid, the last valid
 * set stays active.
 */
final class ActiveSubscriptions implements Supplier<SubscriptionSet>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveSubscriptions.class);
    private static final long CLOSE_SECONDS = 2;
    private static final Set<ClientAttribute> UNAVAILABLE =
            Set.of(ClientAttribute.CLIENT_SOURCE_ADDRESS, ClientAttribute.CLIENT_SOURCE_PORT);

    private final ScheduledExecutorService scheduler;
    private final SubscriptionSource source;
    private final String path;
    private final IncludedMetrics included;
    private final ReadWatchdog watchdog;
    private final StateLog sourceLog;
    private volatile @Nullable SubscriptionSet active;
    private volatile boolean closed;

    @GuardedBy("this")
    private List<SubscriptionWarning> warnings = List.of();

    private ActiveSubscriptions(
            GatewaySettings.Subscriptions settings,
            IncludedMetrics included,
            ScheduledExecutorService scheduler,
            LongSupplier nanoClock) {
        this.included = included;
        this.scheduler = scheduler;
        this.path = settings.path();
        this.watchdog = new ReadWatchdog(path, nanoClock);
        this.sourceLog = new StateLog(LOG, nanoClock);
        this.source = SubscriptionSource.of(
                NamedConfigProvider.ofClass("subscriptions.provider", settings.provider(), settings.parameters()),
                settings.path(),
                settings.refreshMs());
    }

    /**
     * Reads the subscriptions and polls their source.
     *
     * @param included the metrics that the gateway exports, against which the subscriptions are reviewed
     * @param scheduler a single-threaded scheduler that rereads them
     * @param timer a scheduler with another thread, which reports reads that hang until the caller shuts it down
     * @param nanoClock a monotonic clock in nanoseconds
     * @throws ConfigException if the provider cannot be created or its data is invalid
     */
    static ActiveSubscriptions read(
            GatewaySettings.Subscriptions settings,
            IncludedMetrics included,
            ScheduledExecutorService scheduler,
            ScheduledExecutorService timer,
            LongSupplier nanoClock) {
        ActiveSubscriptions subscriptions = new ActiveSubscriptions(settings, included, scheduler, nanoClock);
        try {
            long periodMs = ReadWatchdog.CHECK_PERIOD.toMillis();
            timer.scheduleWithFixedDelay(subscriptions::reportHangingRead, periodMs, periodMs, TimeUnit.MILLISECONDS);
            subscriptions.readFirst();
            subscriptions.scheduleNext();
            return subscriptions;
        } catch (InvalidSourceException e) {
            subscriptions.close();
            throw new ConfigException(
                    "subscriptions.path", settings.path(), e.getMessage() + relativePathHint(settings));
        } catch (RuntimeException | Error e) {
            subscriptions.close();
            throw e;
        }
    }

    /**
     * Returns a hint that a relative path is resolved against the proxy's working directory, not the directory of its
     * configuration file.
     */
    private static String relativePathHint(GatewaySettings.Subscriptions settings) {
        try {
            Path path = Path.of(settings.path());
            return path.isAbsolute()
                    ? ""
                    : ". A relative path starts at the proxy's working directory, "
                            + Path.of("").toAbsolutePath() + "; an absolute one is safer";
        } catch (InvalidPathException e) {
            // The path is not a file path, so it belongs to another kind of provider.
            return "";
        }
    }

    @Override
    public SubscriptionSet get() {
        return Objects.requireNonNull(active);
    }

    private void scheduleNext() {
        scheduler.schedule(
                () -> {
                    try {
                        readAgain();
                    } finally {
                        // Reschedule even after an Error, because the next read may succeed.
                        scheduleNext();
                    }
                },
                source.nextReadMs(),
                TimeUnit.MILLISECONDS);
    }

    private synchronized void readFirst() throws InvalidSourceException {
        activate(watchdog.watch(source::readNow));
    }

    private synchronized void readAgain() {
        if (closed) {
            return;
        }
        try {
            watchdog.watch(source::read).ifPresent(this::activate);
        } catch (InvalidSourceException e) {
            failed(e.getMessage());
        } catch (Throwable e) {
            failed("Reading " + path + " failed: " + Secrets.hidden(e.toString()));
        }
    }

    /** Must not be synchronized, because a read that hangs holds this object's lock. */
    private void reportHangingRead() {
        watchdog.check(this::failed);
        sourceLog.tick();
    }

    private void failed(@Nullable String reason) {
        String effect =
                active == null ? "The gateway cannot start yet: " : "The last valid subscriptions stay active: ";
        sourceLog.failed(effect + reason);
    }

    private synchronized void activate(SubscriptionSet read) {
        sourceLog.recovered("The subscriptions at " + path + " are valid again");
        // Keep the same object if the set is unchanged, because a new object makes every client fetch its subscription
        // again.
        if (read.equals(active)) {
            return;
        }
        LOG.info(
                "{} subscriptions from {}: {}",
                read.byName().size(),
                path,
                Quoted.text(String.join(", ", read.byName().keySet())));
        for (Subscription subscription : read.subscriptions()) {
            for (MatchSelector selector : subscription.match()) {
                if (UNAVAILABLE.contains(selector.attribute())) {
                    LOG.warn(
                            "Subscription {} matches no client: it selects by {}, which the proxy does not provide",
                            Quoted.text(subscription.name()),
                            selector.attribute().key());
                }
            }
        }
        // Three warnings do not apply to the gateway. Unlike a broker, it does not make a client stop pushing after a
        // push that is too large, it does not offer zstd to clients that can fail with it, and it does not store
        // subscriptions in the cluster.
        List<SubscriptionWarning> found = SubscriptionReview.of(read, 1, included).stream()
                .filter(warning -> warning.kind() != SubscriptionWarning.Kind.BROAD
                        && warning.kind() != SubscriptionWarning.Kind.ZSTD
                        && warning.kind() != SubscriptionWarning.Kind.TOO_LONG)
                .toList();
        for (SubscriptionWarning warning : found) {
            if (!warnings.contains(warning)) {
                LOG.warn("{}", warning);
            }
        }
        warnings = found;
        active = read;
    }

    /** Closes the provider, but gives up after {@value #CLOSE_SECONDS} s if the provider hangs. */
    @Override
    public void close() {
        closed = true;
        Thread closing = new Thread(this::closeSource, "client-telemetry-gateway-subscriptions-close");
        closing.setDaemon(true);
        closing.start();
        try {
            closing.join(TimeUnit.SECONDS.toMillis(CLOSE_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closing.isAlive()) {
            LOG.warn(
                    "The provider of the subscriptions at {} hangs. It will be closed when it returns. A thread dump shows"
                            + " what it waits for",
                    path);
        }
    }

    private synchronized void closeSource() {
        source.close();
    }
}
