/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.config;

import static dev.clienttelemetry.config.ClientTelemetryConfig.OTLP;
import static dev.clienttelemetry.config.Validators.applicationRules;
import static dev.clienttelemetry.config.Validators.distinctInPrometheus;
import static dev.clienttelemetry.config.Validators.exporters;
import static dev.clienttelemetry.config.Validators.labels;
import static dev.clienttelemetry.config.Validators.names;
import static dev.clienttelemetry.config.Validators.serviceName;
import static dev.clienttelemetry.config.Validators.topicName;
import static dev.clienttelemetry.config.Validators.unlimitedOrAtLeast;
import static dev.clienttelemetry.config.Validators.unsetOr;
import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;
import static org.apache.kafka.common.config.ConfigDef.Range.between;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.ConfigDef.Type.LIST;
import static org.apache.kafka.common.config.ConfigDef.Type.LONG;
import static org.apache.kafka.common.config.ConfigDef.Type.STRING;
import static org.apache.kafka.common.config.ConfigDef.ValidString.in;

import dev.clienttelemetry.application.ApplicationSettings;
import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.message.NearestName;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.export.prometheus.PrometheusSettings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.CompositeValidator;
import org.apache.kafka.common.config.ConfigDef.NonEmptyString;
import org.jspecify.annotations.Nullable;

/** Defines the plugin's keys. A test compares them with the tables in {@code configuration.md}. */
final class Keys {
    static final String PREFIX = "client.telemetry.";
    static final String EXPORTERS = PREFIX + "exporters";
    static final String LABELS = PREFIX + "labels";
    static final String STATIC_LABELS = PREFIX + "static.labels";
    static final String SERVICE_NAME = PREFIX + "service.name";
    static final String APPLICATION_RULES = ApplicationRules.CONFIG_KEY;
    static final String NAN_GAUGES = PREFIX + "nan.gauges";
    static final String INSTANCES_EXPORT = PREFIX + "instances.export";
    static final String INSTANCES_CHURN_MAX = PREFIX + "instances.churn.max";
    static final String INSTANCES_MATCH = PREFIX + "instances.match";
    static final String METRICS_INCLUDE = IncludedMetrics.KEY;
    static final String METRICS_EXCLUDE = PREFIX + "metrics.exclude";
    static final String ATTRIBUTES_EXCLUDE = PREFIX + "attributes.exclude";
    static final String APPLICATIONS_LABELS = PREFIX + "applications.labels";
    static final String APPLICATIONS_METRICS = PREFIX + "applications.metrics";
    static final String APPLICATIONS_ATTRIBUTES = PREFIX + "applications.attributes";
    static final String APPLICATIONS_HISTOGRAMS = PREFIX + "applications.histograms";
    static final String APPLICATIONS_INTERVAL_MS = PREFIX + "applications.interval.ms";
    static final String APPLICATIONS_SERIES_MAX = ApplicationSettings.MAX_SERIES_KEY;
    static final String BUFFER_MAX_BYTES = PREFIX + "buffer.max.bytes";
    static final String STATE_MAX_BYTES = PREFIX + "state.max.bytes";
    static final String BATCH_MAX_BYTES = PREFIX + "batch.max.bytes";
    static final String BATCH_LINGER_MS = PREFIX + "batch.linger.ms";
    static final String BATCH_MAX_AGE_MS = PREFIX + "batch.max.age.ms";
    static final String REQUESTS_IN_FLIGHT_MAX = PREFIX + "requests.in.flight.max";
    static final String OTLP_HEADERS_PATH = PREFIX + "otlp.headers.path";
    static final String PROMETHEUS_HOST = PrometheusSettings.HOST_KEY;
    static final String PROMETHEUS_PORT = PrometheusSettings.PORT_KEY;
    static final String TOPIC_NAME = PREFIX + "topic.name";
    static final String TOPIC_CREATE = PREFIX + "topic.create";
    static final String TOPIC_PARTITIONS = PREFIX + "topic.partitions";
    static final String TOPIC_REPLICATION_FACTOR = PREFIX + "topic.replication.factor";
    static final String TOPIC_RETENTION_MS = PREFIX + "topic.retention.ms";
    static final String TOPIC_RETENTION_BYTES = PREFIX + "topic.retention.bytes";
    static final String SUBSCRIPTIONS_PROVIDER = PREFIX + "subscriptions.provider";
    static final String SUBSCRIPTIONS_PATH = PREFIX + "subscriptions.path";
    static final String SUBSCRIPTIONS_PRUNE = PREFIX + "subscriptions.prune";
    static final String SUBSCRIPTIONS_REFRESH_MS = PREFIX + "subscriptions.refresh.ms";

