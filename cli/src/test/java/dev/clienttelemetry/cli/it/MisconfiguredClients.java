/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * Clients of one broker that are each misconfigured in one way, and healthy ones beside them. The client id of each starts with
 * the name of the rule that finds it, or with {@link #HEALTHY}. They run until they are closed.
 */
final class MisconfiguredClients implements AutoCloseable {
    static final String HEALTHY = "healthy";
    static final String USER = "client";
    static final String PASSWORD = "secret";

    /** Gets 300 records a second, in batches. */
    private static final String STREAM = "stream";
    /** Gets 150 records a second, one by one. */
    private static final String SINGLES = "singles";
    /** Gets a few records a second. */
    private static final String FEW = "few";
    /** Has more records than a slow application reads. */
    private static final String BACKLOG = "backlog";
    /** Gets the records of misconfigured producers. It has no reader. */
    private static final String SINK = "sink";

    private static final String SMALL_RECORDS = "small-records";
    private static final int BACKLOG_RECORDS = 20_000;
    private static final int QUOTA_BYTES_PER_SECOND = 20_000;
    /** Kafka measures a quota over so many seconds. */
    private static final int QUOTA_SECONDS = 11;

    private final BrokerWithPlugin broker;
    private final String saslListener;
    private final Path directory;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /** What a client does again and again. */
    private interface Step<C> {
        void run(C client) throws Exception;
    }

    private MisconfiguredClients(BrokerWithPlugin broker, String saslListener, Path directory) {
        this.broker = broker;
        this.saslListener = saslListener;
        this.directory = directory;
    }

    /**
     * Starts all clients.
     *
     * @param saslListener a listener for SASL/PLAIN that knows {@link #USER} and ends sessions after some seconds
     * @param directory for the state of Kafka Streams
     */
    static MisconfiguredClients start(BrokerWithPlugin broker, String saslListener, Path directory) throws Exception {
        MisconfiguredClients clients = new MisconfiguredClients(broker, saslListener, directory);
        clients.createTopics();
        clients.startProducers();
        clients.startConsumers();
        clients.startGroups();
        clients.startStreams();
        clients.startConnections();
        clients.startRawClients();
        return clients;
    }

    /** Returns the exceptions that ended clients. */
    Collection<Throwable> failures() {
        return failures;
    }

    private void createTopics() throws Exception {
        try (Admin admin = broker.admin()) {
            admin.createTopics(List.of(
                            new NewTopic(STREAM, 1, (short) 1),
                            new NewTopic(SINGLES, 1, (short) 1),
                            new NewTopic(FEW, 1, (short) 1),
                            new NewTopic(BACKLOG, 1, (short) 1),
                            new NewTopic(SINK, 1, (short) 1),
                            new NewTopic(SMALL_RECORDS, 1, (short) 1).configs(Map.of("max.message.bytes", "500"))))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "throttled-by-quota")),
                            List.of(new ClientQuotaAlteration.Op(
                                    "producer_byte_rate", (double) QUOTA_BYTES_PER_SECOND)))))
                    .all()
                    .get();
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "share-consumer"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        try (KafkaProducer<String, String> producer = broker.producer("seed", Map.of("enable.metrics.push", "false"))) {
            send(producer, BACKLOG, BACKLOG_RECORDS, 10);
        }
    }

    private void startProducers() {
        every(
                100,
                broker.producer(HEALTHY + "-producer", Map.of("compression.type", "lz4")),
                producer -> send(producer, STREAM, 30, 100));
        every(500, withDefaultClientId(), producer -> send(producer, FEW, 1, 10));
        every(500, broker.producer("send-errors"), producer -> send(producer, SMALL_RECORDS, 1, 1_000));
        every(
                6,
                broker.producer("records-not-batched", Map.of("batch.size", 0, "linger.ms", 0)),
                producer -> send(producer, SINGLES, 1, 10));
        every(16, broker.producer("no-compression"), producer -> send(producer, SINK, 1, 30_000));
        every(3, broker.producer("flush-after-each-record"), producer -> {
            send(producer, SINK, 1, 10);
            producer.flush();
        });
        every(
                0,
                broker.producer("producer-buffer-short", Map.of("buffer.memory", 40_000)),
                producer -> producer.send(record(SINK, 15_000), (written, failure) -> pause(200)));
        // One less than max.in.flight.requests.per.connection, or there is no room for pushes.
        Semaphore inFlight = new Semaphore(4);
        every(0, broker.producer("producer-io-busy", Map.of("batch.size", 0, "linger.ms", 0)), producer -> {
            inFlight.acquire();
            producer.send(record(SINK, 10), (written, failure) -> {
                pause(25);
                inFlight.release();
            });
        });
        // A fifth too much at once, then a pause: a client that is throttled all the time cannot push either.
        every(
                (QUOTA_SECONDS + 1) * 1_000,
                broker.producer("throttled-by-quota"),
                producer -> send(producer, SINK, 24, QUOTA_BYTES_PER_SECOND * (QUOTA_SECONDS - 1) / 20));
        every(1_000, () -> {}, nothing -> {
            try (KafkaProducer<String, String> producer = broker.producer("producer-for-each-message")) {
                producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);
                send(producer, SINK, 1, 10);
            }
        });
        KafkaProducer<String, String> transactions =
                broker.producer("slow-transactions", Map.of("transactional.id", "slow-transactions"));
        transactions.initTransactions();
        every(8, transactions, producer -> {
            producer.beginTransaction();
            send(producer, SINK, 10, 10);
            producer.commitTransaction();
        });
    }

    private KafkaProducer<String, String> withDefaultClientId() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
    }

    private void startConsumers() {
        consumer(HEALTHY + "-consumer", STREAM, Map.of(), MisconfiguredClients::poll);
        consumer("slow-poll-loop", BACKLOG, Map.of("max.poll.records", 1), consumer -> {
            poll(consumer);
            pause(50);
        });
        // It fetches one batch at a time, because a consumer learns its lag when it fetches.
        consumer("lag-grows", STREAM, Map.of("max.poll.records", 1, "fetch.max.bytes", 1), consumer -> {
            poll(consumer);
            pause(20);
        });
        consumer("tiny-fetches", SINGLES, Map.of(), MisconfiguredClients::poll);
        consumer(
                "commits",
                SINGLES,
                Map.of("max.poll.records", 1, "fetch.min.bytes", 10_000, "fetch.max.wait.ms", 200),
                consumer -> {
                    if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                        consumer.commitSync();
                    }
                });
        // The network thread authenticates, and the application waits for it.
        Map<String, Object> slowLogin = sasl(SlowPassword.class);
        slowLogin.put("group.protocol", "consumer");
        consumer("consumer-threads", STREAM, slowLogin, MisconfiguredClients::poll);
        KafkaShareConsumer<String, String> share = new KafkaShareConsumer<>(
                settings("share-consumer", Map.of("max.poll.records", 1)),
                new StringDeserializer(),
                new StringDeserializer());
        share.subscribe(List.of(BACKLOG));
        every(0, share, consumer -> consumer.poll(Duration.ofMillis(100)).forEach(record -> pause(20)));
    }

    private void startGroups() {
        consumer("rebalances", STREAM, Map.of("max.poll.interval.ms", 1_000), consumer -> {
            poll(consumer);
            pause(1_500);
        });
        consumer(
                "heartbeats-late",
                STREAM,
                Map.of("heartbeat.interval.ms", 20_000, "session.timeout.ms", 60_000),
                MisconfiguredClients::poll);
        for (int i = 0; i < 2; i++) {
            consumer("idle-members", STREAM, Map.of(), MisconfiguredClients::poll);
        }
    }

    private void startStreams() {
        streams(HEALTHY + "-streams", STREAM, Serdes.String(), value -> {});
        streams("streams-busy", BACKLOG, Serdes.String(), value -> pause(20));
        // The records are no numbers: each is dropped.
        streams("streams-thread", FEW, Serdes.Long(), value -> {});
    }

    private <V> void streams(String id, String topic, Serde<V> serde, Consumer<V> action) {
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream(topic, Consumed.with(Serdes.ByteArray(), serde)).foreach((key, value) -> action.accept(value));
        Properties settings = new Properties();
        settings.putAll(Map.of(
                StreamsConfig.BOOTSTRAP_SERVERS_CONFIG,
                broker.cluster().bootstrapServers(),
                StreamsConfig.CLIENT_ID_CONFIG,
                id,
                StreamsConfig.APPLICATION_ID_CONFIG,
                id,
                StreamsConfig.STATE_DIR_CONFIG,
                directory.resolve(id).toString(),
                StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
                LogAndContinueExceptionHandler.class));
        KafkaStreams streams = new KafkaStreams(topology.build(), settings);
        streams.start();
        every(1_000, streams::close, running -> {});
    }

    private void startConnections() {
        every(
                500,
                broker.producer("connections-come-and-go", Map.of("connections.max.idle.ms", 200)),
                producer -> send(producer, FEW, 1, 10));
        every(
                1_000,
                broker.producer("metadata-churn", Map.of("metadata.max.age.ms", 1_000)),
                producer -> send(producer, FEW, 1, 10));
        // A client whose push is lost with its connection is silent for five minutes: one of three may be.
        for (int i = 0; i < 3; i++) {
            KafkaConsumer<String, String> consumer =
                    broker.consumer("authentication-fails", sasl(ExpiringPassword.class));
            consumer.assign(List.of(new TopicPartition(STREAM, 0)));
            every(0, consumer, one -> {
                try {
                    poll(one);
                } catch (AuthenticationException expired) {
                    pause(500);
                }
            });
        }
    }

    private Map<String, Object> sasl(Class<? extends Password> password) {
        return new HashMap<>(Map.of(
                "bootstrap.servers", broker.cluster().bootstrapServers(saslListener),
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required;",
                "sasl.client.callback.handler.class", password));
    }

    /** The password of a client, requested at each authentication. */
    public abstract static class Password implements AuthenticateCallbackHandler {
        abstract String next();

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(USER);
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword(next().toCharArray());
                }
            }
        }

        @Override
        public void close() {}
    }

    /** A password that has expired each third time. */
    public static final class ExpiringPassword extends Password {
        private int authentications;

        @Override
        String next() {
            authentications++;
            return authentications % 3 == 0 ? "expired" : PASSWORD;
        }
    }

    /** A password from a service that takes 1.5 s to answer. */
    public static final class SlowPassword extends Password {
        @Override
        String next() {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1_500));
            return PASSWORD;
        }
    }

    private void startRawClients() throws IOException {
        String bootstrap = broker.cluster().bootstrapServers();
        rawClient(
                new RawClient(bootstrap, "clock-off"),
                client -> client.push(push(System.currentTimeMillis() - 3_600_000)));
        rawClient(
                new RawClient(bootstrap, "harmful-version", "apache-kafka-java", "4.1.1"),
                client -> client.push(push(System.currentTimeMillis())));
        boolean[] pushed = {false};
        rawClient(new RawClient(bootstrap, "telemetry-refused"), client -> {
            if (!pushed[0]) {
                client.push(push(System.currentTimeMillis()));
                pushed[0] = true;
            }
        });
    }

    private void rawClient(RawClient client, Step<RawClient> step) throws IOException {
        // A broker refuses a push that comes too early.
        every(client.subscribe().pushIntervalMs() + 100, client, step);
    }

    private static byte[] push(long timeMs) {
        return PushBytes.cumulative(timeMs, timeMs)
                .gauge("org.apache.kafka.producer.connection.count", 1)
                .bytes();
    }

    private Map<String, Object> settings(String id, Map<String, ?> more) {
        Map<String, Object> settings = new HashMap<>(
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers(), "client.id", id, "group.id", id));
        settings.putAll(more);
        return settings;
    }

    private void consumer(String id, String topic, Map<String, ?> settings, Step<KafkaConsumer<String, String>> step) {
        KafkaConsumer<String, String> consumer = broker.consumer(id, settings);
        consumer.subscribe(List.of(topic));
        every(0, consumer, step);
    }

    private static void poll(KafkaConsumer<String, String> consumer) {
        consumer.poll(Duration.ofMillis(100));
    }

    private static void send(KafkaProducer<String, String> producer, String topic, int records, int characters) {
        for (int i = 0; i < records; i++) {
            producer.send(record(topic, characters));
        }
    }

    private static ProducerRecord<String, String> record(String topic, int characters) {
        return new ProducerRecord<>(topic, "x".repeat(characters));
    }

    /** Runs a client's step on a thread of its own, with pauses, until all clients are closed. */
    private <C extends AutoCloseable> void every(int pauseMs, C client, Step<C> step) {
        threads.execute(() -> {
            try (client) {
                while (!pause(pauseMs)) {
                    step.run(client);
                }
            } catch (Exception e) {
                if (closed.getCount() > 0) {
                    failures.add(e);
                }
            }
        });
    }

    /** Takes the time that a slow application takes; returns whether the clients shall end. */
    private boolean pause(int ms) {
        try {
            return closed.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(30, TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
