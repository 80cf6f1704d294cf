/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.stat;
import static dev.clienttelemetry.dashboards.Panel.table;

/** Who is connected, and who has a problem. */
final class FleetDashboard {
    private FleetDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "fleet",
                        "Kafka clients: fleet",
                        "Who is connected, who has a problem, and who loads the cluster. Start here.",
                        Variables.CLIENTS)
                .row(
                        "Is everybody there?",
                        stat(
                                        "Connected",
                                        "none",
                                        "Client instances that the brokers know, with or without a subscription; Kafka 3.7 does not count them.")
                                .query("", "sum(@client_telemetry.instances{PLUGIN})"),
                        stat(
                                        "Pushing",
                                        "none",
                                        "Client instances that push to a broker; fewer than connected ones if no subscription matches or clients fell silent.")
                                .query("", "sum(@client_telemetry.active_instances{PLUGIN})"),
                        stat(
                                        "In this backend",
                                        "none",
                                        "Selected client instances whose metrics arrived within the window; fewer than those that push if pushes are lost on the way.")
                                .query(
                                        "",
                                        "count(count by (client_instance_id) (last_over_time(@producer.connection.creation.total{CLIENT}[$window])) or count by (client_instance_id) (last_over_time(@consumer.connection.creation.total{CLIENT}[$window])))"),
                        stat(
                                        "Failed records",
                                        "none",
                                        "Records that producers gave up within the window; each is lost unless the application sends it again.")
                                .query("", "sum(increase(@producer.record.error.total{CLIENT}[$window]))"),
                        stat("Lag", "none", "Records that all selected Java consumers are behind, over all partitions.")
                                .query("", "sum(@consumer.fetch.manager.records.lag{CLIENT})"))
                .row(
                        "Who has a problem?",
                        graph(
                                        "Lag of the ten worst",
                                        "none",
                                        "Records that a client is behind, summed over its partitions; click a line for the client.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (@consumer.fetch.manager.records.lag{CLIENT}))"),
                        graph(
                                        "Failed records of the ten worst",
                                        "ops",
                                        "Records a second that producers gave up; click a line for the client.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.record.error.total{CLIENT}[$window]))) > 0"),
                        graph(
                                        "Throttled by quotas",
                                        "ms",
                                        "Average time for which brokers delay responses to a client that is over its quota; without a quota it is 0.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.produce.throttle.time.avg{CLIENT} or @consumer.fetch.manager.fetch.throttle.time.avg{CLIENT})) > 0"))
                .row(
                        "Who is slow?",
                        graph(
                                        "Latency of requests to brokers",
                                        "ms",
                                        "Longest average latency that a client sees of one broker; high for one client means its network, high for all means the broker.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.node.request.latency.avg{CLIENT} or @consumer.node.request.latency.avg{CLIENT}))"),
                        graph(
                                        "Time between polls",
                                        "ms",
                                        "Longest time between two calls of poll(); above max.poll.interval.ms (5 minutes by default) the group removes the member.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@consumer.time.between.poll.max{CLIENT}))"),
                        graph(
                                        "Rebalances",
                                        "none",
                                        "Rebalances of the members within the window; a deployment causes one or two for each member.")
                                .query(
                                        "{{group_id}} {{client_id}}",
                                        "topk(10, sum by (group_id, client_id) (increase(@consumer.coordinator.rebalance.total{CLIENT}[$window])))"))
                .row(
                        "Who loads the cluster?",
                        graph(
                                        "Bytes sent by the ten largest producers",
                                        "Bps",
                                        "Bytes a second that producers write to their connections.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.outgoing.byte.total{CLIENT}[$window])))"),
                        graph(
                                        "Bytes read by the ten largest consumers",
                                        "Bps",
                                        "Bytes a second of the records that consumers fetch, over all topics.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@consumer.fetch.manager.bytes.consumed.total{CLIENT,topic=\"\"}[$window])))"),
                        graph(
                                        "Requests of the ten busiest",
                                        "reqps",
                                        "Requests a second, whatever is in them; many small requests cost brokers CPU.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.request.total{CLIENT}[$window]) or rate(@consumer.request.total{CLIENT}[$window])))"))
                .row(
                        "Who are they?",
                        table(
                                        "Clients",
                                        "none",
                                        "Instances of each client id with its principal and version; click a client id for its dashboard.")
                                .query(
                                        "instances",
                                        "count by (client_id, principal, client_software_name, client_software_version) (count by (client_instance_id, client_id, principal, client_software_name, client_software_version) (last_over_time(@producer.connection.creation.total{CLIENT}[$window])) or count by (client_instance_id, client_id, principal, client_software_name, client_software_version) (last_over_time(@consumer.connection.creation.total{CLIENT}[$window])))"),
                        table(
                                        "Versions",
                                        "none",
                                        "Instances of each version; compare with the versions that are known to be harmful.")
                                .query(
                                        "instances",
                                        "count by (client_software_name, client_software_version) (count by (client_instance_id, client_software_name, client_software_version) (last_over_time(@producer.connection.creation.total{CLIENT}[$window])) or count by (client_instance_id, client_software_name, client_software_version) (last_over_time(@consumer.connection.creation.total{CLIENT}[$window])))"),
                        table("Principals", "none", "Instances of each principal: whom to ask about a client.")
                                .query(
                                        "instances",
                                        "count by (principal) (count by (client_instance_id, principal) (last_over_time(@producer.connection.creation.total{CLIENT}[$window])) or count by (client_instance_id, principal) (last_over_time(@consumer.connection.creation.total{CLIENT}[$window])))"));
    }
}
