/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import dev.clienttelemetry.core.client.Software;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The recording rules and the alerts. Each alert has a section in {@code operations.md}. */
final class Rules {
    /** A group of rules, which Prometheus evaluates in order. */
    record Group(String name, List<Rule> rules) {
        Map<String, Object> entry(Naming naming, String repository) {
            return new TreeMap<>(Map.of(
                    "name",
                    name,
                    "rules",
                    rules.stream().map(rule -> rule.entry(naming, repository)).toList()));
        }
    }

    /** Inputs of the alerts that compare with an earlier time. */
    static final List<Rule> RECORDED = List.of(
            Rule.record(
                    "client_telemetry:partition_lag:max",
                    "max by (cluster_id, principal, client_application, group_id)"
                            + " (last_over_time(@application.consumer.fetch.manager.records.lag.max[3m]))"),
            Rule.record(
                    "client_telemetry:pushing_share:ratio",
                    "sum by (kafka.cluster.id) (@client_telemetry.active_instances) / (sum by"
                            + " (kafka.cluster.id) (@client_telemetry.instances) > 0)"));

    /** Alerts on the delivery of telemetry. */
    static final List<Rule> PLUGIN = List.of(
            Rule.alert(
                    "ClientTelemetryPushesDropped",
                    "warning",
                    "0m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} lost {{"
                            + " $value | humanize }} pushes in 15 minutes: {{ $labels.error.type }}",
                    "sum by (kafka.cluster.id, kafka.node.id, client_telemetry.exporter, error.type) "
                            + newErrors("@client_telemetry.push.dropped{error.type!=\"shutdown\"}")),
            Rule.alert(
                    "ClientTelemetrySnapshotsDropped",
                    "warning",
                    "0m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} lost"
                            + " application metrics or its own metrics",
                    "sum by (kafka.cluster.id, kafka.node.id) "
                            + newErrors("@client_telemetry.snapshot.dropped{client_telemetry.exporter=\"otlp\"}")),
            Rule.alert(
                    "ClientTelemetryBackendUnreachable",
                    "critical",
                    "5m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} cannot"
                            + " deliver client metrics to a backend",
                    "min by (kafka.cluster.id, kafka.node.id, client_telemetry.exporter)"
                            + " (@client_telemetry.backend.reachable) == 0"),
            Rule.alert(
                    "ClientTelemetryBackendRejectingPoints",
                    "warning",
                    "20m",
                    "The backend is rejecting {{ $value | humanizePercentage }} of the data points from broker"
                            + " {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }}",
                    // Other applications' SDKs also export this metric, but without the label of the exporter.
                    // The window spans two of Kafka's default push intervals.
                    """
                    sum by (kafka.cluster.id, kafka.node.id)
                      (rate(@otel.sdk.exporter.metric_data_point.exported{client_telemetry.exporter="otlp",error.type="rejected"}[10m]))
                    / sum by (kafka.cluster.id, kafka.node.id)
                      (rate(@otel.sdk.exporter.metric_data_point.exported{client_telemetry.exporter="otlp"}[10m])) > 0.01"""),
            Rule.alert(
                    "ClientTelemetryBrokerSilent",
                    "critical",
                    "0m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} has sent"
                            + " no plugin metrics for 10 minutes",
                    "group by (kafka.cluster.id, kafka.node.id)"
                            + " (last_over_time(@client_telemetry.plugin.exports[1h])) unless group by (kafka.cluster.id,"
                            + " kafka.node.id) (last_over_time(@client_telemetry.plugin.exports[10m]))"),
            Rule.alert(
                    "ClientTelemetryPushesRejected",
                    "warning",
                    "0m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} rejected"
                            + " pushes as too large or malformed: {{ $labels.error.type }}",
                    "sum by (kafka.cluster.id, kafka.node.id, error.type) ("
                            + newErrors(
                                    "@client_telemetry.broker.push.errors{error.type=~\"INVALID_RECORD|TELEMETRY_TOO_LARGE\"}")
                            + " or on (kafka.cluster.id, kafka.node.id) " + newErrors("@client_telemetry.plugin.errors")
                            + ")"),
            Rule.alert(
                    "ClientTelemetryBufferFull",
                    "warning",
                    "2m",
                    "The buffer of broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }}"
                            + " is {{ $value | humanizePercentage }} full",
                    "max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.buffer.usage) / max by"
                            + " (kafka.cluster.id, kafka.node.id) (@client_telemetry.buffer.limit) > 0.8"),
            Rule.alert(
                    "ClientTelemetryStateNearlyFull",
                    "warning",
                    "5m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} uses {{"
                            + " $value | humanizePercentage }} of client.telemetry.state.max.bytes",
                    "max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.state.usage /"
                            + " @client_telemetry.state.limit) > 0.8"),
            Rule.alert(
                    "ClientTelemetryStateDropped",
                    "warning",
                    "0m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} has no memory"
                            + " left for the series of some clients",
                    "sum by (kafka.cluster.id, kafka.node.id) " + newErrors("@client_telemetry.state.dropped")),
            Rule.alert(
                    "ClientTelemetrySubscriptionsDrifted",
                    "warning",
                    "10m",
                    "{{ $value }} subscriptions of cluster {{ $labels.kafka.cluster.id }} differ from their source",
                    "max by (kafka.cluster.id) (@client_telemetry.subscription.drifted) > 0"),
            Rule.alert(
                    "ClientTelemetrySubscriptionSourceFailing",
                    "warning",
                    "10m",
                    "Broker {{ $labels.kafka.node.id }} of cluster {{ $labels.kafka.cluster.id }} cannot read"
                            + " its subscriptions or cannot compare them with the cluster",
                    "max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.subscription.last_error.time"
                            + " unless @client_telemetry.subscription.last_success.time"
                            + " >= @client_telemetry.subscription.last_error.time)"),
            Rule.alert(
                    "ClientTelemetryClientsSilent",
                    "warning",
                    "15m",
                    "Only {{ $value | humanizePercentage }} of the clients of cluster"
                            + " {{ $labels.kafka.cluster.id }} are pushing metrics",
                    "client_telemetry:pushing_share:ratio < 0.8 * quantile_over_time(0.5,"
                            + " client_telemetry:pushing_share:ratio[1h] offset 1h)"));

