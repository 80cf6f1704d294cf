/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SubscriptionData;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a ConfigProvider through {@code get()}. Works with every provider that supplies {@code names} and
 * {@code <name>.metrics}, {@code .interval.ms}, {@code .match}.
 */
final class ConfigDataSource implements SubscriptionSource {
    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionSource.class);

    private final ConfigProvider provider;
    private final String path;
    private final long refreshMs;
    private long nextReadMs;

    ConfigDataSource(ConfigProvider provider, String path, long refreshMs) {
        this.provider = provider;
        this.path = path;
        this.refreshMs = refreshMs;
    }

    @Override
    public Optional<SubscriptionSet> read() throws InvalidSourceException {
        return Optional.of(readNow());
    }

    @Override
    public SubscriptionSet readNow() throws InvalidSourceException {
        nextReadMs = refreshMs;
        ConfigData data;
        try {
            data = provider.get(path);
        } catch (ConfigException e) {
            throw new InvalidSourceException(Secrets.hidden(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            throw new InvalidSourceException("The provider cannot read " + path + ": " + Secrets.hidden(e.toString()));
        }
        if (data.data().isEmpty()) {
            throw new InvalidSourceException("The provider supplies nothing for " + path
                    + ": the path is missing or not allowed, or the source has no key 'names'.");
        }
        if (data.ttl() != null) {
            // A TTL of zero would make reading a busy loop.
            nextReadMs = Math.max(100, data.ttl());
        }
        try {
            return SubscriptionData.parse(data.data());
        } catch (InvalidSourceException e) {
            throw new InvalidSourceException(path + ": " + e.getMessage());
        }
    }

    @Override
    public long nextReadMs() {
        return nextReadMs;
    }

    @Override
    public void close() {
        try {
            provider.close();
        } catch (Throwable failure) {
            LOG.warn(
                    "Failed to close the subscription provider {}: {}",
                    provider.getClass().getName(),
                    ExceptionText.text(failure));
        }
    }
}
