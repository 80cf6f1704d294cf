/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import dev.clienttelemetry.cli.finding.TopicSignals;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Partition;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Defines a metric for both OTLP and scrapes.
 *
 * @param name the name in OTLP
 * @param scrapedName the name in {@code /metrics}
 * @param unit the unit in OTLP
 */
record Metric(
        String name,
        String scrapedName,
        String unit,
        boolean counter,
        String help,
        Function<MetricPoints, Stream<Point>> source) {
    private static final String PREFIX = "client_metrics.";

    static final List<Metric> ALL = List.of(
            gauge("findings", "Open findings.", MetricPoints::openFindings),
            gauge(
                    "application.severity",
                    "2 with a critical finding, 1 with a warning, and otherwise 0.",
                    MetricPoints::severities),
            gauge(
                    "group.retired",
                    "1 if the group has no consumer and is not expected to return.",
                    points -> points.byGroup(group -> points.isRetired(group) ? 1 : 0)),
            gauge(
                    "group.committed.offsets_per_second",
                    "Advance of the committed offsets in the last minute.",
                    MetricPoints::commitRates),
            gauge(
                    "group.lag.records",
                    "Records between committed and end offsets.",
                    points -> points.byGroup(Group::lag)),
            gauge(
                    "group.lag.seconds",
                    "Highest estimated time lag of any partition.",
                    points -> points.byGroup(Group::lagSeconds)),
            gauge(
                    "group.lag.limit.seconds",
                    "Time lag above which a group that is falling behind pages.",
                    points -> points.bySignal(
                            TopicSignals::timeLag, each -> each.limit().ms())),
            gauge(
                    "group.stall.seconds",
                    "Longest current time without progress in any partition.",
                    points -> points.bySignal(TopicSignals::stall, TopicSignals.Measurement::ms)),
            gauge(
                    "group.stall.limit.seconds",
                    "Time without progress above which a group pages.",
                    points -> points.bySignal(
                            TopicSignals::stall, each -> each.limit().ms())),
            counter("traffic.bytes", "Bytes between clients and brokers, by zone.", MetricPoints::traffic),
            gauge(
                    "console.ready",
                    "1 if the evaluation is recent and the cluster can be read.",
                    MetricPoints::readiness),
            gauge("console.gaps", "Parts of the cluster that cannot be read.", MetricPoints::gaps),
            counter(
                    "console.errors",
                    "Internal errors, and evaluations while the state file cannot be written.",
                    MetricPoints::errorCount),
            gauge("console.evaluation.timestamp.seconds", "Time of the last evaluation.", MetricPoints::evaluationTime),
            gauge(
                    "console.source.last_success.timestamp.seconds",
                    "When the source was last up to date.",
                    MetricPoints::lastSuccesses),
            gauge(
                    "console.backlog.records",
                    "Unconsumed records in the telemetry topic.",
                    points -> points.health(Coverage::remaining)),
            gauge("console.model.bytes", "Estimated size of the model.", points -> points.health(Coverage::bytes)),
            counter("console.pushes", "Pushes read.", points -> points.health(Coverage::pushes)),
            counter(
                    "console.skipped_records",
                    "Invalid records in the telemetry topic.",
                    points -> points.health(Coverage::skipped)),
            counter(
                    "console.evictions",
                    "Entries evicted to stay within the memory budget.",
                    points -> points.health(Coverage::evicted)),
            exporter(
                    "consumer_group.lag",
                    "consumergroup_lag",
                    "1",
                    "Lag in a partition.",
                    MetricPoints::lagOfPartitions),
            exporter(
                    "consumer_group.lag_sum",
                    "consumergroup_lag_sum",
                    "1",
                    "Lag in a topic.",
                    points -> points.sumsByTopic(GroupPartition::lag)),
            exporter(
                    "consumer_group.offset",
                    "consumergroup_current_offset",
                    "1",
                    "Last committed offset.",
                    MetricPoints::commits),
            exporter(
                    "consumer_group.offset_sum",
                    "consumergroup_current_offset_sum",
                    "1",
                    "Sum of the committed offsets in a topic.",
                    points -> points.sumsByTopic(GroupPartition::committed)),
            exporter("consumer_group.members", "consumergroup_members", "{members}", "Members.", MetricPoints::members),
            exporter("brokers", "brokers", "{brokers}", "Brokers in the cluster.", MetricPoints::brokerCount),
            exporterOnly("broker_info", "Address of a broker.", MetricPoints::brokerAddresses),
            exporter(
                    "topic.partitions",
                    "topic_partitions",
                    "{partitions}",
                    "Partitions.",
                    MetricPoints::partitionCounts),
            exporter(
                    "partition.current_offset",
                    "topic_partition_current_offset",
                    "1",
                    "End offset.",
                    points -> points.offsets(Partition::end)),
            exporter(
                    "partition.oldest_offset",
                    "topic_partition_oldest_offset",
                    "1",
                    "Log start offset.",
                    points -> points.offsets(Partition::start)),
            exporter(
                    "partition.replicas",
                    "topic_partition_replicas",
                    "{replicas}",
                    "Assigned replicas.",
                    points -> points.byLog(log -> log.replicas().size())),
            exporter(
                    "partition.replicas_in_sync",
                    "topic_partition_in_sync_replica",
                    "{replicas}",
                    "In-sync replicas.",
                    points -> points.byLog(log -> log.inSyncReplicas().size())),
            exporterOnly(
                    "topic_partition_leader",
                    "Broker id of the leader.",
                    points -> points.byLog(log -> log.leader() < 0 ? Double.NaN : log.leader())),
            exporterOnly(
                    "topic_partition_leader_is_preferred",
                    "1 if the leader is the preferred replica.",
                    points -> points.byLog(log -> log.hasPreferredLeader() ? 1 : 0)),
            exporterOnly(
                    "topic_partition_under_replicated_partition",
                    "1 if an assigned replica is not in sync.",
                    points -> points.byLog(log -> log.isUnderReplicated() ? 1 : 0)));

    /** Defines a gauge. It has no unit, so that Prometheus translates its OTLP name to the scraped name. */
    private static Metric gauge(String name, String help, Function<MetricPoints, Stream<Point>> source) {
        return new Metric(PREFIX + name, (PREFIX + name).replace('.', '_'), "", false, help, source);
    }

    private static Metric counter(String name, String help, Function<MetricPoints, Stream<Point>> source) {
        return new Metric(PREFIX + name, (PREFIX + name).replace('.', '_') + "_total", "", true, help, source);
    }

    /**
     * Defines a metric that has the name and unit of the Collector's Kafka metrics receiver in OTLP, and
     * kafka_exporter's name in scrapes.
     */
    private static Metric exporter(
            String name, String scrapedName, String unit, String help, Function<MetricPoints, Stream<Point>> source) {
        return new Metric("kafka." + name, "kafka_" + scrapedName, unit, false, help, ifPartitionLag(source));
    }

    /** Defines a metric that the Collector lacks. It has kafka_exporter's name in OTLP too, which no backend changes. */
    private static Metric exporterOnly(String name, String help, Function<MetricPoints, Stream<Point>> source) {
        return new Metric("kafka_" + name, "kafka_" + name, "", false, help, ifPartitionLag(source));
    }

    private static Function<MetricPoints, Stream<Point>> ifPartitionLag(Function<MetricPoints, Stream<Point>> source) {
        return points -> points.partitionLag() ? source.apply(points) : Stream.empty();
    }

    /** Returns the name of a label in {@code /metrics}. */
    static String scrapedLabel(String label) {
        return label.equals(MetricPoints.GROUP) ? "consumergroup" : label;
    }

    /** Returns the points whose value is known. */
    Stream<Point> points(MetricPoints points) {
        return source.apply(points).filter(point -> !Double.isNaN(point.value()));
    }
}
