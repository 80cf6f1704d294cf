/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.Property;

/** Captures the plugin's log while a test runs. Each event becomes one string with the level, message and cause. */
public final class CapturedLog implements AutoCloseable {
    private static final String PLUGIN = "dev.clienttelemetry";

    private final String name;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final LoggerContext context = (LoggerContext) LogManager.getContext(false);
    private final Appender appender = new Appender();

    /** Starts capturing. */
    public CapturedLog() {
        this(PLUGIN);
    }

    /** Starts capturing the loggers of another package. */
    public CapturedLog(String name) {
        this(name, Level.INFO);
    }

    /** Starts capturing the loggers of a package from another level than INFO. */
    public CapturedLog(String name, Level level) {
        this.name = name;
        appender.start();
        Configuration configuration = context.getConfiguration();
        LoggerConfig logger = new LoggerConfig(name, level, true);
        logger.addAppender(appender, level, null);
        configuration.addLogger(name, logger);
        context.updateLoggers();
    }

    /** Returns all events so far. */
    public List<String> lines() {
        return lines;
    }

    /** Returns the events so far that contain a text. */
    public List<String> lines(String containing) {
        return lines.stream().filter(line -> line.contains(containing)).toList();
    }

    @Override
    public void close() {
        context.getConfiguration().removeLogger(name);
        context.updateLoggers();
        appender.stop();
    }

    private final class Appender extends AbstractAppender {
        Appender() {
            super("captured", null, null, true, Property.EMPTY_ARRAY);
        }

        @Override
        public void append(LogEvent event) {
            Throwable cause = event.getThrown();
            lines.add(event.getLevel() + " " + event.getMessage().getFormattedMessage()
                    + (cause == null ? "" : " " + cause));
        }
    }
}
