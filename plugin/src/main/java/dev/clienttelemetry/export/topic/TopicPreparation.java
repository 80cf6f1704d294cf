/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import dev.clienttelemetry.connection.KeyStoreExpiry;
import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.core.connection.BrokerCertificate;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.RateLimitedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Creates the telemetry topic if it is missing. It also logs, once, how an existing topic differs from the settings.
 * Not thread-safe.
 */
final class TopicPreparation implements TopicProducer.Preparation {
    private static final long TIMEOUT_SECONDS = 20;
    private static final long MIN_SEGMENT_MS = 60_000;
    private static final long MIN_SEGMENT_BYTES = 1024 * 1024;
    private static final long MAX_SEGMENT_BYTES = 1024 * 1024 * 1024;

    /** Consumers of the topic take a record's timestamp as the time of the push, so the brokers must not replace it. */
    private static final String CREATE_TIME = "CreateTime";

    private final TopicSettings settings;
    private final Supplier<Admin> clients;
    private final Logger log;
    private final RateLimitedLog limitedLog;
    private final CreationBackOff creationBackOff;
    /** The id of the topic that was last compared with the settings. A recreated topic has a new id. */
    private @Nullable Uuid examinedId;

    TopicPreparation(TopicSettings settings, Supplier<Admin> clients, Logger log, LongSupplier nanoClock) {
        this.settings = settings;
        this.clients = clients;
        this.log = log;
        this.limitedLog = new RateLimitedLog(log, nanoClock);
        this.creationBackOff = new CreationBackOff(nanoClock);
    }

