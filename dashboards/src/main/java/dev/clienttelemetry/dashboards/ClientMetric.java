/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;
import java.util.stream.Stream;

/**
 * A measurement of clients, with its name in each kind of client and the explanation that all dashboards show.
 *
 * @param aggregate the suffix of the application metric: the worst instance for a gauge, and usually none for a counter
 */
record ClientMetric(List<String> names, String aggregate, String description) {
    static final String WHOLE_FETCHES = "They count a fetch only when all its records have been polled, so a slow"
            + " consumer can show 0 for minutes and then a spike.";

    static final ClientMetric SENT = counter("producer.record.send.total")
            .about("Records that Java producers send, including retries and records that the broker rejects."
                    + " librdkafka does not report record counts.");
    static final ClientMetric SENT_BY_TOPIC =
            counter("producer.topic.record.send.total").about(SENT.description);
    static final ClientMetric BYTES_SENT = counter("producer.topic.byte.total")
            .about("Compressed bytes that Java producers send, including retries and records that the broker rejects.");
    static final ClientMetric FAILED = counter("producer.record.error.total")
            .about("Records that Java producers failed to deliver. They are lost unless the application resends them.");
    static final ClientMetric FAILED_BY_TOPIC = counter("producer.topic.record.error.total")
            .about("A record that fails in send() has no topic. It exceeds max.request.size, or has waited too long"
                    + " for metadata or buffer space.");
    static final ClientMetric RETRIED = counter("producer.record.retry.total")
            .about("Records that Java producers sent again. Retries are normal while partition leaders move.");
    static final ClientMetric RETRIED_BY_TOPIC =
            counter("producer.topic.record.retry.total").about(RETRIED.description);
    static final ClientMetric REQUEST_LATENCY =
            maximum("producer.request.latency.avg").about("The average time from a produce request to its response.");
    static final ClientMetric QUEUE_TIME = maximum("producer.record.queue.time.avg")
            .about("The average time that a batch waits in the producer, including linger.ms.");
    static final ClientMetric FREE_BUFFER = minimum("producer.buffer.available.bytes")
            .about("The unused part of buffer.memory. When it reaches 0, send() blocks.");

    static final ClientMetric CONSUMED = counter(consumers("fetch.manager.records.consumed.total"))
            .about("Records that Java consumers and share consumers receive. " + WHOLE_FETCHES
                    + " librdkafka does not report records.");

    /** A consumer pushes its count both with and without a topic, and a share consumer only without. */
    static final ClientMetric CONSUMED_BY_TOPIC = counter(
                    "consumer.fetch.manager.records.consumed.total{FILTERS,topic!=\"\"}",
                    "consumer.share.fetch.manager.records.consumed.total")
            .about(CONSUMED.description);

    static final ClientMetric BYTES_CONSUMED = counter(consumers("fetch.manager.bytes.consumed.total"))
            .about("Bytes that Java consumers and share consumers receive.");
    static final ClientMetric REPORTED_LAG = maximum("consumer.fetch.manager.records.lag")
            .about("Reported lag is what a Java consumer saw in one partition at its last fetch. It can stay low or"
                    + " even fall while a stuck or slow consumer is falling behind.");
    static final ClientMetric LAST_POLL = maximum(consumers("last.poll.seconds.ago"))
            .about("The time since a Java consumer last called poll(). It rises steadily if the application hangs.");
    static final ClientMetric IDLE_RATIO = minimum(consumers("poll.idle.ratio.avg"))
            .about("If the idle time is near 0, processing is the bottleneck. A completely idle Java consumer"
                    + " reports about 50%, not 100%, because of how the client computes this ratio.");
    static final ClientMetric FETCH_LATENCY = maximum(consumers("fetch.manager.fetch.latency.avg"))
            .about("The average duration of a fetch. On a quiet topic, fetch.max.wait.ms (500 ms) is normal.");
    static final ClientMetric COMMIT_LATENCY =
            maximum("consumer.coordinator.commit.latency.avg").about("The average duration of an offset commit.");
    static final ClientMetric REBALANCES = counter(consumers("coordinator.rebalance.total"))
            .about("Rebalances, summed over the members. librdkafka reports only the time spent rebalancing.");
    static final ClientMetric REBALANCE_TIME = counter("consumer.coordinator.rebalance.latency.total")
            .about("The time per minute that Java and librdkafka consumers spend rebalancing, summed over members.");
    static final ClientMetric FAILED_ACKNOWLEDGEMENTS = counter(
                    "consumer.share.fetch.manager.acknowledgements.error.total")
            .about("Records that share consumers failed to acknowledge. They can be delivered again.");

    static final ClientMetric PRODUCE_THROTTLING = maximum("producer.produce.throttle.time.avg");
    static final ClientMetric FETCH_THROTTLING = maximum(consumers("fetch.manager.fetch.throttle.time.avg"));
    static final ClientMetric THROTTLING = maximum(
                    Stream.concat(PRODUCE_THROTTLING.names.stream(), FETCH_THROTTLING.names.stream())
                            .toArray(String[]::new))
            .about("The average time by which a quota delays a request, as the clients report it.");
    static final ClientMetric CONNECTIONS = counter(
                    "producer.connection.creation.total", "consumer.connection.creation.total")
            .about("A healthy client opens its connections at startup and then keeps them.");
    static final ClientMetric FAILED_AUTHENTICATIONS = counter(
                    "producer.failed.authentication.total", "consumer.failed.authentication.total")
            .about("Check the credentials and their expiry. A client that cannot connect at all reports nothing.");

    static final ClientMetric DROPPED_BY_STREAMS = counter("stream.task.dropped.records.total")
            .about("Late records, records without a key, and records that cannot be deserialized.");
    static final ClientMetric FAILED_THREADS = new ClientMetric(
            List.of("stream.failed.stream.threads"), ".total", "Stream threads that ended with an exception.");
    static final ClientMetric PROCESS_RATIO = maximum("stream.thread.process.ratio")
            .about("The fraction of time that the busiest thread spends processing. Near 100%, add threads.");

    private static ClientMetric counter(String... names) {
        return new ClientMetric(List.of(names), "", "");
    }

    private static ClientMetric maximum(String... names) {
        return new ClientMetric(List.of(names), ".max", "");
    }

    private static ClientMetric minimum(String... names) {
        return new ClientMetric(List.of(names), ".min", "");
    }

    private static String[] consumers(String name) {
        return new String[] {"consumer." + name, "consumer.share." + name};
    }

    private ClientMetric about(String text) {
        return new ClientMetric(names, aggregate, text);
    }

    /** Returns the application metrics, which every route exports. */
    String[] ofApplications() {
        return names.stream().map(name -> "@application." + name + aggregate).toArray(String[]::new);
    }

    /** Returns the metrics of single client instances, which only OTLP exports. */
    String[] ofInstances() {
        return names.stream().map(name -> "@" + name).toArray(String[]::new);
    }
}
