/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.stat;
import static dev.clienttelemetry.dashboards.Panel.table;

/** Applications: the same questions as for the fleet, at a constant cost for any number of clients. */
final class ApplicationsDashboard {
    private ApplicationsDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "applications",
                        "Kafka clients: applications",
                        "Which application has a problem. Reads application metrics, which exist also where those of"
                                + " single clients are not exported.",
                        Variables.APPLICATIONS)
                .row(
                        "Is everybody there?",
                        stat(
                                        "Applications",
                                        "none",
                                        "Sets of clients that share client id, principal, software and version.")
                                .query(
                                        "",
                                        "count(count by (client_id, principal, client_software_name,"
                                                + " client_software_version)"
                                                + " (@kafka.application.instances{APPLICATION}))"),
                        stat("Instances", "none", "Active client instances of the selected applications.")
                                .query("", "sum(@kafka.application.instances{APPLICATION})"),
                        stat(
                                        "Failed records",
                                        "none",
                                        "Records that producers gave up within the window; each is lost unless the"
                                                + " application sends it again.")
                                .query(
                                        "",
                                        "sum(increase(@kafka.application.org.apache.kafka.producer.record.error.total{APPLICATION}[$window]))"),
                        stat("Largest lag", "none", "Records that the worst partition of a Java consumer is behind.")
                                .query(
                                        "",
                                        "max(@kafka.application.org.apache.kafka.consumer.fetch.manager.records.lag.max{APPLICATION})"))
                .row(
                        "Who has a problem?",
                        graph(
                                        "Largest lag of a partition",
                                        "none",
                                        "Records that the worst partition of a group is behind; click a line for the"
                                                + " clients.")
                                .query(
                                        "{{group_id}} {{client_id}}",
                                        "topk(10, max by (group_id, client_id)"
                                                + " (@kafka.application.org.apache.kafka.consumer.fetch.manager.records.lag.max{APPLICATION}))"),
                        graph("Failed records", "ops", "Records a second that the producers of an application gave up.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id)"
                                                + " (rate(@kafka.application.org.apache.kafka.producer.record.error.total{APPLICATION}[$window])))"
                                                + " > 0"),
                        graph(
                                        "Throttled by quotas",
                                        "ms",
                                        "Average delay that brokers impose on the worst instance; without a quota it"
                                                + " is 0.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id)"
                                                + " (@kafka.application.org.apache.kafka.producer.produce.throttle.time.avg.max{APPLICATION}"
                                                + " or @kafka.application.org.apache.kafka.consumer.fetch.manager.fetch.throttle.time.avg.max{APPLICATION}))"
                                                + " > 0"))
                .row(
                        "Who is slow?",
                        graph(
                                        "Produce latency of all instances",
                                        "ms",
                                        "Average time from a request to its response, over all instances.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id)"
                                                + " (@kafka.application.org.apache.kafka.producer.request.latency.avg.avg{APPLICATION}"
                                                + " * @kafka.application.org.apache.kafka.producer.request.latency.avg.samples{APPLICATION})"
                                                + " / sum by (client_id)"
                                                + " (@kafka.application.org.apache.kafka.producer.request.latency.avg.samples{APPLICATION}))"),
                        graph(
                                        "Produce latency of the slowest instance",
                                        "ms",
                                        "The same of the worst instance; far above the average means one host or its"
                                                + " network, not the brokers.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id)"
                                                + " (@kafka.application.org.apache.kafka.producer.request.latency.avg.max{APPLICATION}))"),
                        graph(
                                        "Longest time between polls",
                                        "ms",
                                        "Above max.poll.interval.ms (5 minutes by default) the group removes the"
                                                + " member.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id)"
                                                + " (@kafka.application.org.apache.kafka.consumer.time.between.poll.max.max{APPLICATION}))"))
                .row(
                        "Who loads the cluster?",
                        graph("Records sent", "ops", "Records a second that the producers of an application send.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id)"
                                                + " (rate(@kafka.application.org.apache.kafka.producer.record.send.total{APPLICATION}[$window])))"),
                        graph(
                                        "Bytes consumed",
                                        "Bps",
                                        "Bytes a second that the consumers of an application read, over all topics.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id)"
                                                + " (rate(@kafka.application.org.apache.kafka.consumer.fetch.manager.bytes.consumed.total{APPLICATION}[$window])))"),
                        graph(
                                        "Rebalances",
                                        "none",
                                        "Rebalances of all members within the window; a deployment causes one or two"
                                                + " for each member.")
                                .query(
                                        "{{group_id}} {{client_id}}",
                                        "topk(10, sum by (group_id, client_id)"
                                                + " (increase(@kafka.application.org.apache.kafka.consumer.coordinator.rebalance.total{APPLICATION}[$window])))"))
                .row(
                        "Who are they?",
                        table(
                                        "Applications",
                                        "none",
                                        "Active instances of each application; click a client id for its clients.")
                                .query(
                                        "instances",
                                        "sum by (client_id, principal, client_software_name, client_software_version)"
                                                + " (@kafka.application.instances{APPLICATION})"));
    }
}