    @Override
    public void prepare() throws Exception {
        Admin admin = clients.get();
        try {
            TopicDescription found = describe(admin);
            if (found == null) {
                create(admin);
            }
            creationBackOff.reset();
            if (found != null && !found.topicId().equals(examinedId)) {
                compare(admin, found);
                examinedId = found.topicId();
            }
        } catch (SslAuthenticationException e) {
            // A producer that already exists reports only timeouts.
            String cause = BrokerCertificate.explainValidity(e)
                    .or(() -> KeyStoreExpiry.explain(e, PluginClient.PRODUCER, settings.producer()))
                    .orElseGet(() -> ExceptionText.text(e));
            limitedLog.warn("tls", "Cannot write to the topic " + settings.name() + ": " + cause);
            throw e;
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private @Nullable TopicDescription describe(Admin admin) throws Exception {
        try {
            return await(admin.describeTopics(List.of(settings.name())).allTopicNames())
                    .get(settings.name());
        } catch (UnknownTopicOrPartitionException missing) {
            return null;
        }
    }

    /**
     * Creates the topic. The controller rejects the request while too few brokers are registered. Fewer replicas are no
     * alternative, because the topic would keep them after the remaining brokers have started.
     */
    private void create(Admin admin) throws Exception {
        if (!settings.create()) {
            throw new UnknownTopicOrPartitionException(
                    "the topic " + settings.name() + " does not exist, and client.telemetry.topic.create is false");
        }
        creationBackOff.requireElapsed();
        Integer configured = settings.replicationFactor();
        int replicas = configured != null ? configured : offsetsReplicationFactor(admin, anyBroker(admin));
        NewTopic topic = new NewTopic(settings.name(), settings.partitions(), (short) replicas).configs(configs());
        try {
            await(admin.createTopics(List.of(topic)).all());
            log.info(
                    "Created the topic {} with {} partitions and {} replicas each; {}",
                    settings.name(),
                    settings.partitions(),
                    replicas,
                    configs());
        } catch (TopicExistsException byAnotherBroker) {
            // Another broker created it first. All brokers start with the same settings.
        } catch (UnknownServerException e) {
            throw creationBackOff.failed(e);
        }
    }

    private static Node anyBroker(Admin admin) throws Exception {
        return await(admin.describeCluster().nodes()).stream()
                .findAny()
                .orElseThrow(() -> new BrokerNotAvailableException("no broker is available yet"));
    }

    /** Reads the setting from a broker. A temporary failure is thrown, so that it does not decide the result. */
    static int offsetsReplicationFactor(Admin admin, Node broker) throws Exception {
        try {
            ConfigEntry entry = describeConfig(admin, ConfigResource.Type.BROKER, broker.idString())
                    .get(TopicSettings.OFFSETS_REPLICATION_FACTOR);
            return entry == null || entry.value() == null
                    ? TopicSettings.DEFAULT_REPLICATION_FACTOR
                    : Integer.parseInt(entry.value());
        } catch (RetriableException temporary) {
            throw temporary;
        } catch (ApiException deniedOrUnsupported) {
            return TopicSettings.DEFAULT_REPLICATION_FACTOR;
        }
    }

    private static Config describeConfig(Admin admin, ConfigResource.Type type, String name) throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        return await(Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).values().get(resource)));
    }

    /**
     * Returns the topic's configs. The active segment is never deleted, so segments must be smaller than the retention
     * limits.
     */
    Map<String, String> configs() {
        long segmentMs = settings.retentionMs() < 0
                ? TimeUnit.DAYS.toMillis(1)
                : Math.max(MIN_SEGMENT_MS, settings.retentionMs() / 6);
        long segmentBytes = settings.retentionBytes() < 0
                ? MAX_SEGMENT_BYTES
                : Math.min(MAX_SEGMENT_BYTES, Math.max(MIN_SEGMENT_BYTES, settings.retentionBytes() / 8));
        return Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG,
                TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
                CREATE_TIME,
                TopicConfig.RETENTION_MS_CONFIG,
                String.valueOf(settings.retentionMs()),
                TopicConfig.RETENTION_BYTES_CONFIG,
                String.valueOf(settings.retentionBytes()),
                TopicConfig.SEGMENT_MS_CONFIG,
                String.valueOf(segmentMs),
                TopicConfig.SEGMENT_BYTES_CONFIG,
                String.valueOf(segmentBytes));
    }

    private void compare(Admin admin, TopicDescription found) throws Exception {
        Config config;
        try {
            config = describeConfig(admin, ConfigResource.Type.TOPIC, settings.name());
        } catch (org.apache.kafka.common.errors.AuthorizationException mayNot) {
            return;
        }
        List<String> differences = differences(found, config);
        if (!differences.isEmpty()) {
            log.info(
                    "The topic {} exists and is not changed. It differs from the settings: {}",
                    settings.name(),
                    String.join("; ", differences));
        }
        ConfigEntry timestamps = config.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG);
        if (timestamps != null && "LogAppendTime".equals(timestamps.value())) {
            log.warn(
                    "The topic {} has message.timestamp.type=LogAppendTime, so client-metrics shows wrong rates whenever"
                            + " pushes are delayed. Set message.timestamp.type=CreateTime on the topic",
                    settings.name());
        }
    }

    /** Returns how an existing topic differs from the settings. */
    List<String> differences(TopicDescription found, Config config) {
        List<String> differences = new ArrayList<>();
        int partitions = found.partitions().size();
        int replicas = found.partitions().get(0).replicas().size();
        if (partitions != settings.partitions()) {
            differences.add(
                    "it has " + partitions + " partitions, client.telemetry.topic.partitions=" + settings.partitions());
        }
        if (settings.replicationFactor() != null && replicas != settings.replicationFactor()) {
            differences.add("it has " + replicas + " replicas, client.telemetry.topic.replication.factor="
                    + settings.replicationFactor());
        }
        addDifference(differences, config, TopicConfig.RETENTION_MS_CONFIG, settings.retentionMs());
        addDifference(differences, config, TopicConfig.RETENTION_BYTES_CONFIG, settings.retentionBytes());
        return differences;
    }

    private static void addDifference(List<String> differences, Config config, String key, long configured) {
        String value = config.get(key) == null ? null : config.get(key).value();
        if (value != null && !value.equals(String.valueOf(configured))) {
            differences.add("its " + key + " is " + value + ", client.telemetry.topic." + key + "=" + configured);
        }
    }

    private static <T> T await(KafkaFuture<T> future) throws Exception {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
