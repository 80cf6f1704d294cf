/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.table;

/** All instances of one client. */
final class ClientDashboard {
    private ClientDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "client",
                        "Kafka clients: one client",
                        "All instances of the selected client: which one, where it runs, what it does, and which setting is wrong.",
                        Variables.CLIENTS)
                .row(
                        "Who is it?",
                        table(
                                        "Instances",
                                        "none",
                                        "Each instance with the labels to find it: its address, principal, version and the broker that receives its pushes.")
                                .query(
                                        "instances",
                                        "count by (client_id, client_instance_id, principal, client_source_address, client_software_name, client_software_version, broker_id) (count by (client_instance_id, client_id, client_instance_id, principal, client_source_address, client_software_name, client_software_version, broker_id) (last_over_time(@producer.connection.creation.total{CLIENT}[$window])) or count by (client_instance_id, client_id, client_instance_id, principal, client_source_address, client_software_name, client_software_version, broker_id) (last_over_time(@consumer.connection.creation.total{CLIENT}[$window])))"))
                .row(
                        "Producer",
                        graph(
                                        "Records sent and failed",
                                        "ops",
                                        "Records a second that were sent, and that the producer gave up.")
                                .query(
                                        "sent {{client_instance_id}}",
                                        "sum by (client_instance_id) (rate(@producer.record.send.total{CLIENT}[$window]))")
                                .query(
                                        "failed {{client_instance_id}}",
                                        "sum by (client_instance_id) (rate(@producer.record.error.total{CLIENT}[$window]))"),
                        graph(
                                        "Latency and time in the queue",
                                        "ms",
                                        "Average time for a response, and before a batch is sent: the first is the cluster's, the second the producer's.")
                                .query(
                                        "request {{client_instance_id}}",
                                        "max by (client_instance_id) (@producer.request.latency.avg{CLIENT})")
                                .query(
                                        "queue {{client_instance_id}}",
                                        "max by (client_instance_id) (@producer.record.queue.time.avg{CLIENT})"),
                        graph(
                                        "Free buffer",
                                        "percentunit",
                                        "Share of buffer.memory that is free; near 0 send() blocks.")
                                .query(
                                        "{{client_instance_id}}",
                                        "min by (client_instance_id) (@producer.buffer.available.bytes{CLIENT} / @producer.buffer.total.bytes{CLIENT})"),
                        graph(
                                        "Records in a request",
                                        "none",
                                        "Records in each request on average; near 1 raise linger.ms and batch.size.")
                                .query(
                                        "{{client_instance_id}}",
                                        "max by (client_instance_id) (@producer.records.per.request.avg{CLIENT})"))
                .row(
                        "Consumer",
                        graph("Lag", "none", "Records that an instance is behind, by topic and partition.")
                                .query(
                                        "{{topic}} {{partition}} {{client_instance_id}}",
                                        "max by (client_instance_id, topic, partition) (@consumer.fetch.manager.records.lag{CLIENT})"),
                        graph("Records consumed", "ops", "Records a second by topic.")
                                .query(
                                        "{{topic}} {{client_instance_id}}",
                                        "sum by (client_instance_id, topic) (rate(@consumer.fetch.manager.records.consumed.total{CLIENT,topic!=\"\"}[$window]))"),
                        graph(
                                        "Longest time between polls",
                                        "ms",
                                        "Above max.poll.interval.ms the group removes the member.")
                                .query(
                                        "{{client_instance_id}}",
                                        "max by (client_instance_id) (@consumer.time.between.poll.max{CLIENT})"),
                        graph(
                                        "Rebalances and partitions",
                                        "none",
                                        "Rebalances within the window, and partitions assigned.")
                                .query(
                                        "rebalances {{client_instance_id}}",
                                        "sum by (client_instance_id) (increase(@consumer.coordinator.rebalance.total{CLIENT}[$window]))")
                                .query(
                                        "partitions {{client_instance_id}}",
                                        "max by (client_instance_id) (@consumer.coordinator.assigned.partitions{CLIENT})"))
                .row(
                        "Connections",
                        graph(
                                        "Latency by broker",
                                        "ms",
                                        "Average latency that the client sees of each broker; one broker alone means that broker or the way to it.")
                                .query(
                                        "{{node_id}} {{client_instance_id}}",
                                        "max by (client_instance_id, node_id) (@producer.node.request.latency.avg{CLIENT} or @consumer.node.request.latency.avg{CLIENT})"),
                        graph("Throttled by quotas", "ms", "Average delay that brokers impose.")
                                .query(
                                        "{{client_instance_id}}",
                                        "max by (client_instance_id) (@producer.produce.throttle.time.avg{CLIENT} or @consumer.fetch.manager.fetch.throttle.time.avg{CLIENT})"),
                        graph(
                                        "Connections created",
                                        "ops",
                                        "Connections a second; a healthy client keeps its connections.")
                                .query(
                                        "{{client_instance_id}}",
                                        "sum by (client_instance_id) (rate(@producer.connection.creation.total{CLIENT}[$window]) or rate(@consumer.connection.creation.total{CLIENT}[$window]))"),
                        graph(
                                        "Failed authentications",
                                        "ops",
                                        "Authentications a second that failed: look at credentials and when they expire.")
                                .query(
                                        "{{client_instance_id}}",
                                        "sum by (client_instance_id) (rate(@producer.failed.authentication.total{CLIENT}[$window]) or rate(@consumer.failed.authentication.total{CLIENT}[$window]))"));
    }
}
