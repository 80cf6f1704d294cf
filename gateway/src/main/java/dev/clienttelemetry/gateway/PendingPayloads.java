/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.memory.HeapSize;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the payloads of pushes while the gateway checks with the upstream broker that their connections are
 * authenticated. If the memory limit is exceeded, the oldest payload is released first, because the broker responds
 * within milliseconds on an authenticated connection and never on any other. Thread-safe.
 */
public final class PendingPayloads {
    /** Roughly the memory of a request without its payload. */
    private static final int REQUEST_BYTES = 1024;

    private final long maxBytes;

    @GuardedBy("this")
    private final Set<Pending> oldestFirst = new LinkedHashSet<>();

    @GuardedBy("this")
    private long bytes;

    PendingPayloads(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Holds one payload until it is taken or released. */
    public final class Pending {
        private @Nullable ByteBuffer payload;

        private Pending(ByteBuffer payload) {
            this.payload = payload;
        }

        /** Removes and returns the payload; empty if it was released. */
        public Optional<ByteBuffer> take() {
            synchronized (PendingPayloads.this) {
                ByteBuffer taken = payload;
                release(this);
                oldestFirst.remove(this);
                return Optional.ofNullable(taken);
            }
        }
    }

    @GuardedBy("this")
    private void release(Pending pending) {
        if (pending.payload != null) {
            bytes -= cost(pending.payload);
            pending.payload = null;
        }
    }

    /**
     * Holds a payload during the authentication probe.
     *
     * @param payload the payload as the client sent it; empty for a request without one
     */
    public synchronized Pending add(ByteBuffer payload) {
        Pending added = new Pending(payload);
        oldestFirst.add(added);
        bytes += cost(payload);
        for (Iterator<Pending> oldest = oldestFirst.iterator(); bytes > maxBytes && oldestFirst.size() > 1; ) {
            release(oldest.next());
            oldest.remove();
        }
        return added;
    }

    /** Returns the bytes held. */
    public synchronized long bytes() {
        return bytes;
    }

    private static long cost(ByteBuffer payload) {
        return HeapSize.ofArray(payload.remaining()) + REQUEST_BYTES;
    }
}
