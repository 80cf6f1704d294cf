/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.ClientMetric.COMMIT_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.CONNECTIONS;
import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED;
import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.DROPPED_BY_STREAMS;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED;
import static dev.clienttelemetry.dashboards.ClientMetric.FETCH_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.FETCH_THROTTLING;
import static dev.clienttelemetry.dashboards.ClientMetric.FREE_BUFFER;
import static dev.clienttelemetry.dashboards.ClientMetric.IDLE_RATIO;
import static dev.clienttelemetry.dashboards.ClientMetric.LAST_POLL;
import static dev.clienttelemetry.dashboards.ClientMetric.PROCESS_RATIO;
import static dev.clienttelemetry.dashboards.ClientMetric.PRODUCE_THROTTLING;
import static dev.clienttelemetry.dashboards.ClientMetric.QUEUE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REPORTED_LAG;
import static dev.clienttelemetry.dashboards.ClientMetric.REQUEST_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.THROTTLING;
import static dev.clienttelemetry.dashboards.Dashboard.collapsed;
import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Dashboard.section;
import static dev.clienttelemetry.dashboards.Format.BYTES;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_COUNT;
import static dev.clienttelemetry.dashboards.Format.MILLISECONDS;
import static dev.clienttelemetry.dashboards.Format.NUMBER;
import static dev.clienttelemetry.dashboards.Format.PER_MINUTE;
import static dev.clienttelemetry.dashboards.Format.PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.RATIO;
import static dev.clienttelemetry.dashboards.Format.SECONDS;
import static dev.clienttelemetry.dashboards.Format.THROTTLE_TIME;
import static dev.clienttelemetry.dashboards.Format.TIME_SINCE_POLL;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.highest;
import static dev.clienttelemetry.dashboards.Promql.instancePeak;
import static dev.clienttelemetry.dashboards.Promql.instanceTrough;
import static dev.clienttelemetry.dashboards.Promql.latest;
import static dev.clienttelemetry.dashboards.Promql.perMinute;
import static dev.clienttelemetry.dashboards.Promql.rate;
import static dev.clienttelemetry.dashboards.Promql.total;
import static dev.clienttelemetry.dashboards.Promql.union;
import static dev.clienttelemetry.dashboards.Table.table;

import java.util.List;

/** Shows which instance or partition of an application has a problem. Only this dashboard needs the series of instances. */
final class InstancesDashboard {
    private static final String INSTANCE = "client_id, client_source_address, client_instance_id";
    private static final String INSTANCE_NAME = "{{client_id}} on {{client_source_address}}";
    private static final String PARTITION = "cluster_id, group_id, topic, partition";
    private static final String PARTITION_NAME = "{{topic}}-{{partition}} of {{group_id}}";

    private static final String CONSUME_RATE = rate(INSTANCE, CONSUMED_BY_TOPIC.ofInstances());

