/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;

/** Kafka Streams: threads, tasks and what they drop. */
final class StreamsDashboard {
    private StreamsDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "streams",
                        "Kafka clients: Streams",
                        "Which Streams thread is not running, is busy, waits or drops records.",
                        Variables.CLIENTS)
                .row(
                        "Do all threads run?",
                        graph(
                                        "State of the threads",
                                        "none",
                                        "4 is running; 2 and 3 are rebalancing and restoring, which may take minutes.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "max by (client_id, thread_id) (@stream.thread.thread.state{CLIENT})"),
                        graph(
                                        "Dropped records",
                                        "ops",
                                        "Records a second that tasks dropped: late records, null keys, failed deserialization. They are missing in the result.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "sum by (client_id, thread_id) (rate(@stream.task.dropped.records.total{CLIENT}[$window]))"),
                        graph("Lag", "none", "Records that the threads' consumers are behind.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (@consumer.fetch.manager.records.lag{CLIENT,client_id=~\".*StreamThread.*\"}))"))
                .row(
                        "How busy are they?",
                        graph(
                                        "Time in processing",
                                        "percentunit",
                                        "Share of the time that a thread processes, punctuates and commits; near 100 % add threads or instances.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "max by (client_id, thread_id) (@stream.thread.process.ratio{CLIENT} + @stream.thread.punctuate.ratio{CLIENT} + @stream.thread.commit.ratio{CLIENT})"),
                        graph("Records processed", "ops", "Records a second that a thread processes.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "sum by (client_id, thread_id) (rate(@stream.thread.process.total{CLIENT}[$window]))"),
                        graph("Process latency", "ms", "Average time for a record in a thread.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "max by (client_id, thread_id) (@stream.thread.process.latency.avg{CLIENT})"),
                        graph(
                                        "Commit latency",
                                        "ms",
                                        "Average time of a commit of a thread; in exactly-once it includes the transaction.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "max by (client_id, thread_id) (@stream.thread.commit.latency.avg{CLIENT})"))
                .row(
                        "End to end",
                        graph(
                                        "Age of records at the end",
                                        "ms",
                                        "Average age of records when a node has processed them.")
                                .query(
                                        "{{processor_node_id}}",
                                        "max by (processor_node_id) (@stream.processor.node.record.e2e.latency.avg{CLIENT})"),
                        graph("Records by topic", "ops", "Records a second that applications read and write, by topic.")
                                .query(
                                        "read {{topic_name}}",
                                        "sum by (topic_name) (rate(@stream.topic.records.consumed.total{CLIENT}[$window]))")
                                .query(
                                        "written {{topic_name}}",
                                        "sum by (topic_name) (rate(@stream.topic.records.produced.total{CLIENT}[$window]))"),
                        graph(
                                        "Tasks created",
                                        "none",
                                        "Tasks created within the window; each deployment and rebalance creates some.")
                                .query(
                                        "{{client_id}} {{thread_id}}",
                                        "sum by (client_id, thread_id) (increase(@stream.thread.task.created.total{CLIENT}[$window]))"));
    }
}
