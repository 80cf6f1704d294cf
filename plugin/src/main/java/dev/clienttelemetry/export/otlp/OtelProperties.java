/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigException;

/**
 * Merges the {@code otel.*} settings into one map: {@code server.properties} over system properties over environment
 * variables. A setting in {@code server.properties}, in its general form ({@code otel.exporter.otlp.endpoint}) or in
 * the form for metrics ({@code otel.exporter.otlp.metrics.endpoint}), hides both forms from elsewhere, also if it is
 * empty. The map has only the settings of the OTLP metrics exporter, {@code otel.resource.attributes} and
 * {@code otel.metric.export.interval}. Settings for an OpenTelemetry agent in the same process
 * ({@code otel.sdk.disabled}, {@code otel.config.file} and so on) have no effect. Immutable.
 *
 * <p>The getters throw {@link ConfigException}, which names the key and a valid value.
 */
public final class OtelProperties {
    static final String GENERAL = "otel.exporter.otlp.";
    static final String METRICS = "otel.exporter.otlp.metrics.";
    static final String TEMPORALITY = METRICS + "temporality.preference";
    private static final String RESOURCE_ATTRIBUTES = "otel.resource.attributes";
    private static final String EXPORT_INTERVAL = "otel.metric.export.interval";

    private static final String CUMULATIVE = "cumulative";
    private static final Duration DEFAULT_EXPORT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration MAX_EXPORT_INTERVAL = Duration.ofDays(1);

    /** The options with a general form and a form for metrics. */
    private static final Set<String> OPTIONS = Set.of(
            "endpoint",
            "protocol",
            "headers",
            "timeout",
            "compression",
            "certificate",
            "client.key",
            "client.certificate");

    private static final Set<String> OTHERS = Set.of(TEMPORALITY, RESOURCE_ATTRIBUTES, EXPORT_INTERVAL);

    private static final Set<String> TEMPORALITIES = Set.of(CUMULATIVE, "delta", "lowmemory");

    /**
     * A value and its origin.
     *
     * @param value not empty, without blanks around it
     * @param origin for messages; empty for {@code server.properties}
     */
    private record Setting(String value, String origin) {}

    /** An invalid setting. */
    static final class InvalidConfigException extends ConfigException {
        private static final long serialVersionUID = 1;

        private final String key;

        private InvalidConfigException(String key, String message) {
            super(message);
            this.key = key;
        }

        String key() {
            return key;
        }
    }

    private final Map<String, Setting> settings;
    private final DefaultConfigProperties values;
    private final List<String> warnings;

    private OtelProperties(Map<String, Setting> settings, List<String> warnings) {
        this.settings = settings;
        this.warnings = List.copyOf(warnings);
        Map<String, String> map = new LinkedHashMap<>();
        settings.forEach((key, setting) -> map.put(key, setting.value()));
        this.values = DefaultConfigProperties.createFromMap(map);
    }

    /**
     * Merges the settings. An invalid setting that is not from {@code server.properties} is ignored with a warning,
     * because it may be meant for an OpenTelemetry agent in the same process.
     *
     * @param serverProperties the broker's settings; keys other than {@code otel.*} are ignored
     * @param systemProperties system properties
     * @param environment environment variables under their own names, such as {@code OTEL_EXPORTER_OTLP_ENDPOINT}
     */
    public static OtelProperties of(
            Map<String, ?> serverProperties, Map<?, ?> systemProperties, Map<String, String> environment) {
        Map<String, Setting> server = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        serverProperties.forEach((key, value) -> {
            String name = normalized(key);
            if (isKnown(name)) {
                server.put(
                        name, new Setting(value == null ? "" : value.toString().strip(), ""));
            } else if (name.startsWith("otel.")) {
                warnings.add(ineffective(name));
            }
        });
        Map<String, Setting> merged = new TreeMap<>();
        environment.forEach((key, value) ->
                put(merged, normalized(key).replace('_', '.'), value, " (from the environment variable " + key + ")"));
        systemProperties.forEach((key, value) ->
                put(merged, normalized(String.valueOf(key)), value, " (from the system property " + key + ")"));
        server.keySet().forEach(name -> {
            String option = optionOf(name);
            merged.remove(name);
            if (option != null) {
                merged.remove(GENERAL + option);
                merged.remove(METRICS + option);
            }
        });
        merged.putAll(server);
        merged.values().removeIf(setting -> setting.value().isEmpty());
        return new OtelProperties(merged, warnings).withoutInvalidFromElsewhere();
    }

