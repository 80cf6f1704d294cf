/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

/**
 * The metrics that commands read, by the names that clients push. Clients push some names twice, with a topic or
 * partition as attribute and without; a signal reads one of the two forms, because adding both counts everything twice.
 */
public enum Signal {
    START_TIME("org.apache.kafka.app.info.start.time.ms", Form.PLAIN),

    RECORDS_SENT(Prefix.PRODUCER + "record.send.total", Form.COUNTER),
    PRODUCER_REQUESTS(Prefix.PRODUCER + "request.total", Form.COUNTER),
    BATCH_SIZE(Prefix.PRODUCER + "batch.size.avg", Form.PLAIN),
    RECORD_SIZE(Prefix.PRODUCER + "record.size.avg", Form.PLAIN),
    RECORD_SIZE_MAX(Prefix.PRODUCER + "record.size.max", Form.PLAIN),
    QUEUE_TIME(Prefix.PRODUCER + "record.queue.time.avg", Form.PLAIN),
    TOPIC_RECORDS_SENT(Prefix.PRODUCER + "topic.record.send.total", Form.COUNTER_BY_TOPIC),
    TOPIC_BYTES_SENT(Prefix.PRODUCER + "topic.byte.total", Form.COUNTER_BY_TOPIC),
    TOPIC_ERRORS(Prefix.PRODUCER + "topic.record.error.total", Form.COUNTER_BY_TOPIC),
    TOPIC_RETRIES(Prefix.PRODUCER + "topic.record.retry.total", Form.COUNTER_BY_TOPIC),
    NODE_LATENCY(Prefix.PRODUCER + "node.request.latency.avg", Form.BY_NODE),
    COMPRESSION_RATE(Prefix.PRODUCER + "compression.rate.avg", Form.PLAIN),
    PRODUCER_BYTES(Prefix.PRODUCER + "outgoing.byte.total", Form.COUNTER),
    BUFFER_EXHAUSTED(Prefix.PRODUCER + "buffer.exhausted.total", Form.COUNTER),
    BUFFER_WAIT_NS(Prefix.PRODUCER + "bufferpool.wait.time.ns.total", Form.COUNTER),
    WAITING_THREADS(Prefix.PRODUCER + "waiting.threads", Form.PLAIN),
    BUFFER_AVAILABLE(Prefix.PRODUCER + "buffer.available.bytes", Form.PLAIN),
    BUFFER_TOTAL(Prefix.PRODUCER + "buffer.total.bytes", Form.PLAIN),
    RECORD_ERRORS(Prefix.PRODUCER + "record.error.total", Form.COUNTER),
    RECORD_RETRIES(Prefix.PRODUCER + "record.retry.total", Form.COUNTER),
    FLUSH_NS(Prefix.PRODUCER + "flush.time.ns.total", Form.COUNTER),
    TXN_COMMIT_NS(Prefix.PRODUCER + "txn.commit.time.ns.total", Form.COUNTER),
    TXN_ABORT_NS(Prefix.PRODUCER + "txn.abort.time.ns.total", Form.COUNTER),
    PRODUCE_THROTTLE(Prefix.PRODUCER + "produce.throttle.time.avg", Form.PLAIN),
    PRODUCER_LATENCY(Prefix.PRODUCER + "request.latency.avg", Form.PLAIN),
    PRODUCER_CONNECTIONS(Prefix.PRODUCER + "connection.creation.total", Form.COUNTER),
    METADATA_AGE(Prefix.PRODUCER + "metadata.age", Form.PLAIN),
    PRODUCER_IO_WAIT_NS(Prefix.PRODUCER + "io.wait.time.ns.total", Form.COUNTER),
    PRODUCER_FAILED_AUTH(Prefix.PRODUCER + "failed.authentication.total", Form.COUNTER),
    PRODUCER_FAILED_REAUTH(Prefix.PRODUCER + "failed.reauthentication.total", Form.COUNTER),

    RECORDS_CONSUMED(Prefix.FETCH + "records.consumed.total", Form.COUNTER),
    BYTES_CONSUMED(Prefix.FETCH + "bytes.consumed.total", Form.COUNTER),
    FETCHES(Prefix.FETCH + "fetch.total", Form.COUNTER),
    FETCH_LATENCY(Prefix.FETCH + "fetch.latency.avg", Form.PLAIN),
    FETCH_THROTTLE(Prefix.FETCH + "fetch.throttle.time.avg", Form.PLAIN),
    LAG(Prefix.FETCH + "records.lag", Form.BY_PARTITION),
    LEAD(Prefix.FETCH + "records.lead", Form.BY_PARTITION),
    TOPIC_RECORDS_CONSUMED(Prefix.FETCH + "records.consumed.total", Form.COUNTER_BY_TOPIC),
    TOPIC_BYTES_CONSUMED(Prefix.FETCH + "bytes.consumed.total", Form.COUNTER_BY_TOPIC),
    CONSUMER_CONNECTIONS(Prefix.CONSUMER + "connection.creation.total", Form.COUNTER),
    CONSUMER_FAILED_AUTH(Prefix.CONSUMER + "failed.authentication.total", Form.COUNTER),
    CONSUMER_FAILED_REAUTH(Prefix.CONSUMER + "failed.reauthentication.total", Form.COUNTER),
    POLL_INTERVAL_MAX(Prefix.CONSUMER + "time.between.poll.max", Form.PLAIN),
    LAST_POLL(Prefix.CONSUMER + "last.poll.seconds.ago", Form.PLAIN),
    POLL_IDLE(Prefix.CONSUMER + "poll.idle.ratio.avg", Form.PLAIN),
    COMMIT_SYNC_NS(Prefix.CONSUMER + "commit.sync.time.ns.total", Form.COUNTER),
    NETWORK_POLL_MAX(Prefix.CONSUMER + "time.between.network.thread.poll.max", Form.PLAIN),
    EVENT_QUEUE_TIME_MAX(Prefix.CONSUMER + "application.event.queue.time.max", Form.PLAIN),
    UNSENT_TIME_MAX(Prefix.CONSUMER + "unsent.requests.queue.time.max", Form.PLAIN),
    EVENTS_EXPIRED(Prefix.CONSUMER + "application.events.expired.count", Form.PLAIN),

