/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.core.client.Software;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Creates the Kafka clients of a source, and explains their failures.
 *
 * @param settings the settings that the Admin client and the consumer share. They contain secrets
 * @param explanation turns a failure into a sentence for the operator
 * @param onAnswer runs whenever the cluster has answered, so that later explanations can rule out wrong settings
 */
public record Connection(Map<String, ?> settings, Function<Throwable, String> explanation, Runnable onAnswer) {
    /** The software that these clients report to the brokers. */
    public static final Software SOFTWARE = new Software(Software.JAVA, kafkaVersion());

    private static final int FETCH_BYTES = 16 << 20;
    /** Small, because a push can have a megabyte after decompression. */
    private static final int POLL_RECORDS = 64;

    /**
     * Kafka's clients share one login, and therefore one Kerberos ticket, if all their {@code sasl.*} settings are
     * equal. A different value of this key makes each new client log in again.
     */
    private static final String LOGIN_ID = "sasl.client.metrics.login.id";

    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(3);
    private static final String METADATA_VERSION = "metadata.version";
    /** The first level of {@code metadata.version} that belongs to Kafka 3.7. */
    private static final int FIRST_METADATA_LEVEL = 15;

    /** Short enough that a request to an unresponsive broker can be retried on another broker. */
    private static final int REQUEST_TIMEOUT_MS = 10_000;

    /** Creates a connection whose explanations do not depend on earlier answers. */
    public Connection(Map<String, ?> settings, Function<Throwable, String> explanation) {
        this(settings, explanation, () -> {});
    }

    private static String kafkaVersion() {
        try (InputStream in = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            Properties properties = new Properties();
            properties.load(in);
            return properties.getProperty("version", "unknown");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how long a broker may take to answer. */
    public int requestTimeoutMs() {
        Object given = settings.get(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
        Object limit = settings.get(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG);
        if (given != null) {
            return Integer.parseInt(given.toString().trim());
        }
        return limit == null
                ? REQUEST_TIMEOUT_MS
                : Math.min(REQUEST_TIMEOUT_MS, Integer.parseInt(limit.toString().trim()));
    }

    /**
     * Creates an Admin client. Kafka's client can spend its whole timeout on one unresponsive bootstrap server. If
     * there are several servers, this method therefore starts two clients with half of the servers each, and keeps the
     * first client that gets a response.
     */
    public Admin admin() {
        List<String> servers = List.of(String.valueOf(settings.get(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG))
                .split(","));
        if (servers.size() < 2 || !(settings.get(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG) instanceof String)) {
            return Admin.create(withPush(false));
        }
        List<Admin> candidates = new ArrayList<>();
        try {
            CompletableFuture<Admin> first = new CompletableFuture<>();
            List<CompletableFuture<?>> answers = new ArrayList<>();
            RuntimeException invalid = null;
            int middle = servers.size() / 2;
            for (List<String> half : List.of(servers.subList(0, middle), servers.subList(middle, servers.size()))) {
                Map<String, Object> all = withPush(false);
                all.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, String.join(",", half));
                try {
                    Admin candidate = Admin.create(all);
                    candidates.add(candidate);
                    answers.add(candidate
                            .describeCluster()
                            .nodes()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .thenRun(() -> first.complete(candidate)));
                } catch (KafkaException e) {
                    // For example, no name of this half resolves.
                    invalid = e;
                }
            }
            if (candidates.isEmpty()) {
                throw Objects.requireNonNull(invalid);
            }
            var unused = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                    .exceptionally(failure -> {
                        first.completeExceptionally(failure);
                        return null;
                    });
            Admin winner = get(first);
            candidates.remove(winner);
            return winner;
        } finally {
            candidates.forEach(candidate -> candidate.close(Duration.ZERO));
        }
    }

    /**
     * Creates a consumer that bootstraps from brokers which are known to respond.
     *
     * @param listener receives the cluster id before the first record, on the thread that uses the consumer
     */
    public KafkaConsumer<byte[], byte[]> consumer(List<String> brokers, ClusterResourceListener listener) {
        class ListeningDeserializer extends ByteArrayDeserializer implements ClusterResourceListener {
            @Override
            public void onUpdate(ClusterResource cluster) {
                listener.onUpdate(cluster);
            }
        }

        Map<String, Object> all = withPush(false);
        all.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, brokers);
        all.keySet().removeIf(key -> key.startsWith("group."));
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        // Retention may delete records before they are read.
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        all.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
        all.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_RECORDS);
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ListeningDeserializer());
    }

    /**
     * Returns why there is no telemetry topic. A broker assigns a client instance id only if it has a telemetry plugin.
     */
    public CoverageGap.Kind missingSetup() {
        Admin admin = Admin.create(withPush(true));
        try {
            FeatureMetadata features = get(admin.describeFeatures().featureMetadata());
            SupportedVersionRange levels = features.supportedFeatures().get(METADATA_VERSION);
            boolean usesKraft = features.finalizedFeatures().containsKey(METADATA_VERSION);
            if (!usesKraft || levels == null || levels.maxVersion() < FIRST_METADATA_LEVEL) {
                return CoverageGap.Kind.UNSUPPORTED;
            }
            return admin.clientInstanceId(PLUGIN_TIMEOUT) != null
                    ? CoverageGap.Kind.NO_TOPIC
                    : CoverageGap.Kind.NO_PLUGIN;
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private Map<String, Object> withPush(boolean enabled) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, enabled);
        all.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, requestTimeoutMs());
        if (KerberosCredentials.areUsedBy(settings)) {
            all.put(LOGIN_ID, UUID.randomUUID().toString());
        }
        return all;
    }

    /**
     * Returns whether a client has ever failed to authenticate. The client must then be replaced, because it reads its
     * certificate only once. The results of its requests do not reveal the failure: brokers that are still connected
     * keep responding, and other requests may just time out.
     */
    public static boolean hasFailedAuthentication(Admin admin) {
        // With TLS 1.3, a broker rejects a certificate after the handshake, which Kafka counts as a re-authentication.
        Set<String> names = Set.of("failed-authentication-total", "failed-reauthentication-total");
        return admin.metrics().values().stream()
                .anyMatch(metric -> names.contains(metric.metricName().name())
                        && metric.metricValue() instanceof Double count
                        && count > 0);
    }

    /**
     * Waits for a result, at most for the client's {@code default.api.timeout.ms}, and throws its failure unwrapped.
     */
    public static <T> T get(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        }
    }

    @Override
    public String toString() {
        return "Connection to " + settings.get(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
    }
}