    private static final int MIB = 1024 * 1024;
    private static final List<String> DEFAULT_LABELS = Stream.of(
                    Label.CLIENT_INSTANCE_ID,
                    Label.CLIENT_ID,
                    Label.CLIENT_APPLICATION,
                    Label.CLIENT_SOFTWARE_NAME,
                    Label.CLIENT_SOFTWARE_VERSION,
                    Label.CLIENT_SOURCE_ADDRESS,
                    Label.PRINCIPAL,
                    Label.BROKER_ID,
                    Label.CLUSTER_ID)
            .map(Label::key)
            .toList();
    static final List<String> DEFAULT_APPLICATION_ATTRIBUTES = List.of("group_id", "topic");

    static final ConfigDef DEFINITION = new ConfigDef()
            .define(
                    EXPORTERS,
                    LIST,
                    List.of(OTLP),
                    exporters(),
                    HIGH,
                    "The exporters to enable. The otlp exporter sends metrics to an OTLP endpoint, the topic exporter"
                            + " writes them to a topic in this cluster, and the prometheus exporter serves"
                            + " application metrics and the plugin's own metrics on a scrape endpoint.")
            .define(
                    LABELS,
                    LIST,
                    DEFAULT_LABELS,
                    labels(),
                    HIGH,
                    "The labels that the broker adds to each push, as resource attributes.")
            .define(
                    STATIC_LABELS,
                    STRING,
                    "",
                    Validators.staticLabels(),
                    MEDIUM,
                    "Labels with fixed values, for example env=prod,cluster=orders. They are added to the metrics of"
                            + " client instances, of applications and of the plugin itself.")
            .define(
                    SERVICE_NAME,
                    STRING,
                    Label.CLIENT_APPLICATION.key(),
                    serviceName(),
                    HIGH,
                    "The label or literal that provides service.name. If the label has no value, the name is"
                            + " unknown_service.")
            .define(
                    APPLICATION_RULES,
                    STRING,
                    "",
                    applicationRules(),
                    MEDIUM,
                    "Rules that derive the client_application label. They are tried before the built-in rules.")
            .define(
                    NAN_GAUGES,
                    STRING,
                    "drop",
                    in("drop", "pass"),
                    LOW,
                    "Whether gauges without a measurement (NaN or infinite) are dropped or sent. If they are sent,"
                            + " sums across clients become NaN.")
            .define(
                    INSTANCES_EXPORT,
                    STRING,
                    "all",
                    in("all", "none", "selected"),
                    HIGH,
                    "Which client instances the otlp exporter sends individually. The topic exporter always sends all"
                            + " of them.")
            .define(
                    INSTANCES_MATCH,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "The client instances to export if instances.export=selected, in the syntax of a"
                            + " subscription's match selectors, for example client_id=orders-[0-9]+. Write [0-9] for a digit,"
                            + " because server.properties drops a backslash.")
            .define(
                    INSTANCES_CHURN_MAX,
                    INT,
                    20,
                    atLeast(1),
                    LOW,
                    "How many client instances of an application per hour may send a broker nothing but their terminating"
                            + " push. Beyond that, the otlp exporter skips these pushes.")
            .define(
                    METRICS_INCLUDE,
                    LIST,
                    List.of(IncludedMetrics.KAFKA_PREFIX),
                    Validators.includedPrefixes(),
                    MEDIUM,
                    "The prefixes of the client metrics to export, both per instance and per application. Even * does"
                            + " not include the reserved prefixes " + IncludedMetrics.RESERVED_PREFIXES)
            .define(
                    METRICS_EXCLUDE,
                    LIST,
                    List.of(),
                    names(),
                    MEDIUM,
                    "The prefixes of the client metrics to drop, both per instance and per application.")
            .define(
                    ATTRIBUTES_EXCLUDE,
                    LIST,
                    List.of(),
                    names(),
                    MEDIUM,
                    "The attributes to drop, both per instance and per application. Data points that differed only in"
                            + " these attributes are merged: sums are added up, and gauges keep their maximum.")
            .define(
                    APPLICATIONS_LABELS,
                    LIST,
                    List.of(Label.CLIENT_APPLICATION.key(), Label.PRINCIPAL.key()),
                    labels(),
                    HIGH,
                    "The labels that identify an application, together with the principal. An empty list disables"
                            + " application metrics.")
            .define(
                    APPLICATIONS_METRICS,
                    LIST,
                    List.of(ApplicationSettings.DEFAULT_METRICS),
                    names(),
                    MEDIUM,
                    "The prefixes of the metrics to aggregate per application. The entry default selects the metrics"
                            + " that the dashboards and alerts need, and * selects all metrics.")
            .define(
                    APPLICATIONS_ATTRIBUTES,
                    LIST,
                    DEFAULT_APPLICATION_ATTRIBUTES,
                    CompositeValidator.of(names(), distinctInPrometheus()),
                    MEDIUM,
                    "The attributes that application metrics keep. Series that differ only in other attributes"
                            + " are aggregated.")
            .define(
                    APPLICATIONS_HISTOGRAMS,
                    LIST,
                    List.of(),
                    names(),
                    MEDIUM,
                    "The prefixes of the gauges that are also exported as histograms.")
            .define(
                    APPLICATIONS_INTERVAL_MS,
                    INT,
                    60_000,
                    atLeast(100),
                    MEDIUM,
                    "How often application metrics are exported. This should be at least the push interval.")
            .define(
                    APPLICATIONS_SERIES_MAX,
                    INT,
                    100_000,
                    atLeast(2),
                    MEDIUM,
                    "The maximum number of series that the applications of one principal or anonymous address may"
                            + " export. Every aggregate and histogram bucket counts as a series, and a series larger"
                            + " than 640 bytes counts in proportion to its size. A single application may use half of"
                            + " the limit.")
            .define(
                    BUFFER_MAX_BYTES,
                    LONG,
                    64L * MIB,
                    atLeast(MIB),
                    MEDIUM,
                    "The maximum memory for pushes that have not been delivered yet. The default is capped at 1/16 of"
                            + " the heap.")
            .define(
                    STATE_MAX_BYTES,
                    LONG,
                    256L * MIB,
                    atLeast(MIB),
                    MEDIUM,
                    "The maximum memory for the state of client instances and applications. The default is capped at"
                            + " 1/8 of the heap.")
            .define(
                    BATCH_MAX_BYTES,
                    INT,
                    2 * MIB,
                    between(1024, 1024 * MIB),
                    MEDIUM,
                    "The maximum size of an export request before compression. It must not exceed the buffer size. A"
                            + " larger push is sent in a request of its own. By default, OpenTelemetry Collectors"
                            + " accept 4 MiB over gRPC.")
            .define(
                    BATCH_LINGER_MS,
                    INT,
                    500,
                    between(0, 60_000),
                    LOW,
                    "How long to wait for more pushes before sending a batch. The wait is extended by the same amount"
                            + " for each request in flight, so batches grow when the backend is slow.")
            .define(
                    BATCH_MAX_AGE_MS,
                    INT,
                    2_700_000,
                    atLeast(1000),
                    LOW,
                    "How long to keep trying to deliver a push or an interval of application metrics before it is"
                            + " dropped and counted. The backend must accept data points of this age.")
            .define(
                    REQUESTS_IN_FLIGHT_MAX,
                    INT,
                    8,
                    between(1, 1024),
                    LOW,
                    "The maximum number of concurrent requests to the OTLP endpoint.")
            .define(
                    OTLP_HEADERS_PATH,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "A file with headers for the OTLP endpoint, in the format of"
                            + " otel.exporter.otlp.headers. They override headers of the same name from any other"
                            + " source. A change of the file needs no restart.")
            .define(
                    PROMETHEUS_HOST,
                    STRING,
                    "localhost",
                    new NonEmptyString(),
                    MEDIUM,
                    "The address that the scrape endpoint listens on. Use 0.0.0.0 to listen on all interfaces.")
            .define(PROMETHEUS_PORT, INT, 9464, between(1, 65_535), MEDIUM, "The port of the scrape endpoint.")
            .define(TOPIC_NAME, STRING, "client-telemetry", topicName(), MEDIUM, "The name of the telemetry topic.")
            .define(
                    TOPIC_CREATE,
                    BOOLEAN,
                    true,
                    MEDIUM,
                    "Whether the plugin creates the topic if it does not exist, using the partition, replication and"
                            + " retention settings below. An existing topic is never changed.")
            .define(TOPIC_PARTITIONS, INT, 6, between(1, 10_000), LOW, "The number of partitions of the topic.")
            .define(
                    TOPIC_REPLICATION_FACTOR,
                    INT,
                    null,
                    unsetOr(between(1, 100)),
                    LOW,
                    "The replication factor of the topic. If it is not set, the plugin uses the cluster's"
                            + " offsets.topic.replication.factor, or 3 if it cannot read that setting. The topic is"
                            + " not created until the cluster has that many brokers.")
            .define(
                    TOPIC_RETENTION_MS,
                    LONG,
                    21_600_000L,
                    unlimitedOrAtLeast(60_000),
                    MEDIUM,
                    "How long the topic retains records.")
            .define(
                    TOPIC_RETENTION_BYTES,
                    LONG,
                    1024L * MIB,
                    unlimitedOrAtLeast(MIB),
                    MEDIUM,
                    "How many bytes each partition of the topic retains.")
            .define(
                    SUBSCRIPTIONS_PROVIDER,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "The config provider that supplies the subscriptions, as named in config.providers. If it is not"
                            + " set, ClientMetricsConfigProvider reads the path.")
            .define(
                    SUBSCRIPTIONS_PATH,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "The file or directory that contains the subscriptions, or the path to pass to another config"
                            + " provider. If it is not set, the plugin does not change the cluster's subscriptions.")
            .define(
                    SUBSCRIPTIONS_PRUNE,
                    BOOLEAN,
                    false,
                    MEDIUM,
                    "Whether to delete every subscription that the provider does not supply. Otherwise, the plugin deletes"
                            + " only those that the provider has supplied since the broker started.")
            .define(
                    SUBSCRIPTIONS_REFRESH_MS,
                    INT,
                    30_000,
                    atLeast(100),
                    LOW,
                    "How often the cluster's subscriptions are compared with the provider's. After a failure or a"
                            + " remaining difference, the interval is at most 30 seconds. A provider that returns no"
                            + " time to live is also read at this interval.");