    REBALANCES(Prefix.COORDINATOR + "rebalance.total", Form.COUNTER),
    ASSIGNED_PARTITIONS(Prefix.COORDINATOR + "assigned.partitions", Form.PLAIN),
    LAST_REBALANCE(Prefix.COORDINATOR + "last.rebalance.seconds.ago", Form.PLAIN),
    COMMIT_LATENCY(Prefix.COORDINATOR + "commit.latency.avg", Form.PLAIN),
    COMMITS(Prefix.COORDINATOR + "commit.total", Form.COUNTER),
    LAST_HEARTBEAT(Prefix.COORDINATOR + "last.heartbeat.seconds.ago", Form.PLAIN),
    HEARTBEAT_TIME_MAX(Prefix.COORDINATOR + "heartbeat.response.time.max", Form.PLAIN),

    SHARE_RECORDS(Prefix.SHARE + "fetch.manager.records.consumed.total", Form.COUNTER),
    SHARE_BYTES(Prefix.SHARE + "fetch.manager.bytes.consumed.total", Form.COUNTER),
    SHARE_LATENCY(Prefix.SHARE + "fetch.manager.fetch.latency.avg", Form.PLAIN),
    SHARE_THROTTLE(Prefix.SHARE + "fetch.manager.fetch.throttle.time.avg", Form.PLAIN),
    SHARE_ACK_ERRORS(Prefix.SHARE + "fetch.manager.acknowledgements.error.total", Form.COUNTER),
    SHARE_REBALANCES(Prefix.SHARE + "coordinator.rebalance.total", Form.COUNTER),
    SHARE_POLL_INTERVAL_MAX(Prefix.SHARE + "time.between.poll.max", Form.PLAIN),
    SHARE_POLL_IDLE(Prefix.SHARE + "poll.idle.ratio.avg", Form.PLAIN),

    ADMIN_REQUESTS(Prefix.ADMIN + "request.total", Form.COUNTER),
    ADMIN_BYTES(Prefix.ADMIN + "outgoing.byte.total", Form.COUNTER),

    PROCESS_RATIO(Prefix.STREAM_THREAD + "process.ratio", Form.THREAD),
    PUNCTUATE_RATIO(Prefix.STREAM_THREAD + "punctuate.ratio", Form.THREAD),
    COMMIT_RATIO(Prefix.STREAM_THREAD + "commit.ratio", Form.THREAD),
    /** Of a thread that does not run, if there is one. */
    THREAD_STATE(Prefix.STREAM_THREAD + "thread.state", Form.THREAD),
    /** The sum of the threads. */
    BLOCKED_NS(Prefix.STREAM_THREAD + "blocked.time.ns.total", Form.COUNTER_SUM),
    ALIVE_THREADS("org.apache.kafka.stream.alive.stream.threads", Form.THREAD),
    FAILED_THREADS("org.apache.kafka.stream.failed.stream.threads", Form.THREAD),
    RESTORED_RECORDS("org.apache.kafka.stream.task.restore.total", Form.COUNTER_SUM),
    /** Added up over the tasks; this name has no other form. */
    DROPPED_RECORDS("org.apache.kafka.stream.task.dropped.records.total", Form.COUNTER_SUM);

    /** The value of {@link #THREAD_STATE} for a running thread. */
    public static final int THREAD_RUNNING = 4;

    private static final class Prefix {
        private static final String PRODUCER = "org.apache.kafka.producer.";
        private static final String CONSUMER = "org.apache.kafka.consumer.";
        private static final String FETCH = CONSUMER + "fetch.manager.";
        private static final String COORDINATOR = CONSUMER + "coordinator.";
        private static final String SHARE = CONSUMER + "share.";
        private static final String ADMIN = "org.apache.kafka.admin.client.";
        private static final String STREAM_THREAD = "org.apache.kafka.stream.thread.";
    }

    /** The points of a metric that a signal reads. */
    enum Form {
        /** The point without attributes, as pushed. */
        PLAIN,
        /** The point without attributes, of a counter. */
        COUNTER,
        /** The sum of the points with attributes, as pushed. */
        SUM,
        /** The sum of the points with attributes, of a counter. */
        COUNTER_SUM,
        /** A counter for each topic. */
        COUNTER_BY_TOPIC,
        /** A value for each partition. */
        BY_PARTITION,
        /** A value for each broker. */
        BY_NODE,
        /** The highest value of the threads of Kafka Streams. */
        THREAD
    }

    private final String metric;
    private final Form form;

    Signal(String metric, Form form) {
        this.metric = metric;
        this.form = form;
    }

    /** Returns the metric's name. */
    public String metric() {
        return metric;
    }

    /** Returns whether this is a counter. */
    public boolean isCounter() {
        return form == Form.COUNTER || form == Form.COUNTER_BY_TOPIC || form == Form.COUNTER_SUM;
    }

    /** Returns whether points with attributes are read, not the one without. */
    boolean hasAttributes() {
        return form != Form.PLAIN && form != Form.COUNTER;
    }

    Form form() {
        return form;
    }
}
