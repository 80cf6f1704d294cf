/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import io.opentelemetry.common.ComponentLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import okhttp3.OkHttpClient;
import okio.Okio;
import org.slf4j.LoggerFactory;

/**
 * Redirects the log records of the bundled libraries from java.util.logging to SLF4J. Each record becomes one line, and
 * the same line is logged at most once a minute. Without this, a broker would print the records to stderr with stack
 * traces.
 *
 * <p>The loggers are named after packages that the build relocates, so in a broker only this plugin logs to them.
 */
public final class LibraryLogs extends Handler {
    private static final int MAX_KIND_LENGTH = 80;

    /** Strong references: java.util.logging discards unreferenced loggers together with their handlers. */
    private static final List<Logger> ROUTED = new ArrayList<>();

    private final Formatter formatter = new SimpleFormatter();
    private final RateLimitedLog limit;

    LibraryLogs(LongSupplier nanoClock) {
        this.limit = new RateLimitedLog(LoggerFactory.getLogger(LibraryLogs.class), nanoClock);
    }

    /** Starts routing the records to SLF4J. Idempotent. */
    public static synchronized void route() {
        if (!ROUTED.isEmpty()) {
            return;
        }
        LibraryLogs handler = new LibraryLogs(System::nanoTime);
        String openTelemetry = ComponentLoader.class.getPackageName();
        for (String name : List.of(
                openTelemetry.substring(0, openTelemetry.lastIndexOf('.')),
                OkHttpClient.class.getPackageName(),
                Okio.class.getPackageName())) {
            Logger logger = Logger.getLogger(name);
            logger.addHandler(handler);
            logger.setUseParentHandlers(false);
            ROUTED.add(logger);
        }
    }

    @Override
    public void publish(LogRecord logged) {
        if (!isLoggable(logged)) {
            return;
        }
        String logger = String.valueOf(logged.getLoggerName());
        String message = Quoted.line(formatter.formatMessage(logged));
        Throwable thrown = logged.getThrown();
        String line = thrown == null ? message : message + " (" + Quoted.line(thrown.toString()) + ")";
        org.slf4j.Logger target = LoggerFactory.getLogger(logger);
        if (logged.getLevel().intValue() < Level.INFO.intValue()) {
            target.debug("{}", line);
            return;
        }
        String kind = logger + message.substring(0, Math.min(MAX_KIND_LENGTH, message.length()));
        String admitted = limit.admitted(kind, line);
        if (admitted == null) {
            return;
        }
        if (logged.getLevel().intValue() >= Level.WARNING.intValue()) {
            target.warn("{}", admitted);
        } else {
            target.info("{}", admitted);
        }
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
