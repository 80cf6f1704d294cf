/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.connection.ConfigText;
import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.export.prometheus.PrometheusSettings;
import dev.clienttelemetry.export.topic.TopicSettings;
import dev.clienttelemetry.subscription.SynchronizerSettings;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;

/**
 * The plugin's keys in the host's configuration: their defaults, their meaning, and the check of their values.
 * Immutable.
 *
 * <p>Kafka hands a reporter the host's whole configuration: Strings at start, and the types that Kafka parsed when the
 * reporter is added to a running broker. Both are taken. The keys that begin with {@code otel.} are only passed on.
 */
public final class ClientTelemetryConfig {
    /** The prefix of all keys; {@link #definition} says what each means. */
    public static final String PREFIX = "client.telemetry.";

    public static final String LABELS = PREFIX + "labels";
    public static final String SERVICE_NAME = PREFIX + "service.name";
    public static final String BUFFER_MAX_BYTES = PREFIX + "buffer.max.bytes";
    public static final String BATCH_MAX_BYTES = PREFIX + "batch.max.bytes";
    public static final String BATCH_LINGER_MS = PREFIX + "batch.linger.ms";
    public static final String BATCH_MAX_AGE_MS = PREFIX + "batch.max.age.ms";
    public static final String REQUESTS_IN_FLIGHT_MAX = PREFIX + "requests.in.flight.max";
    public static final String STATE_MAX_BYTES = PREFIX + "state.max.bytes";
    public static final String APPLICATION_RULES = ApplicationRules.CONFIG_KEY;
    public static final String NAN_GAUGES = PREFIX + "nan.gauges";
    public static final String SUBSCRIPTIONS_PROVIDER = PREFIX + "subscriptions.provider";
    public static final String SUBSCRIPTIONS_PATH = PREFIX + "subscriptions.path";
    public static final String SUBSCRIPTIONS_PRUNE = PREFIX + "subscriptions.prune";
    public static final String SUBSCRIPTIONS_REFRESH_MS = PREFIX + "subscriptions.refresh.ms";

    /** The prefix of the settings of the Admin client that applies subscriptions. */
    public static final String ADMIN_PREFIX = PluginClient.ADMIN.prefix();

    /** The prefix of the settings of the producer that writes to the topic. */
    public static final String PRODUCER_PREFIX = PluginClient.PRODUCER.prefix();

    private static final String METRIC_REPORTERS = "metric.reporters";
    private static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";
    // By name: the first of these classes cannot be loaded before Kafka 4.2.
    private static final String EXPORTER_REPORTER = "dev.clienttelemetry.reporter.ClientTelemetryReporter";
    private static final String RECEIVER_REPORTER = "dev.clienttelemetry.reporter.ClientTelemetryReceiverReporter";
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[0-9]+");
    private static final int TELEMETRY_MAX_BYTES_DEFAULT = 1_048_576;

    private static final List<Label> DEFAULT_LABELS = List.of(
            Label.CLIENT_INSTANCE_ID,
            Label.CLIENT_ID,
            Label.CLIENT_APPLICATION,
            Label.CLIENT_SOFTWARE_NAME,
            Label.CLIENT_SOFTWARE_VERSION,
            Label.CLIENT_SOURCE_ADDRESS,
            Label.PRINCIPAL,
            Label.BROKER_ID,
            Label.CLUSTER_ID);