    private InstancesDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "instances",
                "Kafka clients: instances",
                "Shows which instance or partition has a problem. The series of instances are only exported over OTLP.",
                Filter.ONE_APPLICATION,
                List.of(row(7, instances()), row(6, partitions()), lagAndThroughput()),
                List.of(consumers(), producers(), streams()));
    }

    private static Table instances() {
        String lastPush =
                "max by (%s) (%s)".formatted(INSTANCE, union("timestamp(%s)", List.of(CONNECTIONS.ofInstances())));
        return table("Instances")
                .about("The producers and consumers that have pushed in the last five minutes, or have failed records"
                        + " in the time range. " + SENT.description() + " " + CONSUMED.description() + " "
                        + IDLE_RATIO.description())
                .label("Client id", "client_id")
                .width(200)
                .label("Host", "client_source_address")
                .width(120)
                .value("Last push", SECONDS, "round(time() - " + lastPush + ")")
                .value("Partitions", COUNT, latest(INSTANCE, "@consumer.coordinator.assigned.partitions"))
                .value("Consumed", PER_SECOND, CONSUME_RATE)
                .value("Last poll", TIME_SINCE_POLL, latest(INSTANCE, LAST_POLL.ofInstances()) + " >= 0")
                .value("Idle time", RATIO, "round(" + latest(INSTANCE, IDLE_RATIO.ofInstances()) + ", 0.01)")
                .value("Sent", PER_SECOND, rate(INSTANCE, SENT_BY_TOPIC.ofInstances()))
                .value("Failed records", ERROR_COUNT, total(INSTANCE, FAILED.ofInstances()) + " > 0")
                .width(135)
                .value("Throttling", THROTTLE_TIME, latest(INSTANCE, THROTTLING.ofInstances()))
                .label("Instance id", "client_instance_id")
                .width(220)
                .sortedBy("Failed records", "Throttling", "Last poll")
                .ifEmpty("No recent pushes. Instances are exported only over OTLP, and not to scrapes.");
    }

    private static Table partitions() {
        String lag = committedLag("%s");
        String arriving = "max by (cluster_id, topic, partition) (%s)"
                .formatted(union(
                        "rate(%s[$__rate_interval])",
                        List.of("kafka_topic_partition_current_offset{FILTERS}", "@kafka.partition.current_offset")));
        // The series of a partition's previous owner stays visible for minutes.
        String ofOwner = "%s and topk by (%s) (1, timestamp(%1$s))"
                .formatted(REPORTED_LAG.ofInstances()[0], PARTITION);
        return table("Partitions")
                .about("The committed lag and the incoming rate need the console's option --partition-lag. "
                        + REPORTED_LAG.description())
                .label("Topic", "topic")
                .width(200)
                .label("Partition", "partition")
                .label("Group", "group_id")
                .width(200)
                .label("Client id", "client_id")
                .width(200)
                .value("Committed lag", COUNT, lag)
                .width(140)
                .value(
                        "Incoming",
                        PER_SECOND,
                        "0 * %s + on (cluster_id, topic, partition) group_left () %s".formatted(lag, arriving))
                .value("Reported lag (can be too low)", COUNT, highest(PARTITION + ", client_id", ofOwner))
                .width(240)
                .label("Cluster", "cluster_id")
                .sortedBy("Committed lag", "Reported lag (can be too low)");
    }

    /**
     * Returns the console's lag by partition, which has kafka_exporter's names in a scrape and the Collector's over OTLP.
     * The series of those two programs have no application, and are left out.
     */
    private static String committedLag(String format) {
        String lag = "{__name__=~\"kafka.consumer_?group.lag(_ratio)?\",FILTERS,client_application!=\"\","
                + "consumergroup=~\"$group|\",group=~\"$group|\"}";
        return "max by (%s) (label_join(%s, \"group_id\", \"\", \"consumergroup\", \"group\"))"
                .formatted(
                        PARTITION,
                        format.formatted(Filter.apply(List.of(Filter.CLUSTER, Filter.APPLICATION, Filter.TOPIC), lag)));
    }

    private static Dashboard.Row lagAndThroughput() {
        String committed = committedLag(Promql.PEAK_IN_STEP);
        String reported = instancePeak(PARTITION, REPORTED_LAG.ofInstances()) + " unless " + committedLag("%s @ end()");
        return row(
                7,
                graph("Lag by partition", COUNT)
                        .about("If only one partition lags, look for a hot key or a record that keeps failing. "
                                + REPORTED_LAG.description())
                        .top(PARTITION_NAME, committed)
                        .reportedLag("{{topic}}-{{partition}} (reported)", reported)
                        .ifEmpty("Needs a consumer group and the console with --partition-lag")
                        .legendAtRight(),
                comparison("Records consumed", PER_SECOND, CONSUMED).top(INSTANCE_NAME, CONSUME_RATE));
    }

    private static Dashboard.Section consumers() {
        return section(
                "Consumers: the top 10 of the time range",
                row(
                        9,
                        peaks("Time since the last poll", SECONDS, LAST_POLL),
                        troughs("Idle time (Java: 50% is fully idle)", RATIO, IDLE_RATIO)),
                row(
                        9,
                        peaks("Fetch latency", MILLISECONDS, FETCH_LATENCY),
                        peaks("Commit latency", MILLISECONDS, COMMIT_LATENCY)));
    }

    private static Dashboard.Section producers() {
        Graph sent = comparison("Records sent", PER_SECOND, SENT)
                .top(INSTANCE_NAME, rate(INSTANCE, SENT_BY_TOPIC.ofInstances()));
        Graph brokers = graph("Request latency by broker", MILLISECONDS)
                .about("Java clients label broker 1 as node-1, and librdkafka labels it as 1.")
                .top("__auto", instancePeak("node_id, node.id", "@producer.node.request.latency.avg"))
                .legendAtRight();
        Graph batching = graph("Records per request", NUMBER)
                .about("If this is near 1 for a busy producer, increase linger.ms and batch.size.")
                .bottom(INSTANCE_NAME, instanceTrough(INSTANCE, "@producer.records.per.request.avg"))
                .legendAtRight();
        Graph throttling = comparison("Throttling", MILLISECONDS, THROTTLING)
                .nonZero(INSTANCE_NAME, instancePeak(INSTANCE, PRODUCE_THROTTLING.ofInstances()))
                .nonZero(INSTANCE_NAME, instancePeak(INSTANCE, FETCH_THROTTLING.ofInstances()));
        return collapsed(
                "Producers and quotas: the top 10 of the time range",
                row(9, sent, events("Failed records", FAILED)),
                row(9, peaks("Request latency", MILLISECONDS, REQUEST_LATENCY), brokers),
                row(9, peaks("Queue time", MILLISECONDS, QUEUE_TIME), troughs("Free buffer", BYTES, FREE_BUFFER)),
                row(9, batching, throttling));
    }

    private static Dashboard.Section streams() {
        Graph state = graph("Thread state", COUNT)
                .about("State 4 means running. States 2 and 3 mean that the thread is rebalancing or restoring.")
                .bottom(INSTANCE_NAME, instanceTrough(INSTANCE, "@stream.thread.thread.state"))
                .legendAtRight();
        return collapsed(
                "Kafka Streams 4.0 and later",
                row(9, state),
                row(9, peaks("Processing time", RATIO, PROCESS_RATIO), events("Dropped records", DROPPED_BY_STREAMS)));
    }

    private static Graph peaks(String title, Format format, ClientMetric gauge) {
        return comparison(title, format, gauge).top(INSTANCE_NAME, instancePeak(INSTANCE, gauge.ofInstances()));
    }

    private static Graph troughs(String title, Format format, ClientMetric gauge) {
        return comparison(title, format, gauge).bottom(INSTANCE_NAME, instanceTrough(INSTANCE, gauge.ofInstances()));
    }

    private static Graph events(String title, ClientMetric counter) {
        return comparison(title, PER_MINUTE, counter)
                .nonZero(INSTANCE_NAME, perMinute(INSTANCE, counter.ofInstances()));
    }

    private static Graph comparison(String title, Format format, ClientMetric metric) {
        return graph(title, format).about(metric.description()).legendAtRight();
    }
}
