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
    static final String SERVICE_NAME = PREFIX + "service.name";
    static final String APPLICATION_RULES = ApplicationRules.CONFIG_KEY;
    static final String NAN_GAUGES = PREFIX + "nan.gauges";
    static final String INSTANCES_EXPORT = PREFIX + "instances.export";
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

    static final ConfigDef DEFINITION = new ConfigDef()
            .define(
                    EXPORTERS,
                    LIST,
                    List.of(OTLP),
                    exporters(),
                    HIGH,
                    "The exporters. otlp sends to an OTLP endpoint, topic writes to a topic of the cluster, and"
                            + " prometheus serves application metrics and the plugin's own metrics to scrapes.")
            .define(
                    LABELS,
                    LIST,
                    DEFAULT_LABELS,
                    labels(),
                    HIGH,
                    "The labels that the broker adds to each push, as resource attributes.")
            .define(
                    SERVICE_NAME,
                    STRING,
                    Label.CLIENT_APPLICATION.key(),
                    serviceName(),
                    HIGH,
                    "The source of service.name. If the label has no value, the name is unknown_service.")
            .define(
                    APPLICATION_RULES,
                    STRING,
                    "",
                    applicationRules(),
                    MEDIUM,
                    "Rules for the label client_application, tried before the built-in rules.")
            .define(
                    NAN_GAUGES,
                    STRING,
                    "drop",
                    in("drop", "pass"),
                    LOW,
                    "Whether gauges without a measurement (NaN) are dropped or sent. If they are sent, sums over"
                            + " clients become NaN.")
            .define(
                    INSTANCES_EXPORT,
                    STRING,
                    "all",
                    in("all", "none", "selected"),
                    HIGH,
                    "The client instances that the exporter otlp sends individually. The topic always gets all.")
            .define(
                    INSTANCES_MATCH,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "The selected instances, written like the match of a subscription: client_id=orders-.*")
            .define(
                    METRICS_INCLUDE,
                    LIST,
                    List.of(IncludedMetrics.KAFKA_PREFIX),
                    Validators.includedPrefixes(),
                    MEDIUM,
                    "Prefixes of the client metrics that are exported, for instances and applications. Even * does"
                            + " not include the reserved prefixes " + IncludedMetrics.RESERVED_PREFIXES)
            .define(
                    METRICS_EXCLUDE,
                    LIST,
                    List.of(),
                    names(),
                    MEDIUM,
                    "Prefixes of metrics that are dropped, for instances and applications.")
            .define(
                    ATTRIBUTES_EXCLUDE,
                    LIST,
                    List.of(),
                    names(),
                    MEDIUM,
                    "Attributes that are dropped, for instances and applications. If points become equal, sums"
                            + " are added up, and gauges keep their maximum.")
            .define(
                    APPLICATIONS_LABELS,
                    LIST,
                    List.of(Label.CLIENT_APPLICATION.key(), Label.PRINCIPAL.key()),
                    labels(),
                    HIGH,
                    "The labels that identify an application, together with the principal. An empty list turns"
                            + " application metrics off.")
            .define(
                    APPLICATIONS_METRICS,
                    LIST,
                    List.of(ApplicationSettings.DEFAULT_METRICS),
                    names(),
                    MEDIUM,
                    "Prefixes of the metrics to aggregate. The entry default selects those that dashboards and"
                            + " alerts need, and * selects all.")
            .define(
                    APPLICATIONS_ATTRIBUTES,
                    LIST,
                    List.of("group_id", "topic"),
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
                    "Prefixes of the gauges that are also exported as histograms.")
            .define(
                    APPLICATIONS_INTERVAL_MS,
                    INT,
                    60_000,
                    atLeast(100),
                    MEDIUM,
                    "How often application metrics are exported. Should be at least the push interval.")
            .define(
                    APPLICATIONS_SERIES_MAX,
                    INT,
                    100_000,
                    atLeast(2),
                    MEDIUM,
                    "The most series that the applications of one principal or anonymous address export. Each"
                            + " aggregate and bucket counts, and a series above 640 bytes counts in proportion to its size."
                            + " One application may use half of the limit.")
            .define(
                    BUFFER_MAX_BYTES,
                    LONG,
                    64L * MIB,
                    atLeast(MIB),
                    MEDIUM,
                    "The memory for pending pushes. The default is at most 1/16 of the heap.")
            .define(
                    STATE_MAX_BYTES,
                    LONG,
                    256L * MIB,
                    atLeast(MIB),
                    MEDIUM,
                    "The memory for the state of client instances and applications. The default is at most 1/8 of"
                            + " the heap.")
            .define(
                    BATCH_MAX_BYTES,
                    INT,
                    2 * MIB,
                    between(1024, 1024 * MIB),
                    MEDIUM,
                    "The largest request before compression, at most the buffer's size. A larger push is sent"
                            + " alone. Collectors accept 4 MiB over gRPC by default.")
            .define(
                    BATCH_LINGER_MS,
                    INT,
                    500,
                    between(0, 60_000),
                    LOW,
                    "How long a push waits for others to share its request. Each request in flight adds this time"
                            + " again, so batches grow if the backend is slow.")
            .define(
                    BATCH_MAX_AGE_MS,
                    INT,
                    2_700_000,
                    atLeast(1000),
                    LOW,
                    "A push or an interval of application metrics that is not delivered within this time is"
                            + " dropped and counted. The backend must accept points of this age.")
            .define(
                    REQUESTS_IN_FLIGHT_MAX,
                    INT,
                    8,
                    between(1, 1024),
                    LOW,
                    "The maximum number of parallel requests to the OTLP endpoint.")
            .define(
                    PROMETHEUS_HOST,
                    STRING,
                    "localhost",
                    new NonEmptyString(),
                    MEDIUM,
                    "The address on which scrapes are accepted; 0.0.0.0 for all.")
            .define(PROMETHEUS_PORT, INT, 9464, between(1, 65_535), MEDIUM, "The port for scrapes.")
            .define(TOPIC_NAME, STRING, "client-telemetry", topicName(), MEDIUM, "The topic's name.")
            .define(
                    TOPIC_CREATE,
                    BOOLEAN,
                    true,
                    MEDIUM,
                    "Whether the plugin creates a missing topic, with the next four keys. An existing topic is"
                            + " not changed.")
            .define(TOPIC_PARTITIONS, INT, 6, between(1, 10_000), LOW, "The number of partitions.")
            .define(
                    TOPIC_REPLICATION_FACTOR,
                    INT,
                    3,
                    between(1, 100),
                    LOW,
                    "The number of replicas. A cluster with fewer brokers gets one for each broker, after a wait of 10 s.")
            .define(
                    TOPIC_RETENTION_MS,
                    LONG,
                    21_600_000L,
                    unlimitedOrAtLeast(60_000),
                    MEDIUM,
                    "How long records are kept.")
            .define(
                    TOPIC_RETENTION_BYTES,
                    LONG,
                    1024L * MIB,
                    unlimitedOrAtLeast(MIB),
                    MEDIUM,
                    "How many bytes each partition keeps.")
            .define(
                    SUBSCRIPTIONS_PROVIDER,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "A name in config.providers. Without it, ClientMetricsConfigProvider reads the path.")
            .define(
                    SUBSCRIPTIONS_PATH,
                    STRING,
                    null,
                    new NonEmptyString(),
                    MEDIUM,
                    "The file or directory of the subscriptions, or the path for another provider. Without it the plugin"
                            + " does not change the cluster's subscriptions.")
            .define(
                    SUBSCRIPTIONS_PRUNE,
                    BOOLEAN,
                    false,
                    MEDIUM,
                    "Whether subscriptions that the provider does not supply are deleted.")
            .define(
                    SUBSCRIPTIONS_REFRESH_MS,
                    INT,
                    30_000,
                    atLeast(100),
                    LOW,
                    "How often the cluster is compared, and a provider without a time to live is read.");

    private Keys() {}

    /**
     * Returns the warning for a key that is meant for the plugin but unknown, or null. The plugin's prefix counts in any letter
     * case and with any separators.
     */
    static @Nullable String warningIfUnknown(String key) {
        String dotted = key.replace('-', '.').replace('_', '.') + '.';
        if (!dotted.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
                || DEFINITION.names().contains(key)) {
            return null;
        }
        // Without the common prefix, which would make all keys look similar.
        String name = key.substring(Math.min(key.length(), PREFIX.length()));
        Set<String> known = new LinkedHashSet<>();
        DEFINITION.names().forEach(defined -> known.add(defined.substring(PREFIX.length())));
        for (PluginClient client : PluginClient.values()) {
            String prefix = client.prefix();
            if (key.startsWith(prefix) && !key.equals(prefix)) {
                // Only typing errors count, because classes that the settings name may have keys of their own.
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
