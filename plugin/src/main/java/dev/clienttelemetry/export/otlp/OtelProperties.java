/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.connection.ProxyVariables;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.name.Spelling;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the {@code otel.*} settings. {@code server.properties} takes precedence over system properties, which take
 * precedence over environment variables. The last two may be meant for an OpenTelemetry agent in the same process, so
 * an invalid value there only causes a warning. Messages never show a value. Immutable.
 */
public final class OtelProperties {
    static final String GENERAL = "otel.exporter.otlp.";
    static final String METRICS = GENERAL + "metrics.";

    private static final Logger LOG = LoggerFactory.getLogger(OtelProperties.class);
    private static final String TEMPORALITY = METRICS + "temporality.preference";
    private static final String RESOURCE_ATTRIBUTES = "otel.resource.attributes";
    private static final String EXPORT_INTERVAL = "otel.metric.export.interval";
    private static final String SERVER = "server.properties";
    private static final String CUMULATIVE = "cumulative";
    private static final List<String> OPTIONS = List.of(
            "endpoint",
            "protocol",
            "headers",
            "timeout",
            "compression",
            "certificate",
            "client.key",
            "client.certificate");

    /** A non-empty setting. Its methods throw an unchecked exception if the value is invalid. */
    record Setting(String key, String value, String origin) {
        ConfigProperties asProperties() {
            return DefaultConfigProperties.createFromMap(Map.of(key, value));
        }

        String oneOf(String... valid) {
            String lowerCase = value.toLowerCase(Locale.ROOT);
            require(List.of(valid).contains(lowerCase));
            return lowerCase;
        }

        Duration durationUpTo(Duration max) {
            Duration duration = asProperties().getDuration(key, Duration.ZERO);
            require(duration.toMillis() >= 1 && duration.compareTo(max) <= 0);
            return duration;
        }

        void require(boolean valid) {
            if (!valid) {
                throw new IllegalArgumentException(key);
            }
        }

        @Override
        public String toString() {
            return key + " (from " + origin + ")";
        }
    }

    private final Map<String, Setting> settings;
    private final ProxyVariables proxyVariables;
    private final String temporalityPreference;
    private final Duration exportInterval;
    private final Map<String, String> resourceAttributes;

    private OtelProperties(Map<String, Setting> settings, ProxyVariables proxyVariables) {
        this.settings = settings;
        this.proxyVariables = proxyVariables;
        this.temporalityPreference = parse(TEMPORALITY, "cumulative, delta or lowmemory", OtelProperties::temporality)
                .orElse(CUMULATIVE);
        this.exportInterval = parse(
                        EXPORT_INTERVAL, "a duration from 1ms to 24h", s -> s.durationUpTo(Duration.ofDays(1)))
                .orElse(Duration.ofMinutes(1));
        this.resourceAttributes = parse(
                        RESOURCE_ATTRIBUTES, "key=value pairs separated by commas", s -> s.asProperties()
                                .getMap(s.key()))
                .orElse(Map.of());
    }

    private OtelProperties(OtelProperties other, Map<String, String> resourceAttributes) {
        this.settings = other.settings;
        this.proxyVariables = other.proxyVariables;
        this.temporalityPreference = other.temporalityPreference;
        this.exportInterval = other.exportInterval;
        this.resourceAttributes = Map.copyOf(resourceAttributes);
    }

    /**
     * Merges the sources, and parses the settings that apply to all exporters.
     *
     * @throws ConfigException if such a setting in {@code serverProperties} is invalid
     */
    public static OtelProperties of(
            Map<String, String> serverProperties, Map<?, ?> systemProperties, Map<String, String> environment) {
        Map<String, Setting> merged = new HashMap<>();
        environment.forEach(
                (key, value) -> put(merged, key.replace('_', '.'), value, "the environment variable " + key));
        systemProperties.forEach((key, value) -> put(merged, key.toString(), value.toString(), "a system property"));
        for (String key : serverProperties.keySet()) {
            warnIfUnknown(normalized(key));
            // Setting either the general or the metrics-specific key here, even to an empty value, hides both keys in
            // the other sources.
            String general = normalized(key).replace(METRICS, GENERAL);
            merged.keySet().removeIf(other -> other.replace(METRICS, GENERAL).equals(general));
        }
        serverProperties.forEach((key, value) -> put(merged, key, value, SERVER));
        return new OtelProperties(merged, new ProxyVariables(environment));
    }

