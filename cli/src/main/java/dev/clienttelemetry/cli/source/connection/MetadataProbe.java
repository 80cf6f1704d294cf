/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import java.io.IOException;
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
import org.apache.kafka.common.network.NetworkSend;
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
 * cannot share it. Thread-safe.
 */
public final class MetadataProbe {
    /** Each probe costs a login, which may involve a token endpoint or a KDC. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final long TIMEOUT_MS = 10_000;
    private static final int MAX_BYTES = 1 << 20;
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
        Time time = Time.SYSTEM;
        long deadlineMs = time.hiResClockMs() + TIMEOUT_MS;
        try (Metrics metrics = new Metrics()) {
            AdminClientConfig config = new AdminClientConfig(settings);
            var address = ClientUtils.parseAndValidateAddresses(List.of(server), config.getString("client.dns.lookup"));
            RequestHeader header = new RequestHeader(ApiKeys.METADATA, VERSION, config.getString("client.id"), 0);
            MetadataRequest request = new MetadataRequest.Builder(List.of(), false).build(VERSION);
            LogContext log = new LogContext();
            var login = ClientUtils.createChannelBuilder(config, time, log);
            try (Selector selector = new Selector(MAX_BYTES, -1, metrics, time, "probe", Map.of(), false, login, log)) {
                selector.connect(server, address.get(0), -1, -1);
                for (boolean sent = false; selector.channel(server) != null && time.hiResClockMs() < deadlineMs; ) {
                    if (!sent && selector.isChannelReady(server)) {
                        selector.send(new NetworkSend(server, request.toSend(header)));
                        sent = true;
                    }
                    selector.poll(100);
                    for (var received : selector.completedReceives()) {
                        var response = (MetadataResponse) MetadataResponse.parseResponse(received.payload(), header);
                        return response.brokers().stream()
                                .sorted(Comparator.comparingInt(Node::id))
                                .toList();
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            // A probe that fails proves nothing, and the caller explains the client's own failure.
        }
        return List.of();
    }
}
