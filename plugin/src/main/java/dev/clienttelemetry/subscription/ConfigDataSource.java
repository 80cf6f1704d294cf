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
 * Reads a ConfigProvider whose {@code get(path)} returns all keys: {@code names}, and {@code <name>.metrics},
 * {@code .interval.ms} and {@code .match}. A provider that fails is not recreated, because repeated logins can lock an
 * account.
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
        ConfigData data = callProvider();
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

    private ConfigData callProvider() throws InvalidSourceException {
        try {
            return provider.get(path);
        } catch (ConfigException e) {
            throw new InvalidSourceException(Secrets.hidden(String.valueOf(e.getMessage())));
        } catch (Throwable e) {
            // Scala and Kotlin code can throw checked exceptions without declaring them.
            throw new InvalidSourceException("The provider cannot read " + path + ": " + Secrets.hidden(e.toString()));
        } finally {
            // If the provider has set the interrupt flag, the caller's next blocking call would fail.
            Thread.interrupted();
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