    private static final ConfigDef DEFINITION = TopicConfig.define(ExporterKeys.definition())
            .define(
                    LABELS,
                    Type.LIST,
                    DEFAULT_LABELS.stream().map(Label::key).toList(),
                    AllowedValues.labels(),
                    Importance.HIGH,
                    "The labels that the broker adds to each push, as resource attributes.")
            .define(
                    SERVICE_NAME,
                    Type.STRING,
                    Label.CLIENT_APPLICATION.key(),
                    AllowedValues.serviceName(),
                    Importance.HIGH,
                    "The source of service.name: a label, or a literal after =. unknown_service if the value is"
                            + " empty.")
            .define(
                    APPLICATION_RULES,
                    Type.STRING,
                    "",
                    AllowedValues.applicationRules(),
                    Importance.MEDIUM,
                    "Rules for the label client_application, tried before the built-in rules.")
            .define(
                    BUFFER_MAX_BYTES,
                    Type.LONG,
                    64L * 1024 * 1024,
                    AllowedValues.wholeNumber(1024 * 1024, Long.MAX_VALUE, "bytes"),
                    Importance.MEDIUM,
                    "The memory for pushes in all stages together, at most half of the heap; the default is"
                            + " smaller on a small heap. 1/8 of it is reserved for pushes that are not yet converted.")
            .define(
                    BATCH_MAX_BYTES,
                    Type.INT,
                    2 * 1024 * 1024,
                    AllowedValues.wholeNumber(1024, 1024 * 1024 * 1024, "bytes"),
                    Importance.MEDIUM,
                    "The largest request before compression. A larger push is sent alone. Collectors accept 4 MiB"
                            + " over gRPC by default. The default is at most client.telemetry.buffer.max.bytes.")
            .define(
                    BATCH_LINGER_MS,
                    Type.INT,
                    500,
                    AllowedValues.wholeNumber(0, 60_000, "milliseconds"),
                    Importance.LOW,
                    "How long a converted push waits for others to share its request. Each request in flight adds"
                            + " this time again, so batches grow if the backend is slow.")
            .define(
                    BATCH_MAX_AGE_MS,
                    Type.LONG,
                    900_000L,
                    AllowedValues.wholeNumber(1000, Long.MAX_VALUE / 1_000_000, "milliseconds"),
                    Importance.LOW,
                    "A push that is not delivered within this time after its reception is dropped and counted.")
            .define(
                    REQUESTS_IN_FLIGHT_MAX,
                    Type.INT,
                    8,
                    AllowedValues.wholeNumber(1, 1024, "requests"),
                    Importance.LOW,
                    "The maximum number of parallel requests to the backend.")
            .define(
                    STATE_MAX_BYTES,
                    Type.LONG,
                    256L * 1024 * 1024,
                    AllowedValues.wholeNumber(1024 * 1024, Long.MAX_VALUE, "bytes"),
                    Importance.MEDIUM,
                    "The memory for the state of client instances and applications. The default is at most 1/8 of the heap.")
            .define(
                    NAN_GAUGES,
                    Type.STRING,
                    "drop",
                    AllowedValues.that("drop or pass", value -> "drop".equals(value) || "pass".equals(value)),
                    Importance.LOW,
                    "Whether gauges without a measurement (NaN) are dropped (drop) or sent (pass). If they are"
                            + " sent, sums over clients become NaN.")
            .define(
                    SUBSCRIPTIONS_PROVIDER,
                    Type.STRING,
                    null,
                    AllowedValues.that(
                            "a name listed in config.providers", value -> value == null || !((String) value).isBlank()),
                    Importance.MEDIUM,
                    "The provider of the subscriptions, by its name in config.providers. Without it the plugin"
                            + " does not change the cluster's subscriptions.")
            .define(
                    SUBSCRIPTIONS_PATH,
                    Type.STRING,
                    null,
                    AllowedValues.that(
                            "a path that the provider understands",
                            value -> value == null || !((String) value).isBlank()),
                    Importance.MEDIUM,
                    "The path that is passed to that provider, for example a file.")
            .define(
                    SUBSCRIPTIONS_PRUNE,
                    Type.BOOLEAN,
                    false,
                    AllowedValues.that("true or false", value -> value instanceof Boolean),
                    Importance.MEDIUM,
                    "Whether subscriptions of the cluster that the provider does not supply are deleted.")
            .define(
                    SUBSCRIPTIONS_REFRESH_MS,
                    Type.LONG,
                    30_000L,
                    AllowedValues.wholeNumber(100, Long.MAX_VALUE / 1_000_000, "milliseconds"),
                    Importance.LOW,
                    "How often the subscriptions are read again if the provider gives no time to live.");

    static {
        ApplicationConfig.define(DEFINITION);
    }

    private final Map<String, ?> host;
    private final Map<String, Object> values;
    private final ApplicationConfig applications;

    /**
     * Reads and checks the plugin's keys.
     *
     * @param host the host's whole configuration, of which all other keys are ignored; null values count as absent
     * @throws ConfigException if a value is wrong, a key that begins with {@code client.telemetry.} is unknown, or
     *     {@code metric.reporters} names this plugin more than once; the message names a valid value
     */
    public ClientTelemetryConfig(Map<String, ?> host) {
        this.host = Collections.unmodifiableMap(new LinkedHashMap<>(host));
        KnownKeys.check(this.host.keySet());
        refuseSecondReporter();
        this.values = parse();
        this.applications = ApplicationConfig.of(values);
        refuseContradictions();
        refuseMoreThanTheHeap(Runtime.getRuntime().maxMemory());
    }