    private static void put(Map<String, Setting> settings, String name, Object value, String origin) {
        if (isKnown(name) && value instanceof String text && !text.isBlank()) {
            settings.put(name, new Setting(text.strip(), origin));
        }
    }

    /** An invalid setting in {@code server.properties} stays: it stops the start when the connection is opened. */
    private OtelProperties withoutInvalidFromElsewhere() {
        try {
            OtlpSettings.check(this);
            return this;
        } catch (InvalidConfigException invalid) {
            if (origin(invalid.key()).isEmpty()) {
                return this;
            }
            Map<String, Setting> rest = new TreeMap<>(settings);
            rest.remove(invalid.key());
            List<String> more = new ArrayList<>(warnings);
            more.add("Ignored, because it is not from server.properties and this plugin cannot use it: "
                    + invalid.getMessage());
            return new OtelProperties(rest, more).withoutInvalidFromElsewhere();
        }
    }

    /**
     * Returns a line for the log for each setting that has no effect or probably an unintended one: unknown
     * {@code otel.*} keys of {@code server.properties}, invalid settings from elsewhere, and a temporality from
     * elsewhere. Without secrets.
     */
    public List<String> warnings() {
        List<String> all = new ArrayList<>(warnings);
        String temporality = temporalityPreference();
        if (!temporality.equals(CUMULATIVE) && !origin(TEMPORALITY).isEmpty()) {
            all.add(TEMPORALITY + "=" + temporality + " applies to the metrics of all clients, but it is not from"
                    + " server.properties" + origin(TEMPORALITY) + ". Set it in server.properties, to " + temporality
                    + " or to " + CUMULATIVE);
        }
        return all;
    }

    /**
     * Returns each effective setting that is not from {@code server.properties}: its key and its origin, without its
     * value.
     */
    public List<String> fromElsewhere() {
        Set<String> keys = new TreeSet<>(OTHERS);
        for (String option : OPTIONS) {
            keys.add(keyOf(option));
        }
        return keys.stream()
                .filter(key -> !origin(key).isEmpty())
                .map(key -> key + origin(key))
                .toList();
    }

    /**
     * Returns {@code otel.exporter.otlp.metrics.temporality.preference}: {@code cumulative} (the default),
     * {@code delta} or {@code lowmemory}.
     *
     * @throws ConfigException for any other value
     */
    public String temporalityPreference() {
        String value = getString(TEMPORALITY);
        if (value == null) {
            return CUMULATIVE;
        }
        String preference = value.toLowerCase(Locale.ROOT);
        if (!TEMPORALITIES.contains(preference)) {
            throw invalid(TEMPORALITY, value, "must be cumulative, delta or lowmemory");
        }
        return preference;
    }

    /**
     * Returns {@code otel.metric.export.interval}, how often the plugin's own metrics are sent: from 1 ms to a day, one
     * minute by default.
     *
     * @throws ConfigException for any other value
     */
    public Duration exportInterval() {
        Duration interval = duration(EXPORT_INTERVAL, MAX_EXPORT_INTERVAL);
        return interval == null ? DEFAULT_EXPORT_INTERVAL : interval;
    }

    /**
     * Returns {@code otel.resource.attributes}, with the values percent-encoded as they are written.
     *
     * @throws ConfigException if it is not a list of key=value pairs
     */
    public Map<String, String> resourceAttributes() {
        return getMap(RESOURCE_ATTRIBUTES);
    }

