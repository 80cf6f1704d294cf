/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Closes a connection that neither completes the headers of a request nor reads enough of a response within a period.
 * An idle timeout alone is not enough, because every byte restarts it. Thread-safe.
 */
final class SlowConnections implements Connection.Listener {
    static final Duration PERIOD = Duration.ofSeconds(10);

    private static final long MIN_BYTES = 64 * 1024;

    private final Scheduler scheduler;
    private final Map<Connection, Scheduler.Task> checks = new ConcurrentHashMap<>();

    SlowConnections(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public void onOpened(Connection connection) {
        checks.put(connection, scheduleCheck(connection));
    }

    private Scheduler.Task scheduleCheck(Connection connection) {
        long requests = connection.getMessagesIn();
        long bytes = connection.getBytesOut();
        return scheduler.schedule(
                () -> {
                    if (connection.getMessagesIn() > requests || connection.getBytesOut() - bytes >= MIN_BYTES) {
                        checks.computeIfPresent(connection, (open, done) -> scheduleCheck(open));
                    } else {
                        connection.getEndPoint().close();
                    }
                },
                PERIOD);
    }

    @Override
    public void onClosed(Connection connection) {
        Scheduler.Task check = checks.remove(connection);
        if (check != null) {
            check.cancel();
        }
    }
}