    /**
     * Alerts on applications. They do not need per-instance series. None is critical, because the console's alert pages for
     * the same problems.
     */
    static final List<Rule> CLIENTS = List.of(
            Rule.alert(
                    "KafkaConsumerLagGrowing",
                    "warning",
                    "10m",
                    "The highest reported partition lag of group {{ $labels.group_id }} grew by {{ $value |"
                            + " humanize }} records in 10 minutes",
                    "(client_telemetry:partition_lag:max - client_telemetry:partition_lag:max offset 10m >"
                            + " 1000) and (client_telemetry:partition_lag:max > 1.1 * (client_telemetry:partition_lag:max"
                            + " offset 10m))"),
            Rule.alert(
                    "KafkaProducerRecordErrors",
                    "warning",
                    "0m",
                    "{{ $labels.client_application }} of {{ $labels.principal }} failed to send {{ $value |"
                            + " humanize }} records in 10 minutes",
                    "sum by (cluster_id, principal, client_application)"
                            + " (increase(@application.producer.record.error.total[10m])) > 0"),
            Rule.alert(
                    "KafkaWritesRejected",
                    "warning",
                    "10m",
                    "The brokers of cluster {{ $labels.kafka.cluster.id }} have been rejecting writes with"
                            + " {{ $labels.error.type }}",
                    "sum by (kafka.cluster.id, error.type) (rate(@client_telemetry.broker.produce.errors[5m])) > 0"),
            Rule.alert(
                    "KafkaClientThrottled",
                    "warning",
                    "10m",
                    "Quotas are throttling {{ $labels.client_application }} of {{ $labels.principal }} by {{ $value |"
                            + " humanize }} ms",
                    "max by (cluster_id, principal, client_application)"
                            + " (max_over_time(@application.producer.produce.throttle.time.avg.max[3m]) > 0 or"
                            + " max_over_time(@application.consumer.fetch.manager.fetch.throttle.time.avg.max[3m]) > 0 or"
                            + " max_over_time(@application.consumer.share.fetch.manager.fetch.throttle.time.avg.max[3m]) > 0)"),
            Rule.alert(
                    "KafkaConsumerRebalanceStorm",
                    "warning",
                    "45m",
                    "Group {{ $labels.group_id }} has rebalanced repeatedly for 45 minutes",
                    // librdkafka does not count its rebalances, but reports their total duration.
                    // A job has no instances between its runs, and opens new connections for each.
                    // A killed consumer can also be missing from one export, until its successor's first push.
                    """
                    group by (cluster_id, principal, client_application, group_id)
                      (increase(@application.consumer.coordinator.rebalance.total[10m]) > 0
                      or increase(@application.consumer.coordinator.rebalance.latency.total[10m]) > 0
                      or increase(@application.consumer.share.coordinator.rebalance.total[10m]) > 0)
                    unless on (cluster_id, principal, client_application)
                      (min_over_time((sum by (cluster_id, principal, client_application)
                        (max_over_time(@application.instances[2m])))[10m:1m]) == 0
                      and on (cluster_id, principal, client_application)
                      increase(@application.consumer.connection.creation.total[10m]) > 0)"""),
            Rule.alert(
                    "KafkaProducerBufferExhausted",
                    "warning",
                    "0m",
                    "{{ $labels.client_application }} of {{ $labels.principal }} rejected {{ $value | humanize"
                            + " }} records in 10 minutes because its buffer was full",
                    "sum by (cluster_id, principal, client_application)"
                            + " (increase(@application.producer.buffer.exhausted.total[10m])) > 0"),
            Rule.alert(
                    "KafkaClientHarmfulVersion",
                    "info",
                    "0m",
                    "{{ $labels.client_software_name }} {{ $labels.client_software_version }} is in use and has"
                            + " a known defect",
                    harmfulVersions()));