    /** Returns a duration from 1 ms to a maximum, or null if it is not set. */
    Duration duration(String key, Duration max) {
        Duration duration;
        try {
            duration = values.getDuration(key);
        } catch (ConfigurationException | ArithmeticException e) {
            throw invalid(
                    key, getString(key), "must be a number of milliseconds, or a number with ms, s, m or h behind it");
        }
        if (duration != null && (duration.compareTo(max) > 0 || duration.compareTo(Duration.ofMillis(1)) < 0)) {
            throw invalid(key, getString(key), "must be between 1 ms and " + max.toHours() + " h");
        }
        return duration;
    }

    /** Returns the key of an option: that for metrics if it is set, else the general one. */
    String keyOf(String option) {
        return settings.containsKey(METRICS + option) ? METRICS + option : GENERAL + option;
    }

    /** Returns the value of an option, or null. */
    String option(String option) {
        return getString(keyOf(option));
    }

    /** Returns an exception about a value that may be shown. */
    ConfigException invalid(String key, String shown, String what) {
        return new InvalidConfigException(key, new ConfigException(key, shown, what + origin(key)).getMessage());
    }

    /** Returns an exception about a value that may be secret. */
    ConfigException invalid(String key, String what) {
        return new InvalidConfigException(key, "Invalid value for configuration " + key + ": " + what + origin(key));
    }

    /** Returns a value, or null if it is not set. */
    String getString(String key) {
        return values.getString(key);
    }

    /** Returns the pairs of a setting; empty if it is not set. */
    Map<String, String> getMap(String key) {
        try {
            return values.getMap(key);
        } catch (ConfigurationException e) {
            // OpenTelemetry's message shows the whole value.
            List<String> pairs = values.getList(key);
            int number = 1;
            while (number < pairs.size() && isPair(pairs.get(number - 1))) {
                number++;
            }
            throw invalid(key, "must be key=value pairs with commas between them; number " + number + " is not one");
        }
    }

    private static boolean isPair(String text) {
        int equals = text.indexOf('=');
        return equals > 0
                && !text.substring(0, equals).isBlank()
                && !text.substring(equals + 1).isBlank();
    }

    /** Returns the settings as OpenTelemetry reads them. */
    DefaultConfigProperties values() {
        return values;
    }

    private String origin(String key) {
        Setting setting = settings.get(key);
        return setting == null ? "" : setting.origin();
    }

    private static String ineffective(String name) {
        String nearest = nearestKnown(name);
        return Quoted.line(name) + " has no effect here"
                + (nearest != null ? "; did you mean " + nearest + "?" : ": " + whatHasAnEffect(name));
    }

    private static boolean isKnown(String name) {
        return OTHERS.contains(name) || optionOf(name) != null;
    }

    private static String optionOf(String name) {
        String option;
        if (name.startsWith(METRICS)) {
            option = name.substring(METRICS.length());
        } else if (name.startsWith(GENERAL)) {
            option = name.substring(GENERAL.length());
        } else {
            return null;
        }
        return OPTIONS.contains(option) ? option : null;
    }

    /** Returns a key in the form in which OpenTelemetry compares keys. */
    private static String normalized(String key) {
        return key.toLowerCase(Locale.ROOT).replace('-', '.');
    }

    private static String whatHasAnEffect(String name) {
        return name.startsWith(GENERAL)
                ? "of the settings of the OTLP exporter only " + String.join(", ", new TreeSet<>(OPTIONS))
                        + " (each also for metrics) and metrics.temporality.preference have"
                : "of the otel.* settings only those of the OTLP metrics exporter, " + RESOURCE_ATTRIBUTES + " and "
                        + EXPORT_INTERVAL + " have";
    }

    private static String nearestKnown(String name) {
        Set<String> known = new TreeSet<>(OTHERS);
        for (String option : OPTIONS) {
            known.add(GENERAL + option);
            known.add(METRICS + option);
        }
        return NearestName.correctionOf(name, known);
    }
}
