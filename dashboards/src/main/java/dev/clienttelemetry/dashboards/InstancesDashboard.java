/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.table;

import java.util.List;

/** Shows the client instances of an application. This is the only dashboard that needs their series. */
final class InstancesDashboard {
    private InstancesDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "instances",
                "Kafka clients: instances",
                "Shows which instance of an application has a problem. It needs the per-instance series,"
                        + " which are only exported over OTLP.",
                Variables.APPLICATIONS,
                List.of(inventory(), lag(), consumers(), producers(), latency(), streams()));
    }

    private static Dashboard.Row inventory() {
        return row(
                "Inventory",
                table("Instances", "none", "Producers and consumers that pushed within the window.")
                        .query(
                                "connections opened",
                                "max by (client_id, client_instance_id, principal, client_source_address,"
                                        + " client_software_name, client_software_version)"
                                        + " (last_over_time(@producer.connection.creation.total{APPLICATION}[$window]) or"
                                        + " last_over_time(@consumer.connection.creation.total{APPLICATION}[$window]))"));
    }

    private static Dashboard.Row lag() {
        return row(
                "Lag",
                graph(
                                "Reported lag by group",
                                "none",
                                "The lag in records, as consumers report it. Each partition is counted once, even while"
                                        + " the series of its previous owner is still visible.")
                        .query(
                                "{{group_id}}",
                                "sum by (cluster_id, group_id) (max by (cluster_id, group_id, topic, partition)"
                                        + " (@consumer.fetch.manager.records.lag{APPLICATION}))"),
                graph("Reported lag by partition", "none", "If only one partition lags, look for a hot key.")
                        .query(
                                "{{group_id}} {{topic}} {{partition}}",
                                "topk(20, max by (cluster_id, group_id, topic, partition)"
                                        + " (@consumer.fetch.manager.records.lag{APPLICATION}))"),
                graph("Assigned partitions", "none", "A member without partitions is a standby.")
                        .query(
                                "{{client_id}} {{client_instance_id}}",
                                highest("consumer.coordinator.assigned.partitions")));
    }

    private static Dashboard.Row consumers() {
        return row(
                "Consumers",
                graph("Records consumed", "ops", "Records per second, over all topics.")
                        .query(
                                "{{client_id}} {{client_instance_id}}",
                                "topk(20, sum by (client_id, client_instance_id)"
                                        + " (rate(@consumer.fetch.manager.records.consumed.total{APPLICATION,topic=\"\"}[$window])))"),
                graph(
                                "Idle time",
                                "percentunit",
                                "The fraction of time spent in poll(). A value near 0 means that processing is the bottleneck.")
                        .query("{{client_id}} {{client_instance_id}}", lowest("consumer.poll.idle.ratio.avg")),
                graph("Time since the last poll", "s", "This value rises steadily if the application hangs.")
                        .query("{{client_id}} {{client_instance_id}}", highest("consumer.last.poll.seconds.ago")),
                graph("Commit latency", "ms", "The average duration of an offset commit.")
                        .query(
                                "{{client_id}} {{client_instance_id}}",
                                highest("consumer.coordinator.commit.latency.avg")));
    }

    private static Dashboard.Row producers() {
        return row(
                "Producers",
                graph("Records sent", "ops", "Records per second, including retries.")
                        .query("{{client_id}} {{client_instance_id}}", rate("producer.record.send.total")),
                graph(
                                "Failed records by topic",
                                "ops",
                                "If only one topic fails, check its ACLs, size limit and leaders.")
                        .query(
                                "{{topic}} {{client_id}} {{client_instance_id}}",
                                "topk(20, sum by (topic, client_id, client_instance_id)"
                                        + " (rate(@producer.topic.record.error.total{APPLICATION}[$window])))"),
                graph("Free buffer", "bytes", "The unused part of buffer.memory. When it reaches 0, send() blocks.")
                        .query("{{client_id}} {{client_instance_id}}", lowest("producer.buffer.available.bytes")),
                graph(
                                "Records per request",
                                "none",
                                "If this is near 1 for a busy producer, increase linger.ms and batch.size.")
                        .query("{{client_id}} {{client_instance_id}}", lowest("producer.records.per.request.avg")));
    }

    private static Dashboard.Row latency() {
        return row(
                "Latency",
                graph("Produce latency by instance", "ms", "If only one instance is slow, check its host and network.")
                        .query("{{client_id}} {{client_instance_id}}", highest("producer.request.latency.avg")),
                graph(
                                "Produce latency by broker",
                                "ms",
                                "Java clients label broker 1 as node-1, and librdkafka labels it as 1.")
                        .query("__auto", "max by (node_id, node.id) (@producer.node.request.latency.avg{APPLICATION})"),
                graph("Throttling", "ms", "The average delay that quotas impose.")
                        .query("{{client_id}} {{client_instance_id}}", highest("producer.produce.throttle.time.avg"))
                        .query(
                                "{{client_id}} {{client_instance_id}}",
                                highest("consumer.fetch.manager.fetch.throttle.time.avg")));
    }

    private static Dashboard.Row streams() {
        return row(
                "Kafka Streams 4.0 and later",
                graph(
                                "Thread state",
                                "none",
                                "State 4 means running. States 2 and 3 mean that the thread is rebalancing or restoring.")
                        .query("{{client_id}} {{client_instance_id}}", lowest("stream.thread.thread.state")),
                graph("Processing time", "percentunit", "The fraction of time that a thread spends processing records.")
                        .query("{{client_id}} {{client_instance_id}}", highest("stream.thread.process.ratio")),
                graph(
                                "Dropped records",
                                "ops",
                                "Late records, records without a key, and records that cannot be deserialized.")
                        .query("{{client_id}} {{client_instance_id}}", rate("stream.task.dropped.records.total")));
    }

    private static String rate(String metric) {
        return "topk(20, sum by (client_id, client_instance_id) (rate(@" + metric + "{APPLICATION}[$window])))";
    }

    private static String highest(String metric) {
        return "topk(20, max by (client_id, client_instance_id) (@" + metric + "{APPLICATION}))";
    }

    private static String lowest(String metric) {
        return "bottomk(20, min by (client_id, client_instance_id) (@" + metric + "{APPLICATION}))";
    }
}