    private Rules() {}

    /** Also finds errors before a counter's first export, which Prometheus' increase() misses. */
    private static String newErrors(String counter) {
        return "(increase(%1$s[15m]) > 0 or (%1$s > 0 unless last_over_time(%1$s[1h] offset 15m)))".formatted(counter);
    }

    /** Connections include clients that do not push. Applications include clients behind a gateway. */
    private static String harmfulVersions() {
        String java = VersionPattern.harmful(Software.JAVA, "producer", "consumer");
        String streams = VersionPattern.harmful(Software.JAVA, "streams");
        String librdkafka = VersionPattern.harmful(Software.LIBRDKAFKA, "producer", "consumer");
        List<String> terms = new ArrayList<>();
        for (String metric : List.of("@client_telemetry.broker.connections", "@application.instances")) {
            terms.add(inUse(metric, "apache-kafka-java", java));
            terms.add(inUse(metric, "librdkafka|confluent-kafka-(go|dotnet)", librdkafka));
            terms.add(inUse(metric, ".+", ".*rdkafka-v?" + librdkafka));
        }
        terms.add("(" + inUse("@application.instances", "apache-kafka-java", streams)
                + " and on (cluster_id, principal, client_application) @application.stream.thread.process.total)");
        return "group by (client_software_name, client_software_version) (" + String.join(" or ", terms) + ")";
    }

    private static String inUse(String metric, String names, String versions) {
        return metric + "{client_software_name=~\"" + names + "\",client_software_version=~\"" + versions + "\"} > 0";
    }

    static List<Group> groups() {
        return List.of(
                new Group("client_telemetry_recorded", RECORDED),
                new Group("client_telemetry_plugin", PLUGIN),
                new Group("client_telemetry_clients", CLIENTS));
    }

    /** Returns the groups of a backend's rule file. */
    static List<Map<String, Object>> entries(Naming naming, String repository) {
        return groups().stream().map(group -> group.entry(naming, repository)).toList();
    }
}
