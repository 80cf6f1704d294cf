/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.convert.ZstdLibrary;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.metrics.BrokerClientMetrics;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.pipeline.Pipeline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsContext;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps Kafka's reporter lifecycle to one {@link Pipeline}. The two subclasses differ in the interface through which
 * Kafka passes pushes. Kafka calls {@code configure}, {@code contextChange}, {@code init} and {@code close} in this
 * order, and it calls {@code close} even if {@code configure} failed. A combined broker and controller node has a
 * single reporter, which belongs to the broker.
 *
 * <p>Kafka also makes these calls while it applies its dynamic configuration. If one of them throws then, Kafka ignores
 * all dynamic defaults, including the retention, and can delete records.
 */
abstract class BrokerReporter implements MetricsReporter {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerReporter.class);

    private static final String DISABLED =
            "Client telemetry is disabled, because the plugin cannot start: {}. The broker"
                    + " runs without it. Correct the cause, and restart the broker";

    private final BrokerReceiver receiver = new BrokerReceiver();
    private final boolean compressionIsLeftToPlugins;

    @GuardedBy("this")
    private @Nullable Pipeline pipeline;

    @GuardedBy("this")
    private @Nullable String nodeId;

    @GuardedBy("this")
    private @Nullable String clusterId;

    @GuardedBy("this")
    private boolean mayFailStartup;

    private volatile @Nullable BrokerClientMetrics brokerMetrics;

    BrokerReporter(boolean compressionIsLeftToPlugins) {
        this.compressionIsLeftToPlugins = compressionIsLeftToPlugins;
    }

    /** Returns the receiver of the pushes, which is always the same object. */
    final BrokerReceiver receiver() {
        start();
        return receiver;
    }

    /**
     * Checks the configuration and creates the pipeline. In a process that clients do not push to, such as a
     * controller, it only logs why the reporter is inactive.
     *
     * @throws ConfigException if a setting is invalid while the broker is starting, and editing {@code server.properties}
     *     repairs it. Any other failure only disables the reporter
     */
    @Override
    public final synchronized void configure(Map<String, ?> configs) {
        switch (HostKind.of(configs)) {
            case BROKER -> configureInBroker(configs);
            case CONTROLLER ->
                LOG.info("This node is a controller and not a broker. No client pushes metrics to it, so the plugin"
                        + " does not start");
            case CLIENT ->
                LOG.warn(
                        "{} is a plugin for brokers and does nothing in a client or a Connect worker. Remove it from"
                                + " metric.reporters here and add it on the brokers",
                        getClass().getName());
            case ZOOKEEPER_BROKER ->
                LOG.warn(
                        "{} does nothing: this broker is in ZooKeeper mode, in which Kafka has no client telemetry. Migrate"
                                + " the cluster to KRaft (process.roles), or remove the plugin from metric.reporters."
                                + " The plugin applies subscriptions only after the migration is finalized. Do not"
                                + " create any before then, because they stop the controller from updating ZooKeeper",
                        getClass().getName());
        }
    }

    private synchronized void configureInBroker(Map<String, ?> configs) {
        if (ClientTelemetryConfig.isAddedDynamically(configs)) {
            LOG.warn("The plugin was added by a dynamic metric.reporters, which is stored in the cluster. Remove the"
                    + " plugin from that value before you remove its jar. Otherwise Kafka ignores other dynamic"
                    + " settings too, such as log.retention.ms, and may delete records; see upgrading.md");
        }
        mayFailStartup = ClientTelemetryConfig.mayFailStartup(configs);
        runOrDisable(() -> open(new ClientTelemetryConfig(configs)));
    }

    private synchronized void open(ClientTelemetryConfig config) {
        nodeId = config.nodeId();
        pipeline = Pipeline.create(config, compressionIsLeftToPlugins);
        String zstdFailure = ZstdLibrary.failure();
        brokerMetrics = new BrokerClientMetrics(pipeline.metrics(), config.redaction(), zstdFailure == null);
        BrokerReceiver.loadClasses();
        receiver.connect(pipeline);
        warnOfJars(BrokerReporter.class.getClassLoader());
        if (zstdFailure != null) {
            LOG.warn(
                    "The pushes of most clients will fail, because {}. Then restart the broker, and the clients whose"
                            + " pushes were rejected",
                    zstdFailure);
        }
        RunningKafka kafka = RunningKafka.detect();
        if (kafka.decompressesWithoutLimit()) {
            LOG.warn(
                    "Kafka {} decompresses client telemetry without a limit, before any plugin sees it. While a"
                            + " telemetry plugin is installed, any client that can connect can exhaust this broker's heap."
                            + " Upgrade to Apache Kafka 4.2.2, 4.3.2, 4.4.0 or later, or trust all clients; see SECURITY.md"
                            + " for the other steps that untrusted clients require",
                    kafka.version());
        }
        if (!compressionIsLeftToPlugins && kafka.snappyTrustsDeclaredSizes()) {
            LOG.warn(
                    "Kafka's snappy-java {} allocates any size that a client declares. While a telemetry plugin is installed,"
                            + " any client that can connect can cause an OutOfMemoryError in this broker. Replace that jar in"
                            + " libs/ with snappy-java 1.1.10.13 or later; see SECURITY.md",
                    kafka.snappyVersion());
        }
        if (config.isJmxReporterMissing() && kafka.isAtLeast(4, 0, 0)) {
            LOG.warn(
                    "Most of the broker's JMX metrics are missing, because metric.reporters does not name"
                            + " org.apache.kafka.common.metrics.JmxReporter (the default since Kafka 4.0). Add it to get them back");
        }
    }

    @Override
    public final synchronized void contextChange(MetricsContext context) {
        Map<String, String> labels = context.contextLabels();
        clusterId = labels.getOrDefault("kafka.cluster.id", clusterId);
        nodeId = labels.getOrDefault("kafka.node.id", labels.getOrDefault("kafka.broker.id", nodeId));
        start();
    }

    @Override
    public final void init(List<KafkaMetric> metrics) {
        runOrDisable(() -> metrics.forEach(this::metricChange));
        start();
    }

    @Override
    public final void metricChange(KafkaMetric metric) {
        BrokerClientMetrics known = brokerMetrics;
        if (known != null) {
            known.changed(metric);
        }
    }

    @Override
    public final void metricRemoval(KafkaMetric metric) {
        BrokerClientMetrics known = brokerMetrics;
        if (known != null) {
            known.removed(metric);
        }
    }

    /**
     * Returns no keys, because cumulative totals and the buffer would have to survive a change. To change a setting,
     * restart the broker.
     */
    @Override
    public final Set<String> reconfigurableConfigs() {
        return Set.of();
    }

    @Override
    public final synchronized void close() {
        receiver.connect(null);
        brokerMetrics = null;
        if (pipeline != null) {
            Pipeline closing = pipeline;
            pipeline = null;
            closing.close();
        }
    }

    /**
     * Returns the instruments, for tests and benchmarks.
     *
     * @throws IllegalStateException before {@code configure}, after {@code close}, and if the reporter does nothing
     *     here
     */
    public final synchronized TelemetryMetrics metrics() {
        if (pipeline == null) {
            throw new IllegalStateException("The reporter is not configured or is closed");
        }
        return pipeline.metrics();
    }

    private synchronized void start() {
        Pipeline starting = pipeline;
        String node = nodeId;
        String cluster = clusterId;
        if (starting != null) {
            runOrDisable(() -> starting.start(node, cluster));
        }
    }

    /** Runs a step of starting the plugin, and disables the reporter if the step fails. */
    private synchronized void runOrDisable(Runnable step) {
        try {
            step.run();
        } catch (ConfigException invalidSetting) {
            if (mayFailStartup) {
                throw invalidSetting;
            }
            // The message ends with the valid values, so it is not truncated. A stack trace would repeat its secrets.
            String message = Secrets.hidden(String.valueOf(invalidSetting.getMessage()));
            LOG.error(DISABLED, Quoted.whole(message.replaceFirst("\\.$", "")));
            close();
        } catch (RuntimeException | Error e) {
            LOG.error(DISABLED, ExceptionText.text(e), e);
            close();
        }
    }

    /**
     * Warns if the plugin is on the class path more than once. If an upgrade leaves the old jar behind, the old version
     * may run.
     */
    static void warnOfJars(ClassLoader loader) {
        List<String> jars = PluginJars.of(loader);
        if (jars.size() > 1) {
            LOG.warn(
                    "The plugin is on the class path {} times, and the first one is used: {}. Delete all but one",
                    jars.size(),
                    String.join(", ", jars));
        }
    }
}