    /**
     * Returns these settings without the resource attributes that a backend could translate to the same label as one of
     * the given keys.
     *
     * @param keysOrigin the setting that defines the keys, for messages
     * @throws ConfigException if such an attribute is set in {@code server.properties}
     */
    public OtelProperties withoutResourceAttributes(Set<String> keys, String keysOrigin) {
        Set<String> taken = keys.stream().map(Spelling::normalized).collect(Collectors.toSet());
        Map<String, String> kept = new HashMap<>();
        resourceAttributes.forEach((key, value) -> {
            Setting setting = Objects.requireNonNull(settings.get(RESOURCE_ATTRIBUTES));
            if (!taken.contains(Spelling.normalized(key))) {
                kept.put(key, value);
            } else if (setting.origin().equals(SERVER)) {
                throw new ConfigException("The key " + Quoted.line(key) + " of " + RESOURCE_ATTRIBUTES
                        + " collides with a key of " + keysOrigin + ". Remove one of them");
            } else {
                LOG.warn("Ignoring the key {} of {}, because {} also sets it", Quoted.line(key), setting, keysOrigin);
            }
        });
        return new OtelProperties(this, kept);
    }

    /** Returns {@code cumulative}, {@code delta} or {@code lowmemory}. */
    public String temporalityPreference() {
        return temporalityPreference;
    }

    /** Returns how often the plugin's own metrics are exported. */
    public Duration exportInterval() {
        return exportInterval;
    }

    /** Returns {@code otel.resource.attributes}. The values are still percent-encoded. */
    public Map<String, String> resourceAttributes() {
        return resourceAttributes;
    }

    ProxyVariables proxyVariables() {
        return proxyVariables;
    }

    /**
     * Parses an option of the OTLP exporter. The metrics-specific key takes precedence over the general key.
     *
     * @param expected describes the valid values
     * @param parser throws any unchecked exception for an invalid value
     */
    <T> Optional<T> option(String name, String expected, Function<Setting, T> parser) {
        String hint = withKeysInForce(expected);
        return parse(METRICS + name, hint, parser).or(() -> parse(GENERAL + name, hint, parser));
    }

    /** Replaces each general key in a hint with the metrics-specific key if that is set, and so takes precedence. */
    String withKeysInForce(String hint) {
        return OPTIONS.stream()
                .filter(this::hasMetricsKey)
                .reduce(hint, (text, name) -> text.replace(GENERAL + name, METRICS + name));
    }

    boolean hasMetricsKey(String name) {
        return settings.containsKey(METRICS + name);
    }

    /** Returns the path that an option names, even if the file is missing or invalid; null if there is none. */
    @Nullable
    Path path(String name) {
        Setting setting = settings.getOrDefault(METRICS + name, settings.get(GENERAL + name));
        try {
            return setting == null ? null : Path.of(setting.value());
        } catch (InvalidPathException mayQuoteSecrets) {
            return null;
        }
    }

    private <T> Optional<T> parse(String key, String expected, Function<Setting, T> parser) {
        Setting setting = settings.get(key);
        if (setting == null) {
            return Optional.empty();
        }
        try {
            T value = parser.apply(setting);
            if (!setting.origin().equals(SERVER)) {
                LOG.info("Using {}. To override it, set it in {}; an empty value also overrides it", setting, SERVER);
                if (ConfigTransformer.DEFAULT_PATTERN.matcher(setting.value()).find()) {
                    LOG.warn(
                            "{} contains a placeholder of the form ${provider:...}, which is used as literal text."
                                    + " Kafka resolves placeholders only in {}",
                            setting,
                            SERVER);
                }
            }
            return Optional.of(value);
        } catch (RuntimeException mayQuoteSecrets) {
            if (setting.origin().equals(SERVER)) {
                throw new ConfigException("Invalid value for configuration " + key + ": must be " + expected);
            }
            LOG.warn("Ignoring {}: for this plugin it must be {}", setting, expected);
            return Optional.empty();
        }
    }

    private static String temporality(Setting setting) {
        String preference = setting.oneOf(CUMULATIVE, "delta", "lowmemory");
        if (!preference.equals(CUMULATIVE) && !setting.origin().equals(SERVER)) {
            LOG.warn("{} changes the counters of all clients to {}. Set it in {}", setting, preference, SERVER);
        }
        return preference;
    }

    private static void put(Map<String, Setting> settings, String key, String value, String origin) {
        String name = normalized(key);
        if (name.startsWith("otel.") && !value.isBlank()) {
            settings.put(name, new Setting(name, value.strip(), origin));
        }
    }

    private static void warnIfUnknown(String key) {
        List<String> known = new ArrayList<>(List.of(TEMPORALITY, RESOURCE_ATTRIBUTES, EXPORT_INTERVAL));
        OPTIONS.forEach(option -> known.addAll(List.of(GENERAL + option, METRICS + option)));
        if (!known.contains(key)) {
            String nearest = NearestName.correctionOf(key, known);
            LOG.warn(
                    "{} has no effect on this plugin{}",
                    Quoted.line(key),
                    nearest == null ? "" : "; did you mean " + nearest + "?");
        }
    }

    private static String normalized(String key) {
        return key.toLowerCase(Locale.ROOT).replace('-', '.');
    }
}