    /** A larger bound would have no effect: the broker would run out of memory before. */
    public void refuseMoreThanTheHeap(long heapBytes) {
        long bytes = (Long) values.get(BUFFER_MAX_BYTES);
        if (isSet(BUFFER_MAX_BYTES) && bytes > heapBytes / 2) {
            throw new ConfigException(
                    BUFFER_MAX_BYTES,
                    bytes,
                    "must be at most half of the heap, which is " + heapBytes + " bytes (-Xmx): " + heapBytes / 2);
        }
    }

    private boolean isSet(String key) {
        return host.get(key) != null;
    }

    /** Returns the definition of the keys, for documentation. Keys under {@link #ADMIN_PREFIX} are not in it. */
    public static ConfigDef definition() {
        return new ConfigDef(DEFINITION);
    }

    /** Returns the names of the exporters. */
    public List<String> exporters() {
        return ExporterKeys.exporters(values);
    }

    /**
     * Returns the settings of the exporter {@code topic}.
     *
     * @throws ConfigException if a setting of its producer is invalid
     */
    public TopicSettings topic() {
        return TopicConfig.settings(values, host, bufferMaxBytes());
    }

    /** Returns the address for scrapes, or null if they are not configured. */
    public PrometheusSettings prometheus() {
        return ExporterKeys.prometheus(values);
    }

    /** Returns how to keep the cluster's subscriptions equal to a source, or null if the plugin does not apply any. */
    public SynchronizerSettings subscriptions() {
        String provider = string(SUBSCRIPTIONS_PROVIDER);
        return provider == null
                ? null
                : new SynchronizerSettings(
                        provider,
                        string(SUBSCRIPTIONS_PATH),
                        (Boolean) values.get(SUBSCRIPTIONS_PRUNE),
                        (Long) values.get(SUBSCRIPTIONS_REFRESH_MS),
                        host);
    }

    /** Returns which application metrics and which client instances are exported. */
    public ApplicationConfig applications() {
        return applications;
    }

    /** Returns the settings that begin with {@code otel.}. */
    public Map<String, String> otel() {
        Map<String, String> found = new TreeMap<>();
        host.forEach((key, value) -> {
            if (key.startsWith("otel.") && value != null) {
                found.put(key, ConfigText.of(value));
            }
        });
        return found;
    }

    /** Returns the labels that are added to each push. */
    public Set<Label> labels() {
        return labels(values, LABELS);
    }

    /** Returns the labels that a key of type LIST names. */
    public static Set<Label> labels(Map<String, Object> values, String key) {
        Set<Label> labels = EnumSet.noneOf(Label.class);
        for (Object label : (List<?>) values.get(key)) {
            labels.add(Label.valueOf(((String) label).toUpperCase(Locale.ROOT)));
        }
        return labels;
    }

    /** Returns a label's key, or {@code =} and a literal. */
    public String serviceName() {
        return string(SERVICE_NAME);
    }

    public ApplicationRules applicationRules() {
        return ApplicationRules.parse(string(APPLICATION_RULES));
    }

    public boolean dropNanGauges() {
        return "drop".equals(string(NAN_GAUGES));
    }

    /** Returns the memory for pushes. */
    public long bufferMaxBytes() {
        return memory(BUFFER_MAX_BYTES, 16);
    }

    /** Returns the memory for state. */
    public long stateMaxBytes() {
        return memory(STATE_MAX_BYTES, 8);
    }

    private long memory(String key, int heapDivisor) {
        long bytes = (Long) values.get(key);
        return isSet(key) ? bytes : Math.min(bytes, Runtime.getRuntime().maxMemory() / heapDivisor);
    }

    /** Returns the largest request. The default must not exceed the size of the buffer. */
    public int batchMaxBytes() {
        int bytes = integer(BATCH_MAX_BYTES);
        return isSet(BATCH_MAX_BYTES) ? bytes : (int) Math.min(bytes, bufferMaxBytes());
    }

    public long batchMaxAgeMs() {
        return (Long) values.get(BATCH_MAX_AGE_MS);
    }

    /** Returns the value of a key of type INT. */
    public int integer(String key) {
        return (Integer) values.get(key);
    }

    /** Returns the largest payload, decompressed, that the broker accepts, in bytes. */
    public int telemetryMaxBytes() {
        Object value = host.get("telemetry.max.bytes");
        return value == null
                ? TELEMETRY_MAX_BYTES_DEFAULT
                : (Integer) ConfigDef.parseType("telemetry.max.bytes", ConfigText.of(value), Type.INT);
    }

