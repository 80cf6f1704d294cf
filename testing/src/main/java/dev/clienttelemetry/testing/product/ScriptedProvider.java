/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.product;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/**
 * Supplies one subscription, and misbehaves when a test says so. The product creates providers by their class name, so a
 * provider finds its test's {@link Script} by the path.
 */
public final class ScriptedProvider implements ConfigProvider {
    private static final Map<String, Script> SCRIPTS = new ConcurrentHashMap<>();

    /** Creates a provider. */
    public ScriptedProvider() {}

    /** Decides what the reads of one path do. At first, they supply the subscription {@code a}. Thread-safe. */
    public static final class Script implements AutoCloseable {
        private final String path = "/scripted/" + UUID.randomUUID();
        private final AtomicInteger reads = new AtomicInteger();
        private final Semaphore gate = new Semaphore(0);
        private volatile Runnable onRead = () -> {};
        private volatile String name = "a";

        /** Registers the script under a new path. */
        public Script() {
            SCRIPTS.put(path, this);
        }

        /** Returns the path to configure. */
        public String path() {
            return path;
        }

        /** Returns how many reads have begun. */
        public int reads() {
            return reads.get();
        }

        /** Runs an action on the reading thread in each read. */
        public void onRead(Runnable action) {
            onRead = action;
        }

        /** Makes each read throw, even a checked exception. */
        public void fail(Throwable failure) {
            onRead(() -> throwUndeclared(failure));
        }

        /** Blocks the next read until {@link #supply} is called. Like a stuck mount, the read ignores interrupts. */
        public void hang() {
            gate.drainPermits();
            onRead(gate::acquireUninterruptibly);
        }

        /** Returns whether a read is blocked. */
        public boolean isHanging() {
            return gate.hasQueuedThreads();
        }

        /** Ends any misbehaviour, and supplies a subscription with this name. */
        public void supply(String subscription) {
            name = subscription;
            onRead(() -> {});
            gate.release();
        }

        @Override
        public void close() {
            supply(name);
            SCRIPTS.remove(path);
        }
    }

    /** Throws a checked exception without declaring it, as Scala and Kotlin code can. */
    @SuppressWarnings("unchecked")
    public static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public ConfigData get(String path) {
        Script script = Objects.requireNonNull(SCRIPTS.get(path));
        script.reads.incrementAndGet();
        script.onRead.run();
        String name = script.name;
        return new ConfigData(Map.of("names", name, name + ".metrics", "org.apache.kafka.producer."));
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return get(path);
    }

    @Override
    public void close() {}
}
