/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

/**
 * The client metrics that the commands evaluate, with the names under which clients push them. Clients push some
 * metrics twice: once for each topic or partition, and once as a total. A signal reads only one of the two forms,
 * because adding both would count everything twice.
 */
public enum Signal {
    START_TIME("org.apache.kafka.app.info.start.time.ms", Form.PLAIN),

    RECORDS_SENT(Prefix.PRODUCER + "record.send.total", Form.COUNTER),
    PRODUCER_REQUESTS(Prefix.PRODUCER + "request.total", Form.COUNTER),
    RECORD_SIZE_MAX(Prefix.PRODUCER + "record.size.max", Form.PLAIN),
    QUEUE_TIME(Prefix.PRODUCER + "record.queue.time.avg", Form.PLAIN),
    TOPIC_RECORDS_SENT(Prefix.PRODUCER + "topic.record.send.total", Form.COUNTER_BY_TOPIC),
    TOPIC_BYTES_SENT(Prefix.PRODUCER + "topic.byte.total", Form.COUNTER_BY_TOPIC),
    TOPIC_ERRORS(Prefix.PRODUCER + "topic.record.error.total", Form.COUNTER_BY_TOPIC),
    NODE_LATENCY(Prefix.PRODUCER + "node.request.latency.avg", Form.BY_NODE),
    NODE_BYTES_SENT(Prefix.PRODUCER + "node.outgoing.byte.total", Form.COUNTER_BY_NODE),
    COMPRESSION_RATE(Prefix.PRODUCER + "compression.rate.avg", Form.PLAIN),
    PRODUCER_BYTES(Prefix.PRODUCER + "outgoing.byte.total", Form.COUNTER),
    BUFFER_EXHAUSTED(Prefix.PRODUCER + "buffer.exhausted.total", Form.COUNTER),
    BUFFER_WAIT_NS(Prefix.PRODUCER + "bufferpool.wait.time.ns.total", Form.COUNTER),
    RECORD_ERRORS(Prefix.PRODUCER + "record.error.total", Form.COUNTER),
    RECORD_RETRIES(Prefix.PRODUCER + "record.retry.total", Form.COUNTER),
    BATCH_SPLITS(Prefix.PRODUCER + "batch.split.total", Form.COUNTER),
    PRODUCE_THROTTLE(Prefix.PRODUCER + "produce.throttle.time.avg", Form.PLAIN),
    PRODUCER_LATENCY(Prefix.PRODUCER + "request.latency.avg", Form.PLAIN),
    METADATA_AGE(Prefix.PRODUCER + "metadata.age", Form.PLAIN),
    PRODUCER_FAILED_AUTH(Prefix.PRODUCER + "failed.authentication.total", Form.COUNTER),
    PRODUCER_FAILED_REAUTH(Prefix.PRODUCER + "failed.reauthentication.total", Form.COUNTER),

    RECORDS_CONSUMED(Prefix.FETCH + "records.consumed.total", Form.COUNTER),
    BYTES_CONSUMED(Prefix.FETCH + "bytes.consumed.total", Form.COUNTER),
    FETCH_LATENCY(Prefix.FETCH + "fetch.latency.avg", Form.PLAIN),
    FETCH_THROTTLE(Prefix.FETCH + "fetch.throttle.time.avg", Form.PLAIN),
    LAG(Prefix.FETCH + "records.lag", Form.BY_PARTITION),
    LEAD(Prefix.FETCH + "records.lead", Form.BY_PARTITION),
    TOPIC_RECORDS_CONSUMED(Prefix.FETCH + "records.consumed.total", Form.COUNTER_BY_TOPIC),
    TOPIC_BYTES_CONSUMED(Prefix.FETCH + "bytes.consumed.total", Form.COUNTER_BY_TOPIC),
    /** Share consumers push this name too. */
    NODE_BYTES_RECEIVED(Prefix.CONSUMER + "node.incoming.byte.total", Form.COUNTER_BY_NODE),
    CONSUMER_FAILED_AUTH(Prefix.CONSUMER + "failed.authentication.total", Form.COUNTER),
    CONSUMER_FAILED_REAUTH(Prefix.CONSUMER + "failed.reauthentication.total", Form.COUNTER),
    POLL_INTERVAL_MAX(Prefix.CONSUMER + "time.between.poll.max", Form.PLAIN),
    LAST_POLL(Prefix.CONSUMER + "last.poll.seconds.ago", Form.PLAIN),
    POLL_IDLE(Prefix.CONSUMER + "poll.idle.ratio.avg", Form.PLAIN),

    REBALANCES(Prefix.COORDINATOR + "rebalance.total", Form.COUNTER),
    COMMITS(Prefix.COORDINATOR + "commit.total", Form.COUNTER),
    COMMIT_LATENCY(Prefix.COORDINATOR + "commit.latency.avg", Form.PLAIN),
    ASSIGNED_PARTITIONS(Prefix.COORDINATOR + "assigned.partitions", Form.PLAIN),

    SHARE_RECORDS(Prefix.SHARE + "fetch.manager.records.consumed.total", Form.COUNTER),
    SHARE_BYTES(Prefix.SHARE + "fetch.manager.bytes.consumed.total", Form.COUNTER),
    SHARE_THROTTLE(Prefix.SHARE + "fetch.manager.fetch.throttle.time.avg", Form.PLAIN),
    SHARE_LAST_POLL(Prefix.SHARE + "last.poll.seconds.ago", Form.PLAIN),
    SHARE_POLL_INTERVAL_MAX(Prefix.SHARE + "time.between.poll.max", Form.PLAIN),
    SHARE_ACK_ERRORS(Prefix.SHARE + "fetch.manager.acknowledgements.error.total", Form.COUNTER),

    /** The state of a thread that is not running, if there is one. */
    THREAD_STATE(Prefix.STREAM_THREAD + "thread.state", Form.THREAD),

    ALIVE_THREADS("org.apache.kafka.stream.alive.stream.threads", Form.THREAD),
    FAILED_THREADS("org.apache.kafka.stream.failed.stream.threads", Form.COUNTER),
    RESTORED_RECORDS("org.apache.kafka.stream.task.restore.total", Form.COUNTER_SUM),

    DROPPED_RECORDS("org.apache.kafka.stream.task.dropped.records.total", Form.COUNTER_SUM);

    /** The value of {@link #THREAD_STATE} for a running thread. */
    public static final int THREAD_RUNNING = 4;

    private static final class Prefix {
        private static final String PRODUCER = "org.apache.kafka.producer.";
        private static final String CONSUMER = "org.apache.kafka.consumer.";
        private static final String FETCH = CONSUMER + "fetch.manager.";
        private static final String COORDINATOR = CONSUMER + "coordinator.";
        private static final String SHARE = CONSUMER + "share.";

        private static final String STREAM_THREAD = "org.apache.kafka.stream.thread.";
    }

    /** Selects the data points of a metric that a signal reads. */
    public enum Form {
        /** A gauge of the whole instance. */
        PLAIN,
        /** A counter of the whole instance. */
        COUNTER,

        /** A counter that is added up over the tasks of Kafka Streams. */
        COUNTER_SUM,
        /** A counter for each topic. */
        COUNTER_BY_TOPIC,
        /** A counter for each broker. */
        COUNTER_BY_NODE,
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
        return form == Form.COUNTER
                || form == Form.COUNTER_BY_TOPIC
                || form == Form.COUNTER_BY_NODE
                || form == Form.COUNTER_SUM;
    }

    public Form form() {
        return form;
    }
}