    private Keys() {}

    /**
     * Returns a warning if a key is meant for the plugin but unknown, and null otherwise. The plugin's prefix is
     * recognized in any letter case and with any separators.
     */
    static @Nullable String warningIfUnknown(String key) {
        String dotted = key.replace('-', '.').replace('_', '.') + '.';
        if (!dotted.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
                || DEFINITION.names().contains(key)) {
            return null;
        }
        // Strip the common prefix, which would make all keys look similar.
        String name = key.substring(Math.min(key.length(), PREFIX.length()));
        Set<String> known = new LinkedHashSet<>();
        DEFINITION.names().forEach(defined -> known.add(defined.substring(PREFIX.length())));
        for (PluginClient client : PluginClient.values()) {
            String prefix = client.prefix();
            if (key.startsWith(prefix) && !key.equals(prefix)) {
                // Warn only about likely typos, because classes named in the settings may define keys of their own.
                String meant = NearestName.correctionOf(key.substring(prefix.length()), client.configNames());
                return meant == null ? null : unknown(key, prefix + meant);
            }
            new TreeSet<>(client.configNames())
                    .forEach(defined -> known.add(prefix.substring(PREFIX.length()) + defined));
        }
        String nearest = Optional.ofNullable(NearestName.of(name, known))
                .or(() -> known.stream()
                        .filter(other -> other.endsWith("." + name))
                        .findFirst())
                .orElse(null);
        return unknown(key, nearest == null ? null : PREFIX + nearest);
    }

    private static String unknown(String key, @Nullable String nearest) {
        return "Ignoring the unknown key " + Quoted.line(key)
                + (nearest == null ? ": configuration.md lists all keys" : ": the nearest known key is " + nearest);
    }
}