    /** Returns the node's id as the configuration has it, or null. */
    public String nodeId() {
        Object id = host.get("node.id");
        if (id == null || "-1".equals(ConfigText.of(id))) {
            id = host.get("broker.id");
        }
        return id == null || "-1".equals(ConfigText.of(id)) ? null : ConfigText.of(id);
    }

    /** Returns whether {@code metric.reporters} is set and JmxReporter is not in it. */
    public boolean isJmxReporterMissing() {
        List<String> reporters = list(METRIC_REPORTERS);
        return !reporters.isEmpty() && !reporters.contains(JMX_REPORTER);
    }

    private String string(String key) {
        return (String) values.get(key);
    }

    private List<String> list(String key) {
        return ConfigText.list(host.get(key));
    }

    private Map<String, Object> parse() {
        Map<String, Object> parsed = new LinkedHashMap<>();
        for (ConfigDef.ConfigKey key : DEFINITION.configKeys().values()) {
            Object given = host.get(key.name);
            if (given == null) {
                parsed.put(key.name, key.defaultValue);
                continue;
            }
            Object value;
            try {
                value = ConfigDef.parseType(key.name, ConfigText.of(given), key.type);
            } catch (ConfigException wrongType) {
                String text = ConfigText.of(given);
                boolean tooLarge = WHOLE_NUMBER.matcher(text).matches();
                throw new ConfigException(
                        key.name,
                        text,
                        "must be "
                                + (key.validator instanceof AllowedValues.WholeNumber range
                                        ? range.description(tooLarge)
                                        : key.validator));
            }
            key.validator.ensureValid(key.name, value);
            parsed.put(key.name, value);
        }
        return parsed;
    }

    private void refuseSecondReporter() {
        List<String> ours = list(METRIC_REPORTERS).stream()
                .filter(name -> name.equals(EXPORTER_REPORTER) || name.equals(RECEIVER_REPORTER))
                .toList();
        if (ours.size() > 1) {
            throw new ConfigException(
                    METRIC_REPORTERS,
                    String.join(",", list(METRIC_REPORTERS)),
                    "must name this plugin once, since each of its instances sends every push: keep "
                            + EXPORTER_REPORTER + " on Kafka 4.2 and later, " + RECEIVER_REPORTER + " before");
        }
    }

    private void refuseContradictions() {
        if (batchMaxBytes() > bufferMaxBytes()) {
            throw new ConfigException(
                    BATCH_MAX_BYTES,
                    values.get(BATCH_MAX_BYTES),
                    "must be at most " + BUFFER_MAX_BYTES + ", which is " + values.get(BUFFER_MAX_BYTES));
        }
        String provider = string(SUBSCRIPTIONS_PROVIDER);
        List<String> providers = list("config.providers");
        if (provider != null && !providers.contains(provider)) {
            throw new ConfigException(
                    SUBSCRIPTIONS_PROVIDER,
                    provider,
                    "must be a name listed in config.providers, which "
                            + (providers.isEmpty() ? "is not set" : "has " + String.join(", ", providers)));
        }
        if (provider != null && string(SUBSCRIPTIONS_PATH) == null) {
            throw new ConfigException(
                    SUBSCRIPTIONS_PATH + " must be set, because " + SUBSCRIPTIONS_PROVIDER + " is " + provider);
        }
        if (provider == null) {
            refuseUnused(
                    List.of(SUBSCRIPTIONS_PATH, ADMIN_PREFIX),
                    "set " + SUBSCRIPTIONS_PROVIDER + " to a name listed in config.providers");
        }
        if (!exporters().contains(ExporterKeys.TOPIC)) {
            refuseUnused(
                    List.of(TopicConfig.PREFIX, PRODUCER_PREFIX),
                    "add " + ExporterKeys.TOPIC + " to " + ExporterKeys.EXPORTERS);
        }
        if (!exporters().contains(ExporterKeys.PROMETHEUS)) {
            refuseUnused(
                    List.of(PREFIX + "prometheus."),
                    "add " + ExporterKeys.PROMETHEUS + " to " + ExporterKeys.EXPORTERS);
        }
    }

    /** Refuses keys that nothing uses. The message has no value, because that may be a password. */
    private void refuseUnused(List<String> prefixes, String remedy) {
        host.keySet().stream()
                .filter(this::isSet)
                .filter(key -> prefixes.stream().anyMatch(key::startsWith))
                .sorted()
                .findFirst()
                .ifPresent(key -> {
                    throw new ConfigException(key + " is set, but nothing uses it: " + remedy + ", or remove " + key);
                });
    }
}
