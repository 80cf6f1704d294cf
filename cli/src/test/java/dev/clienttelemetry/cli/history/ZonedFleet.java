/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.ZonesFile;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.core.label.Label;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Feeds the real model with the bytes that clients exchange with brokers in zones. Clients push every ten seconds. */
public final class ZonedFleet {
    public static final long INTERVAL_MS = 10_000;

    private final FleetHistory fleet;
    private final List<Client> clients = new ArrayList<>();
    private List<String> racks = List.of("az1", "az2", "az3");
    private Samples samples = new Samples();
    private long nowMs = 1_800_000_000_000L;
    private int instances;

    /** A client instance that pushes cumulative counters, as the plugin writes them. */
    public final class Client {
        private final Records records;
        private final Signal signal;
        private final Map<String, String> resource = new HashMap<>();
        private final Map<String, Double> gauges = new HashMap<>();
        private final Map<String, Double> rates = new LinkedHashMap<>();
        private final Map<String, Double> totals = new HashMap<>();
        private final Map<String, Long> startsMs = new HashMap<>();

        private Client(String application, Signal signal, double... bytesPerSecond) {
            this.signal = signal;
            records = Records.of(instances++, application).with(Label.CLIENT_APPLICATION, application);
            for (int i = 0; i < bytesPerSecond.length; i++) {
                node("node-" + (i + 1), bytesPerSecond[i]);
            }
        }

        public Client node(String id, double bytesPerSecond) {
            rates.put(id, bytesPerSecond);
            return this;
        }

        public Client rack(String rack) {
            return resource("client_rack", rack);
        }

        public Client resource(String key, String value) {
            resource.put(key, value);
            return this;
        }

        public Client label(Label label, String value) {
            records.with(label, value);
            return this;
        }

        public Client gauge(String name, double value) {
            gauges.put(name, value);
            return this;
        }

        /** Starts new sequences, as after a move to another broker. */
        void moveToAnotherBroker() {
            totals.clear();
            startsMs.clear();
        }

        /** Sends a terminating push. */
        public void close() {
            records.with("terminating", "true");
            nowMs += INTERVAL_MS;
            push();
            clients.remove(this);
        }

        /** Stops pushing without a terminating push. */
        public void fallSilent() {
            clients.remove(this);
        }

        private void push() {
            // Each series has its own start time, so the pushes of the individual series are concatenated.
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            PushBytes push = PushBytes.cumulative(0, nowMs);
            if (signal != null) {
                push.gauge(signal.metric() + ".other", 0);
            }
            resource.forEach(push::resource);
            gauges.forEach((name, value) -> push.gauge(name, value));
            all.writeBytes(push.bytes());
            rates.forEach((node, rate) -> all.writeBytes(
                    PushBytes.cumulative(startsMs.computeIfAbsent(node, id -> nowMs - INTERVAL_MS / 2), nowMs)
                            .with(signal, totals.merge(node, rate * INTERVAL_MS / 1000, Double::sum), "node_id", node)
                            .bytes()));
            fleet.add(records.at(nowMs, all.toByteArray()));
        }
    }

    public ZonedFleet() {
        this(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
    }

    public ZonedFleet(String zonesFile, double pricePerGb) {
        this(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).withTraffic(ZonesFile.parse(zonesFile), pricePerGb));
    }

    ZonedFleet(FleetSettings settings) {
        fleet = new FleetHistory(settings);
    }

    /** Sets the racks of the brokers 1, 2 and so on. */
    public void racks(String... ofBrokers) {
        racks = List.of(ofBrokers);
    }

    public void samples(Samples groupsAndTopics) {
        samples = groupsAndTopics;
    }

    /** Adds a producer with its rates to the brokers 1, 2 and so on. */
    public Client producer(String application, double... bytesPerSecond) {
        clients.add(new Client(application, Signal.NODE_BYTES_SENT, bytesPerSecond));
        return clients.get(clients.size() - 1);
    }

    /** Adds a consumer with its rates from the brokers 1, 2 and so on. */
    public Client consumer(String application, double... bytesPerSecond) {
        clients.add(new Client(application, Signal.NODE_BYTES_RECEIVED, bytesPerSecond));
        return clients.get(clients.size() - 1);
    }

    /** Adds a client that pushes only one gauge. */
    public void other(String application, String metric) {
        clients.add(new Client(application, null).gauge(metric, 1));
    }

    /** Lets each client push several times, and reports both sources as up to date after each round. */
    public Snapshot run(int pushes) {
        for (int i = 0; i < pushes; i++) {
            nowMs += INTERVAL_MS;
            clients.forEach(Client::push);
            poll();
        }
        return fleet.snapshot(nowMs);
    }

    /** Lets time pass without a push. */
    public Snapshot idle(long ms) {
        nowMs += ms;
        poll();
        return fleet.snapshot(nowMs);
    }

    private void poll() {
        fleet.add(new TopicStatus(nowMs, 0, 0, null));
        fleet.add(samples.at(nowMs)
                .withBrokers(IntStream.range(0, racks.size())
                        .mapToObj(i -> new BrokerSample(i + 1, "kafka", 9092, racks.get(i)))
                        .toList()));
    }

    public FleetHistory fleet() {
        return fleet;
    }

    public long nowMs() {
        return nowMs;
    }
}
