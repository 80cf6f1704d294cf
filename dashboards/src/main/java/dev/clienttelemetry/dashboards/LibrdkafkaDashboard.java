/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.table;

/** The few metrics that librdkafka and its bindings push. */
final class LibrdkafkaDashboard {
    private LibrdkafkaDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "librdkafka",
                        "Kafka clients: librdkafka",
                        "Clients of librdkafka and its bindings, which push only these metrics: no counts of records, no lag.",
                        Variables.CLIENTS)
                .row(
                        "Producers",
                        graph("Request latency", "ms", "Average time from a request to its response.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.request.latency.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"),
                        graph(
                                        "Latency of the slowest broker",
                                        "ms",
                                        "Largest average latency that the client sees of one broker.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.node.request.latency.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"),
                        graph(
                                        "Time in the queue",
                                        "ms",
                                        "Average time that a record waits in the producer; linger.ms and a slow broker make it long.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.record.queue.time.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"),
                        graph(
                                        "Throttled by quotas",
                                        "ms",
                                        "Average delay that brokers impose on a producer that is over its quota.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.produce.throttle.time.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"))
                .row(
                        "Consumers",
                        graph("Fetch latency", "ms", "Average time from a fetch to its response.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.fetch.manager.fetch.latency.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"),
                        graph(
                                        "Time in poll()",
                                        "percentunit",
                                        "Share of the time in which the application waits for records; near 0 the application is the bottleneck.")
                                .query(
                                        "{{client_id}}",
                                        "bottomk(10, min by (client_id) (@consumer.poll.idle.ratio.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"),
                        graph("Commit latency", "ms", "Average time of a commit.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.coordinator.commit.latency.avg{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}))"),
                        graph("Assigned partitions", "none", "Partitions of each client.")
                                .query(
                                        "{{client_id}}",
                                        "sum by (client_id) (@consumer.coordinator.assigned.partitions{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"})"))
                .row(
                        "Connections and group",
                        graph(
                                        "Connections created",
                                        "ops",
                                        "Connections a second; a healthy client keeps its connections.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.connection.creation.total{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}[$window]) or rate(@consumer.connection.creation.total{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}[$window])))"),
                        graph(
                                        "Time in rebalances",
                                        "percentunit",
                                        "Share of the time that the client spends in rebalances.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@consumer.coordinator.rebalance.latency.total{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}[$window])) / 1e3)"),
                        table(
                                        "Versions",
                                        "none",
                                        "Instances of each version; 2.5.0 to 2.10.0 are harmful with some subscriptions.")
                                .query(
                                        "instances",
                                        "count by (client_software_name, client_software_version) (count by (client_instance_id, client_software_name, client_software_version) (last_over_time(@producer.connection.creation.total{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}[$window])) or count by (client_instance_id, client_software_name, client_software_version) (last_over_time(@consumer.connection.creation.total{CLIENT,client_software_name=~\"(?i).*rdkafka.*|confluent-kafka.*\"}[$window])))"));
    }
}
