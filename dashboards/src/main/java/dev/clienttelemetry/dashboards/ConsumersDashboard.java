/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;

/** Consumers, from lag to the setting. */
final class ConsumersDashboard {
    private ConsumersDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "consumers",
                        "Kafka clients: consumers",
                        "Which group falls behind, which of its members, and why.",
                        Variables.CLIENTS)
                .row(
                        "Lag",
                        graph(
                                        "Lag by group",
                                        "none",
                                        "Records that the group's Java consumers are behind; librdkafka pushes no lag.")
                                .query(
                                        "{{group_id}}",
                                        "topk(10, sum by (group_id) (@consumer.fetch.manager.records.lag{CLIENT}))"),
                        graph(
                                        "Lag by client",
                                        "none",
                                        "Records that a client is behind, summed over its partitions; one member alone means the member or its keys.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (@consumer.fetch.manager.records.lag{CLIENT}))"),
                        graph(
                                        "Lag by partition",
                                        "none",
                                        "The partitions with the largest lag; one alone means a hot key.")
                                .query(
                                        "{{topic}} {{partition}}",
                                        "topk(10, max by (topic, partition) (@consumer.fetch.manager.records.lag{CLIENT}))"))
                .row(
                        "Throughput",
                        graph(
                                        "Records consumed",
                                        "ops",
                                        "Records a second over all topics; the form of the metric without topic.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@consumer.fetch.manager.records.consumed.total{CLIENT,topic=\"\"}[$window])))"),
                        graph(
                                        "Records consumed by topic",
                                        "ops",
                                        "Records a second by topic; the form of the metric with topic.")
                                .query(
                                        "{{topic}}",
                                        "topk(10, sum by (topic) (rate(@consumer.fetch.manager.records.consumed.total{CLIENT,topic!=\"\"}[$window])))"),
                        graph("Bytes consumed", "Bps", "Bytes a second over all topics.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@consumer.fetch.manager.bytes.consumed.total{CLIENT,topic=\"\"}[$window])))"))
                .row(
                        "Poll loop",
                        graph(
                                        "Longest time between polls",
                                        "ms",
                                        "Above max.poll.interval.ms the member is removed: lower max.poll.records or process faster.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.time.between.poll.max{CLIENT}))"),
                        graph(
                                        "Time in poll()",
                                        "percentunit",
                                        "Share of the time in poll(), that is waiting for records; near 0 the application is the bottleneck.")
                                .query(
                                        "{{client_id}}",
                                        "bottomk(10, min by (client_id) (@consumer.poll.idle.ratio.avg{CLIENT}))"),
                        graph("Seconds since the last poll", "s", "Rises steadily if the application is stuck.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.last.poll.seconds.ago{CLIENT}))"))
                .row(
                        "Group",
                        graph(
                                        "Rebalances",
                                        "none",
                                        "Rebalances within the window: members that come and go, or polls and heartbeats that are late.")
                                .query(
                                        "{{group_id}} {{client_id}}",
                                        "topk(10, sum by (group_id, client_id) (increase(@consumer.coordinator.rebalance.total{CLIENT}[$window])))"),
                        graph(
                                        "Assigned partitions",
                                        "none",
                                        "Partitions of each client; 0 for a long time means more members than partitions.")
                                .query(
                                        "{{client_id}}",
                                        "sum by (client_id) (@consumer.coordinator.assigned.partitions{CLIENT})"),
                        graph(
                                        "Seconds since the last heartbeat",
                                        "s",
                                        "Above session.timeout.ms the group removes the member; healthy consumers have up to 4 s.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.coordinator.last.heartbeat.seconds.ago{CLIENT}))"))
                .row(
                        "Fetches and commits",
                        graph(
                                        "Fetch latency",
                                        "ms",
                                        "Average time from a fetch to its response; includes up to fetch.max.wait.ms of waiting for records.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.fetch.manager.fetch.latency.avg{CLIENT}))"),
                        graph(
                                        "Bytes in a fetch",
                                        "bytes",
                                        "Bytes that a fetch brings on average; with many small fetches raise fetch.min.bytes.")
                                .query(
                                        "{{client_id}}",
                                        "sum by (client_id) (rate(@consumer.fetch.manager.bytes.consumed.total{CLIENT,topic=\"\"}[$window])) / (sum by (client_id) (rate(@consumer.fetch.manager.fetch.total{CLIENT}[$window])) > 0)"),
                        graph(
                                        "Commit latency",
                                        "ms",
                                        "Average time of a commit; above 100 ms look at the group coordinator.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.coordinator.commit.latency.avg{CLIENT}))"),
                        graph(
                                        "Throttled by quotas",
                                        "ms",
                                        "Average delay that brokers impose on a consumer that is over its quota.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.fetch.manager.fetch.throttle.time.avg{CLIENT}))"));
    }
}
