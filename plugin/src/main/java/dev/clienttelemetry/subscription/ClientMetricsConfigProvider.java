/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.AllowedPaths;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SourceError;
import dev.clienttelemetry.core.subscription.SubscriptionData;
import dev.clienttelemetry.core.subscription.SubscriptionFiles;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies CLIENT_METRICS subscriptions from a YAML file or a directory of YAML files ({@link SubscriptionFiles}). The
 * keys are {@code names}, the complete list, and for each name {@code <name>.metrics}, {@code <name>.interval.ms} and
 * {@code <name>.match} in Kafka's syntax, if the file sets them.
 *
 * <p>Parameters ({@code config.providers.<provider>.param.*}), all optional:
 *
 * <ul>
 *   <li>{@code allowed.paths}: comma-separated absolute paths, which are resolved for each read. For a path
 *       outside of them, {@code get} returns empty data and logs a warning.
 *   <li>{@code ttl.ms}: the TTL of the data in milliseconds, at least 1; without it the data has none.
 *   <li>{@code poll.ms}: how often the plugin reads the files to find changes, at least 100, by default {@value
 *       #DEFAULT_POLL_MS} milliseconds.
 * </ul>
 *
 * <p>Anyone who may alter a broker's configs can declare an instance of this provider without {@code allowed.paths},
 * name any file, and read the resulting error. The exceptions and log lines of {@code get} therefore give only the path
 * that the caller has passed and a line number, and only a valid subscription file yields values.
 *
 * <p>The broker creates, configures and closes an instance at startup and for every change of a dynamic setting. If
 * {@code configure} threw during such a change, Kafka would ignore all dynamic defaults, including the retention. That
 * method cannot tell the two cases apart, so it never throws, and never accesses the file system. Thread-safe after
 * {@code configure}.
 */
public final class ClientMetricsConfigProvider implements ConfigProvider {
    /** The default of {@code poll.ms}. */
    private static final long DEFAULT_POLL_MS = 5_000;

    /**
     * The prefix of the parameters in the broker's configuration. It has a placeholder, because the provider does not
     * know its own name.
     */
    static final String PARAM_PREFIX = "config.providers.<name>.param.";

    private static final String TTL_MS = "ttl.ms";
    private static final String POLL_MS = "poll.ms";
    private static final List<String> PARAMETERS = List.of(AllowedPaths.CONFIG, POLL_MS, TTL_MS);

    private static final Logger LOG = LoggerFactory.getLogger(ClientMetricsConfigProvider.class);

    private AllowedPaths allowedPaths = AllowedPaths.ALL;
    private @Nullable Long ttlMs;
    private long pollMs = DEFAULT_POLL_MS;
    private @Nullable String parameterError;

    /** Creates an unconfigured provider. */
    public ClientMetricsConfigProvider() {}

    /**
     * Reads the provider's parameters, but no file. An invalid value or an unknown parameter is logged, and makes every
     * read fail. The defaults do not take its place, because a misspelt {@code allowed.paths} would then allow every path.
     *
     * @param configs the parameters, without their prefix
     */
    @Override
    public void configure(Map<String, ?> configs) {
        try {
            configureOrThrow(configs);
            parameterError = null;
        } catch (RuntimeException e) {
            parameterError = ExceptionText.text(e);
            LOG.error(
                    "Kafka has configured a ClientMetricsConfigProvider with an invalid parameter, so that instance cannot"
                            + " read any file: {}. Correct the parameter in server.properties, or delete it from the"
                            + " dynamic configuration if it is stored there",
                    parameterError);
        }
    }

    /** Configures the plugin's or the gateway's own instance, whose creator decides what an invalid parameter causes. */
    void configureOrThrow(Map<String, ?> configs) {
        rejectUnknown(configs.keySet());
        ttlMs = milliseconds(configs, TTL_MS, 1);
        Long poll = milliseconds(configs, POLL_MS, 100);
        pollMs = poll == null ? DEFAULT_POLL_MS : poll;
        Object paths = configs.get(AllowedPaths.CONFIG);
        allowedPaths = AllowedPaths.of(paths == null ? null : paths.toString());
    }

    private static void rejectUnknown(Set<String> keys) {
        for (String key : keys) {
            if (!PARAMETERS.contains(key)) {
                String nearest = NearestName.of(key, PARAMETERS);
                throw new ConfigException("Unknown parameter " + PARAM_PREFIX + Quoted.text(key) + ": "
                        + (nearest != null
                                ? "the nearest known one is " + PARAM_PREFIX + nearest
                                : "the known ones are " + String.join(", ", PARAMETERS)));
            }
        }
    }

    private static @Nullable Long milliseconds(Map<String, ?> configs, String key, long least) {
        Object value = configs.get(key);
        if (value == null) {
            return null;
        }
        long ms;
        try {
            ms = Long.parseLong(value.toString().trim());
        } catch (NumberFormatException e) {
            throw new ConfigException(PARAM_PREFIX + key, value, "must be a whole number of milliseconds, >= " + least);
        }
        if (ms < least) {
            throw new ConfigException(PARAM_PREFIX + key, value, "must be >= " + least);
        }
        return ms;
    }

    /**
     * Returns all keys of a file or directory.
     *
     * @param path the file or directory; null and empty give empty data
     * @return the data; empty if the path is not allowed
     * @throws ConfigException if a parameter is invalid, or if the files cannot be read or are invalid; the message does
     *     not quote the files
     */
    @Override
    public ConfigData get(String path) {
        return data(read(path));
    }

    /**
     * Returns some keys of a file or directory.
     *
     * @param path the file or directory; null and empty give empty data
     * @param keys the keys wanted; those that are not supplied are omitted
     * @return the data; empty if the path is not allowed
     * @throws ConfigException if a parameter is invalid, or if the files cannot be read or are invalid; the message does
     *     not quote the files
     */
    @Override
    public ConfigData get(String path, Set<String> keys) {
        Map<String, String> selected = new HashMap<>(read(path));
        selected.keySet().retainAll(keys);
        return data(selected);
    }

    private ConfigData data(Map<String, String> values) {
        return ttlMs == null ? new ConfigData(values) : new ConfigData(values, ttlMs);
    }

    private Map<String, String> read(@Nullable String path) {
        if (parameterError != null) {
            throw new ConfigException(parameterError);
        }
        if (path == null || path.isEmpty()) {
            return Map.of();
        }
        if (!allowedPaths.contain(Path.of(path))) {
            LOG.warn("{} No subscriptions are read from it.", forbidden(path));
            return Map.of();
        }
        try {
            Map<Path, ByteBuffer> files = files(path);
            Map<String, String> values = SubscriptionData.of(SubscriptionFiles.parse(files));
            SubscriptionFiles.unterminated(files).ifPresent(file -> warnIncomplete(path));
            return values;
        } catch (InvalidSourceException e) {
            throw unreadable(path, firstLine(e, Path.of(path).toAbsolutePath()));
        } catch (RuntimeException mayQuoteContent) {
            throw unreadable(path, 0);
        }
    }

    /** Returns the line of the first error, or 0. The files of a directory are not named, so their lines are omitted too. */
    private static int firstLine(InvalidSourceException invalid, Path path) {
        return invalid.errors().stream()
                .filter(error -> error.file().equals(path.toString()))
                .mapToInt(SourceError::line)
                .min()
                .orElse(0);
    }

    /** Creates an exception without a cause, because Kafka passes messages and causes on. */
    private static ConfigException unreadable(String path, int line) {
        return new ConfigException("Cannot read subscriptions from " + Quoted.line(path) + (line > 0 ? ":" + line : "")
                + ". To see why, run client-metrics validate with that path.");
    }

    /** Reads the bytes of the files at a path that the operator has configured. The exception may name any file. */
    Map<Path, ByteBuffer> files(String path) throws InvalidSourceException {
        if (parameterError != null) {
            throw new InvalidSourceException(parameterError);
        }
        // An absolute path lets the errors say where a relative one leads. Do not resolve symbolic links here, because
        // the links of a mounted ConfigMap point elsewhere after each change.
        Path file = Path.of(path).toAbsolutePath();
        if (!allowedPaths.contain(file)) {
            throw new InvalidSourceException(forbidden(file.toString()));
        }
        return SubscriptionFiles.bytes(file, allowedPaths);
    }

    private static String forbidden(String path) {
        return "The path " + Quoted.line(path) + " is not within allowed.paths or does not exist.";
    }

    static void warnIncomplete(String path) {
        LOG.warn("A subscription file at {} does not end with a newline and may be incomplete.", Quoted.line(path));
    }

    /** Returns how often to read the files to find changes, in milliseconds. */
    long pollMs() {
        return pollMs;
    }

    /** Does nothing, because the provider holds no resources. */
    @Override
    public void close() {}
}
