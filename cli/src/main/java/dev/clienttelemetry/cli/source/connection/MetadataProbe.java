/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Asks a bootstrap server which addresses the brokers advertise. The Admin client cannot tell, because it needs those
 * addresses even for {@code describeCluster}. This class uses internals that differ between Kafka versions, so the plugin
 * cannot share it. {@code KafkaInternalsTest} lists them. Thread-safe.
 */
public final class MetadataProbe {
    /** Each probe costs a login, which may involve a token endpoint or a KDC. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final long TIMEOUT_MS = 10_000;
    private static final long POLL_MS = 100;
    private static final int CORRELATION_ID = 0;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    /** The first version that can forbid the creation of topics, from Kafka 0.11. */
    private static final short VERSION = 4;

    private final Map<String, ?> settings;
    private final LongSupplier nanoTime;
    private long dueNanos;
    private List<Node> latest = List.of();

    /** Creates a probe that connects with the settings of an Admin client. */
    public MetadataProbe(Map<String, ?> settings, LongSupplier nanoTime) {
        this.settings = settings;
        this.nanoTime = nanoTime;
        this.dueNanos = nanoTime.getAsLong();
    }

    /**
     * Returns the brokers in the order of their ids, or none if the server has not listed them within ten seconds. For two
     * minutes after a probe, it returns the same result without connecting.
     */
    public synchronized List<Node> brokers(String server) {
        if (nanoTime.getAsLong() - dueNanos >= 0) {
            // A name lookup or a login can block for longer than the timeout.
            latest = CompletableFuture.supplyAsync(() -> ask(server))
                    .completeOnTimeout(List.of(), TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
            dueNanos = nanoTime.getAsLong() + PERIOD_NANOS;
        }
        return latest;
    }

    private List<Node> ask(String server) {
        long deadlineMs = Time.SYSTEM.hiResClockMs() + TIMEOUT_MS;
        try (Metrics metrics = new Metrics()) {
            AdminClientConfig config = new AdminClientConfig(settings);
            InetSocketAddress address = resolve(server, config);
            try (Selector selector = newSelector(config, metrics)) {
                Exchange exchange = new Exchange(selector, server, deadlineMs);
                exchange.connect(address);
                MetadataResponse response =
                        exchange.requestMetadata(config.getString(AdminClientConfig.CLIENT_ID_CONFIG));
                return response.brokers().stream()
                        .sorted(Comparator.comparingInt(Node::id))
                        .toList();
            }
        } catch (IOException | RuntimeException e) {
            // A probe that fails proves nothing, and the caller explains the client's own failure.
            return List.of();
        }
    }

    private static InetSocketAddress resolve(String server, AdminClientConfig config) {
        String dnsLookup = config.getString(AdminClientConfig.CLIENT_DNS_LOOKUP_CONFIG);
        return ClientUtils.parseAndValidateAddresses(List.of(server), dnsLookup).get(0);
    }

    /** Creating the channel builder logs in, and closing the selector logs out. */
    private static Selector newSelector(AdminClientConfig config, Metrics metrics) {
        LogContext logContext = new LogContext();
        ChannelBuilder channelBuilder = ClientUtils.createChannelBuilder(config, Time.SYSTEM, logContext);
        return new Selector(
                MAX_RESPONSE_BYTES,
                Selector.NO_IDLE_TIMEOUT_MS,
                metrics,
                Time.SYSTEM,
                /* metricGrpPrefix= */ "probe",
                /* metricTags= */ Map.of(),
                /* metricsPerConnection= */ false,
                channelBuilder,
                logContext);
    }

    /** One request on a new connection. Each step fails if the connection closes or the deadline passes. */
    private record Exchange(Selector selector, String connectionId, long deadlineMs) {
        /** Connects, and completes the TLS handshake and the SASL authentication. */
        void connect(InetSocketAddress address) throws IOException {
            selector.connect(
                    connectionId, address, Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE);
            while (!selector.isChannelReady(connectionId)) {
                poll();
            }
        }

        MetadataResponse requestMetadata(String clientId) throws IOException {
            RequestHeader header = new RequestHeader(ApiKeys.METADATA, VERSION, clientId, CORRELATION_ID);
            MetadataRequest request = new MetadataRequest.Builder(
                            /* topics= */ List.of(), /* allowAutoTopicCreation= */ false)
                    .build(VERSION);
            selector.send(new NetworkSend(connectionId, request.toSend(header)));
            while (selector.completedReceives().isEmpty()) {
                poll();
            }
            ByteBuffer payload = selector.completedReceives().iterator().next().payload();
            return (MetadataResponse) MetadataResponse.parseResponse(payload, header);
        }

        private void poll() throws IOException {
            boolean closed = selector.channel(connectionId) == null;
            if (closed || Time.SYSTEM.hiResClockMs() >= deadlineMs) {
                throw new IOException("No response from " + connectionId);
            }
            selector.poll(POLL_MS);
        }
    }
}
