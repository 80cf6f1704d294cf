/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;

/** Producers, from throughput to the setting. */
final class ProducersDashboard {
    private ProducersDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "producers",
                        "Kafka clients: producers",
                        "Which producer fails, is slow or is set wrongly.",
                        Variables.CLIENTS)
                .row(
                        "Throughput",
                        graph("Records sent", "ops", "Records a second that were sent, each attempt counted.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.record.send.total{CLIENT}[$window])))"),
                        graph("Records sent by topic", "ops", "Records a second by topic, over the selected producers.")
                                .query(
                                        "{{topic}}",
                                        "topk(10, sum by (topic) (rate(@producer.topic.record.send.total{CLIENT}[$window])))"),
                        graph("Bytes sent by topic", "Bps", "Bytes a second by topic, after compression.")
                                .query(
                                        "{{topic}}",
                                        "topk(10, sum by (topic) (rate(@producer.topic.byte.total{CLIENT}[$window])))"))
                .row(
                        "Errors",
                        graph(
                                        "Failed records",
                                        "ops",
                                        "Records a second that the producer gave up; raise delivery.timeout.ms if they expire.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.record.error.total{CLIENT}[$window])))"),
                        graph(
                                        "Failed records by topic",
                                        "ops",
                                        "Where failed records should have gone; one topic alone means its permissions, size limit or leaders.")
                                .query(
                                        "{{topic}}",
                                        "topk(10, sum by (topic) (rate(@producer.topic.record.error.total{CLIENT}[$window])))"),
                        graph(
                                        "Retries",
                                        "percentunit",
                                        "Share of records that were sent again; more than 1 % means timeouts or leaders that move.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.record.retry.total{CLIENT}[$window])) / (sum by (client_id) (rate(@producer.record.send.total{CLIENT}[$window])) > 0))"))
                .row(
                        "Latency",
                        graph(
                                        "Request latency",
                                        "ms",
                                        "Average time from a request to its response; the brokers' and the network's part.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.request.latency.avg{CLIENT}))"),
                        graph(
                                        "Time in the queue",
                                        "ms",
                                        "Average time that a batch waits before it is sent; linger.ms and a full connection make it long.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.record.queue.time.avg{CLIENT}))"),
                        graph(
                                        "Throttled by quotas",
                                        "ms",
                                        "Average delay that brokers impose on a producer that is over its quota.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.produce.throttle.time.avg{CLIENT}))"))
                .row(
                        "Buffer",
                        graph(
                                        "Free buffer",
                                        "percentunit",
                                        "Share of buffer.memory that is free; near 0 send() blocks.")
                                .query(
                                        "{{client_id}}",
                                        "bottomk(10, min by (client_id) (@producer.buffer.available.bytes{CLIENT} / @producer.buffer.total.bytes{CLIENT}))"),
                        graph(
                                        "Time that threads wait for the buffer",
                                        "percentunit",
                                        "Share of the time that threads wait in send() for free buffer; several threads can have more than 100 %.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.bufferpool.wait.time.ns.total{CLIENT}[$window]))) / 1e9"),
                        graph(
                                        "Records refused by a full buffer",
                                        "ops",
                                        "Calls of send() a second that failed after max.block.ms because the buffer was full.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.buffer.exhausted.total{CLIENT}[$window])))"))
                .row(
                        "Batching and compression",
                        graph(
                                        "Records in a request",
                                        "none",
                                        "Records in each request on average; near 1 raise linger.ms and batch.size.")
                                .query(
                                        "{{client_id}}",
                                        "bottomk(10, min by (client_id) (@producer.records.per.request.avg{CLIENT}))"),
                        graph("Batch size", "bytes", "Average size of a batch; batch.size is its limit.")
                                .query(
                                        "{{client_id}}",
                                        "bottomk(10, min by (client_id) (@producer.batch.size.avg{CLIENT}))"),
                        graph(
                                        "Compressed size",
                                        "percentunit",
                                        "Size after compression by the size before; 100 % means compression.type is none, or data that does not compress.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, max by (client_id) (@producer.compression.rate.avg{CLIENT}))"))
                .row(
                        "Connections",
                        graph(
                                        "Connections created",
                                        "ops",
                                        "Connections a second that producers open; a healthy client keeps its connections.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.connection.creation.total{CLIENT}[$window])))"),
                        graph(
                                        "Failed authentications",
                                        "ops",
                                        "Authentications a second that failed: look at credentials and when they expire.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, sum by (client_id) (rate(@producer.failed.authentication.total{CLIENT}[$window])))"),
                        graph(
                                        "I/O thread busy",
                                        "percentunit",
                                        "Share of the time in which the I/O thread does not wait; near 100 % the producer itself is the bottleneck.")
                                .query(
                                        "{{client_id}}",
                                        "topk(10, 1 - avg by (client_id) (rate(@producer.io.wait.time.ns.total{CLIENT}[$window])) / 1e9)"));
    }
}
