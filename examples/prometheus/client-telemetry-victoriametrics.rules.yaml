# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
#
# Generated: see dashboards/README.md in the sources.
groups:
  - name: client_telemetry_recorded
    rules:
      - record: client_telemetry:partition_lag:max
        expr: max by (cluster_id, principal, client_application, group_id) (last_over_time({"kafka.application.org.apache.kafka.consumer.fetch.manager.records.lag.max"}[3m]))
      - record: client_telemetry:pushing_share:ratio
        expr: sum by (kafka\.cluster\.id) ({"client_telemetry.active_instances"}) / (sum by (kafka\.cluster\.id) ({"client_telemetry.instances"}) > 0)
  - name: client_telemetry_plugin
    rules:
      - alert: ClientTelemetryPushesDropped
        expr: |-
          sum by (kafka\.cluster\.id, kafka\.node\.id, client_telemetry\.exporter, error\.type) (
            increase({"client_telemetry.push.dropped","error.type"!="shutdown"}[15m]) > 0
            or ({"client_telemetry.push.dropped","error.type"!="shutdown"} > 0 unless last_over_time({"client_telemetry.push.dropped","error.type"!="shutdown"}[1h] offset 15m))
          )
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrypushesdropped
          summary: 'Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} lost {{ $value | humanize }} pushes in 15 minutes: {{ index $labels "error.type" }}'
      - alert: ClientTelemetrySnapshotsDropped
        expr: |-
          sum by (kafka\.cluster\.id, kafka\.node\.id) (
            increase({"client_telemetry.snapshot.dropped","client_telemetry.exporter"="otlp"}[15m]) > 0
            or (
              {"client_telemetry.snapshot.dropped","client_telemetry.exporter"="otlp"} > 0
              unless last_over_time({"client_telemetry.snapshot.dropped","client_telemetry.exporter"="otlp"}[1h] offset 15m)
            )
          )
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysnapshotsdropped
          summary: Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} lost application metrics or its own metrics
      - alert: ClientTelemetryBackendUnreachable
        expr: min by (kafka\.cluster\.id, kafka\.node\.id, client_telemetry\.exporter) ({"client_telemetry.backend.reachable"}) == 0
        for: 5m
        labels:
          alert_source: kafka-client-telemetry
          severity: critical
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybackendunreachable
          summary: Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} cannot deliver client metrics to a backend
      - alert: ClientTelemetryBackendRejectingPoints
        expr: |-
          sum by (kafka\.cluster\.id, kafka\.node\.id) (rate({"otel.sdk.exporter.metric_data_point.exported","client_telemetry.exporter"="otlp","error.type"="rejected"}[10m]))
          / sum by (kafka\.cluster\.id, kafka\.node\.id) (rate({"otel.sdk.exporter.metric_data_point.exported","client_telemetry.exporter"="otlp"}[10m])) > 0.01
        for: 20m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybackendrejectingpoints
          summary: The backend is rejecting {{ $value | humanizePercentage }} of the data points from broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }}
      - alert: ClientTelemetryBrokerSilent
        expr: |-
          group by (kafka\.cluster\.id, kafka\.node\.id) (last_over_time({"client_telemetry.plugin.exports"}[1h]))
          unless group by (kafka\.cluster\.id, kafka\.node\.id) (last_over_time({"client_telemetry.plugin.exports"}[10m]))
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: critical
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybrokersilent
          summary: Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} has sent no plugin metrics for 10 minutes
      - alert: ClientTelemetryPushesRejected
        expr: |-
          sum by (kafka\.cluster\.id, kafka\.node\.id, error\.type) (
            (
              increase({"client_telemetry.broker.push.errors","error.type"=~"INVALID_RECORD|TELEMETRY_TOO_LARGE"}[15m]) > 0
              or (
                {"client_telemetry.broker.push.errors","error.type"=~"INVALID_RECORD|TELEMETRY_TOO_LARGE"} > 0
                unless last_over_time({"client_telemetry.broker.push.errors","error.type"=~"INVALID_RECORD|TELEMETRY_TOO_LARGE"}[1h] offset 15m)
              )
            )
            or on (kafka\.cluster\.id, kafka\.node\.id) (
              increase({"client_telemetry.plugin.errors"}[15m]) > 0
              or ({"client_telemetry.plugin.errors"} > 0 unless last_over_time({"client_telemetry.plugin.errors"}[1h] offset 15m))
            )
          )
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrypushesrejected
          summary: 'Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} rejected pushes as too large or malformed: {{ index $labels "error.type" }}'
      - alert: ClientTelemetryBufferFull
        expr: |-
          max by (kafka\.cluster\.id, kafka\.node\.id) ({"client_telemetry.buffer.usage"})
          / max by (kafka\.cluster\.id, kafka\.node\.id) ({"client_telemetry.buffer.limit"}) > 0.8
        for: 2m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybufferfull
          summary: The buffer of broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} is {{ $value | humanizePercentage }} full
      - alert: ClientTelemetryStateNearlyFull
        expr: max by (kafka\.cluster\.id, kafka\.node\.id) ({"client_telemetry.state.usage"} / {"client_telemetry.state.limit"}) > 0.8
        for: 5m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrystatenearlyfull
          summary: Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} uses {{ $value | humanizePercentage }} of client.telemetry.state.max.bytes
      - alert: ClientTelemetryStateDropped
        expr: |-
          sum by (kafka\.cluster\.id, kafka\.node\.id) (
            increase({"client_telemetry.state.dropped"}[15m]) > 0
            or ({"client_telemetry.state.dropped"} > 0 unless last_over_time({"client_telemetry.state.dropped"}[1h] offset 15m))
          )
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrystatedropped
          summary: Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} has no memory left for the series of some clients
      - alert: ClientTelemetrySubscriptionsDrifted
        expr: max by (kafka\.cluster\.id) ({"client_telemetry.subscription.drifted"}) > 0
        for: 10m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysubscriptionsdrifted
          summary: '{{ $value }} subscriptions of cluster {{ index $labels "kafka.cluster.id" }} differ from their source'
      - alert: ClientTelemetrySubscriptionSourceFailing
        expr: |-
          max by (kafka\.cluster\.id, kafka\.node\.id) (
            {"client_telemetry.subscription.last_error.time"}
            unless {"client_telemetry.subscription.last_success.time"} >= {"client_telemetry.subscription.last_error.time"}
          )
        for: 10m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysubscriptionsourcefailing
          summary: Broker {{ index $labels "kafka.node.id" }} of cluster {{ index $labels "kafka.cluster.id" }} cannot read its subscriptions or cannot compare them with the cluster
      - alert: ClientTelemetryClientsSilent
        expr: client_telemetry:pushing_share:ratio < 0.8 * quantile_over_time(0.5, client_telemetry:pushing_share:ratio[1h] offset 1h)
        for: 15m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetryclientssilent
          summary: Only {{ $value | humanizePercentage }} of the clients of cluster {{ index $labels "kafka.cluster.id" }} are pushing metrics
  - name: client_telemetry_clients
    rules:
      - alert: KafkaConsumerLagGrowing
        expr: |-
          (client_telemetry:partition_lag:max - client_telemetry:partition_lag:max offset 10m > 1000)
          and (client_telemetry:partition_lag:max > 1.1 * (client_telemetry:partition_lag:max offset 10m))
        for: 10m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaconsumerlaggrowing
          summary: The highest reported partition lag of group {{ $labels.group_id }} grew by {{ $value | humanize }} records in 10 minutes
      - alert: KafkaProducerRecordErrors
        expr: sum by (cluster_id, principal, client_application) (increase({"kafka.application.org.apache.kafka.producer.record.error.total"}[10m])) > 0
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaproducerrecorderrors
          summary: '{{ $labels.client_application }} of {{ $labels.principal }} failed to send {{ $value | humanize }} records in 10 minutes'
      - alert: KafkaWritesRejected
        expr: sum by (kafka\.cluster\.id, error\.type) (rate({"client_telemetry.broker.produce.errors"}[5m])) > 0
        for: 10m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkawritesrejected
          summary: The brokers of cluster {{ index $labels "kafka.cluster.id" }} have been rejecting writes with {{ index $labels "error.type" }}
      - alert: KafkaClientThrottled
        expr: |-
          max by (cluster_id, principal, client_application) (
            max_over_time({"kafka.application.org.apache.kafka.producer.produce.throttle.time.avg.max"}[3m]) > 0
            or max_over_time({"kafka.application.org.apache.kafka.consumer.fetch.manager.fetch.throttle.time.avg.max"}[3m]) > 0
            or max_over_time({"kafka.application.org.apache.kafka.consumer.share.fetch.manager.fetch.throttle.time.avg.max"}[3m]) > 0
          )
        for: 10m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientthrottled
          summary: Quotas are throttling {{ $labels.client_application }} of {{ $labels.principal }} by {{ $value | humanize }} ms
      - alert: KafkaConsumerRebalanceStorm
        expr: |-
          group by (cluster_id, principal, client_application, group_id) (
            increase({"kafka.application.org.apache.kafka.consumer.coordinator.rebalance.total"}[10m]) > 0
            or increase({"kafka.application.org.apache.kafka.consumer.coordinator.rebalance.latency.total"}[10m]) > 0
            or increase({"kafka.application.org.apache.kafka.consumer.share.coordinator.rebalance.total"}[10m]) > 0
          )
          unless on (cluster_id, principal, client_application) (
            min_over_time((sum by (cluster_id, principal, client_application) (max_over_time({"kafka.application.instances"}[2m])))[10m:1m]) == 0
            and on (cluster_id, principal, client_application) increase({"kafka.application.org.apache.kafka.consumer.connection.creation.total"}[10m]) > 0
          )
        for: 45m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaconsumerrebalancestorm
          summary: Group {{ $labels.group_id }} has rebalanced repeatedly for 45 minutes
      - alert: KafkaProducerBufferExhausted
        expr: sum by (cluster_id, principal, client_application) (increase({"kafka.application.org.apache.kafka.producer.buffer.exhausted.total"}[10m])) > 0
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: warning
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaproducerbufferexhausted
          summary: '{{ $labels.client_application }} of {{ $labels.principal }} rejected {{ $value | humanize }} records in 10 minutes because its buffer was full'
      - alert: KafkaClientHarmfulVersion
        expr: |-
          group by (client_software_name, client_software_version) (
            {"client_telemetry.broker.connections",client_software_name=~"apache-kafka-java",client_software_version=~"(2[.](8|9)[.].*|3[.](0|1|2|3|4|5|6|7|8)[.].*|3[.](9)[.][01]|4[.](0|1)[.][01]|6[.](2|3|4|5|6|7|8|9)[.].*-c(cs|e)|7[.](0|1|2|3|4|5|6|7|8|9)[.].*-c(cs|e)|8[.](0|1)[.].*-c(cs|e))([^0-9].*)?"} > 0
            or {"client_telemetry.broker.connections",client_software_name=~"librdkafka|confluent-kafka-(go|dotnet)",client_software_version=~"(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
            or {"client_telemetry.broker.connections",client_software_name=~".+",client_software_version=~".*rdkafka-v?(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
            or {"kafka.application.instances",client_software_name=~"apache-kafka-java",client_software_version=~"(2[.](8|9)[.].*|3[.](0|1|2|3|4|5|6|7|8)[.].*|3[.](9)[.][01]|4[.](0|1)[.][01]|6[.](2|3|4|5|6|7|8|9)[.].*-c(cs|e)|7[.](0|1|2|3|4|5|6|7|8|9)[.].*-c(cs|e)|8[.](0|1)[.].*-c(cs|e))([^0-9].*)?"} > 0
            or {"kafka.application.instances",client_software_name=~"librdkafka|confluent-kafka-(go|dotnet)",client_software_version=~"(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
            or {"kafka.application.instances",client_software_name=~".+",client_software_version=~".*rdkafka-v?(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
            or (
              {"kafka.application.instances",client_software_name=~"apache-kafka-java",client_software_version=~"(3[.](7|9)[.][01]|3[.](8)[.].*|4[.](0|1)[.].*|4[.](2|3)[.][0]|7[.](7|8|9)[.].*-c(cs|e)|8[.](0|1|2|3)[.].*-c(cs|e))([^0-9].*)?"} > 0
              and on (cluster_id, principal, client_application) {"kafka.application.org.apache.kafka.stream.thread.process.total"}
            )
          )
        for: 0m
        labels:
          alert_source: kafka-client-telemetry
          severity: info
        annotations:
          runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
          summary: '{{ $labels.client_software_name }} {{ $labels.client_software_version }} is in use and has a known defect'
