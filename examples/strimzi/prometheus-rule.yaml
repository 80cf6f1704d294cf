# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
#
# Generated: see dashboards/README.md in the sources.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: client-telemetry
spec:
  groups:
    - name: client_telemetry_recorded
      rules:
        - record: client_telemetry:partition_lag:max
          expr: max by (cluster_id, principal, client_application, group_id) (last_over_time(kafka_application_org_apache_kafka_consumer_fetch_manager_records_lag_max[3m]))
        - record: client_telemetry:pushing_share:ratio
          expr: sum by (kafka_cluster_id) (client_telemetry_active_instances) / (sum by (kafka_cluster_id) (client_telemetry_instances) > 0)
    - name: client_telemetry_plugin
      rules:
        - alert: ClientTelemetryPushesDropped
          expr: |-
            sum by (kafka_cluster_id, kafka_node_id, client_telemetry_exporter, error_type) (
              increase(client_telemetry_push_dropped_total{error_type!="shutdown"}[15m]) > 0
              or (
                client_telemetry_push_dropped_total{error_type!="shutdown"} > 0
                unless last_over_time(client_telemetry_push_dropped_total{error_type!="shutdown"}[1h] offset 15m)
              )
            )
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrypushesdropped
            summary: 'Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} lost {{ $value | humanize }} pushes in 15 minutes: {{ $labels.error_type }}'
        - alert: ClientTelemetrySnapshotsDropped
          expr: |-
            sum by (kafka_cluster_id, kafka_node_id) (
              increase(client_telemetry_snapshot_dropped_total{client_telemetry_exporter="otlp"}[15m]) > 0
              or (
                client_telemetry_snapshot_dropped_total{client_telemetry_exporter="otlp"} > 0
                unless last_over_time(client_telemetry_snapshot_dropped_total{client_telemetry_exporter="otlp"}[1h] offset 15m)
              )
            )
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysnapshotsdropped
            summary: Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} lost application metrics or its own metrics
        - alert: ClientTelemetryBackendUnreachable
          expr: min by (kafka_cluster_id, kafka_node_id, client_telemetry_exporter) (client_telemetry_backend_reachable_ratio) == 0
          for: 5m
          labels:
            alert_source: kafka-client-telemetry
            severity: critical
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybackendunreachable
            summary: Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} cannot deliver client metrics to a backend
        - alert: ClientTelemetryBackendRejectingPoints
          expr: |-
            sum by (kafka_cluster_id, kafka_node_id) (rate(otel_sdk_exporter_metric_data_point_exported_total{client_telemetry_exporter="otlp",error_type="rejected"}[10m]))
            / sum by (kafka_cluster_id, kafka_node_id) (rate(otel_sdk_exporter_metric_data_point_exported_total{client_telemetry_exporter="otlp"}[10m])) > 0.01
          for: 20m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybackendrejectingpoints
            summary: The backend is rejecting {{ $value | humanizePercentage }} of the data points from broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }}
        - alert: ClientTelemetryBrokerSilent
          expr: |-
            group by (kafka_cluster_id, kafka_node_id) (last_over_time(client_telemetry_plugin_exports_total[1h]))
            unless group by (kafka_cluster_id, kafka_node_id) (last_over_time(client_telemetry_plugin_exports_total[10m]))
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: critical
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybrokersilent
            summary: Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} has sent no plugin metrics for 10 minutes
        - alert: ClientTelemetryPushesRejected
          expr: |-
            sum by (kafka_cluster_id, kafka_node_id, error_type) (
              (
                increase(client_telemetry_broker_push_errors_total{error_type=~"INVALID_RECORD|TELEMETRY_TOO_LARGE"}[15m]) > 0
                or (
                  client_telemetry_broker_push_errors_total{error_type=~"INVALID_RECORD|TELEMETRY_TOO_LARGE"} > 0
                  unless last_over_time(client_telemetry_broker_push_errors_total{error_type=~"INVALID_RECORD|TELEMETRY_TOO_LARGE"}[1h] offset 15m)
                )
              )
              or on (kafka_cluster_id, kafka_node_id) (
                increase(client_telemetry_plugin_errors_total[15m]) > 0
                or (client_telemetry_plugin_errors_total > 0 unless last_over_time(client_telemetry_plugin_errors_total[1h] offset 15m))
              )
            )
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrypushesrejected
            summary: 'Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} rejected pushes as too large or malformed: {{ $labels.error_type }}'
        - alert: ClientTelemetryBufferFull
          expr: |-
            max by (kafka_cluster_id, kafka_node_id) (client_telemetry_buffer_usage_bytes)
            / max by (kafka_cluster_id, kafka_node_id) (client_telemetry_buffer_limit_bytes) > 0.8
          for: 2m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybufferfull
            summary: The buffer of broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} is {{ $value | humanizePercentage }} full
        - alert: ClientTelemetryStateNearlyFull
          expr: max by (kafka_cluster_id, kafka_node_id) (client_telemetry_state_usage_bytes / client_telemetry_state_limit_bytes) > 0.8
          for: 5m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrystatenearlyfull
            summary: Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} uses {{ $value | humanizePercentage }} of client.telemetry.state.max.bytes
        - alert: ClientTelemetryStateDropped
          expr: |-
            sum by (kafka_cluster_id, kafka_node_id) (
              increase(client_telemetry_state_dropped_total[15m]) > 0
              or (client_telemetry_state_dropped_total > 0 unless last_over_time(client_telemetry_state_dropped_total[1h] offset 15m))
            )
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrystatedropped
            summary: Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} has no memory left for the series of some clients
        - alert: ClientTelemetrySubscriptionsDrifted
          expr: max by (kafka_cluster_id) (client_telemetry_subscription_drifted) > 0
          for: 10m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysubscriptionsdrifted
            summary: '{{ $value }} subscriptions of cluster {{ $labels.kafka_cluster_id }} differ from their source'
        - alert: ClientTelemetrySubscriptionSourceFailing
          expr: |-
            max by (kafka_cluster_id, kafka_node_id) (
              client_telemetry_subscription_last_error_time_seconds
              unless client_telemetry_subscription_last_success_time_seconds >= client_telemetry_subscription_last_error_time_seconds
            )
          for: 10m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysubscriptionsourcefailing
            summary: Broker {{ $labels.kafka_node_id }} of cluster {{ $labels.kafka_cluster_id }} cannot read its subscriptions or cannot compare them with the cluster
        - alert: ClientTelemetryClientsSilent
          expr: client_telemetry:pushing_share:ratio < 0.8 * quantile_over_time(0.5, client_telemetry:pushing_share:ratio[1h] offset 1h)
          for: 15m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetryclientssilent
            summary: Only {{ $value | humanizePercentage }} of the clients of cluster {{ $labels.kafka_cluster_id }} are pushing metrics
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
          expr: sum by (cluster_id, principal, client_application) (increase(kafka_application_org_apache_kafka_producer_record_error_total[10m])) > 0
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaproducerrecorderrors
            summary: '{{ $labels.client_application }} of {{ $labels.principal }} failed to send {{ $value | humanize }} records in 10 minutes'
        - alert: KafkaWritesRejected
          expr: sum by (kafka_cluster_id, error_type) (rate(client_telemetry_broker_produce_errors_total[5m])) > 0
          for: 10m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkawritesrejected
            summary: The brokers of cluster {{ $labels.kafka_cluster_id }} have been rejecting writes with {{ $labels.error_type }}
        - alert: KafkaClientThrottled
          expr: |-
            max by (cluster_id, principal, client_application) (
              max_over_time(kafka_application_org_apache_kafka_producer_produce_throttle_time_avg_max[3m]) > 0
              or max_over_time(kafka_application_org_apache_kafka_consumer_fetch_manager_fetch_throttle_time_avg_max[3m]) > 0
              or max_over_time(kafka_application_org_apache_kafka_consumer_share_fetch_manager_fetch_throttle_time_avg_max[3m]) > 0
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
              increase(kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total[10m]) > 0
              or increase(kafka_application_org_apache_kafka_consumer_coordinator_rebalance_latency_total[10m]) > 0
              or increase(kafka_application_org_apache_kafka_consumer_share_coordinator_rebalance_total[10m]) > 0
            )
            unless on (cluster_id, principal, client_application) (
              min_over_time((sum by (cluster_id, principal, client_application) (max_over_time(kafka_application_instances[2m])))[10m:1m]) == 0
              and on (cluster_id, principal, client_application) increase(kafka_application_org_apache_kafka_consumer_connection_creation_total[10m]) > 0
            )
          for: 45m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaconsumerrebalancestorm
            summary: Group {{ $labels.group_id }} has rebalanced repeatedly for 45 minutes
        - alert: KafkaProducerBufferExhausted
          expr: sum by (cluster_id, principal, client_application) (increase(kafka_application_org_apache_kafka_producer_buffer_exhausted_total[10m])) > 0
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
              client_telemetry_broker_connections{client_software_name=~"apache-kafka-java",client_software_version=~"(2[.](8|9)[.].*|3[.](0|1|2|3|4|5|6|7|8)[.].*|3[.](9)[.][01]|4[.](0|1)[.][01]|6[.](2|3|4|5|6|7|8|9)[.].*-c(cs|e)|7[.](0|1|2|3|4|5|6|7|8|9)[.].*-c(cs|e)|8[.](0|1)[.].*-c(cs|e))([^0-9].*)?"} > 0
              or client_telemetry_broker_connections{client_software_name=~"librdkafka|confluent-kafka-(go|dotnet)",client_software_version=~"(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
              or client_telemetry_broker_connections{client_software_name=~".+",client_software_version=~".*rdkafka-v?(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
              or kafka_application_instances{client_software_name=~"apache-kafka-java",client_software_version=~"(2[.](8|9)[.].*|3[.](0|1|2|3|4|5|6|7|8)[.].*|3[.](9)[.][01]|4[.](0|1)[.][01]|6[.](2|3|4|5|6|7|8|9)[.].*-c(cs|e)|7[.](0|1|2|3|4|5|6|7|8|9)[.].*-c(cs|e)|8[.](0|1)[.].*-c(cs|e))([^0-9].*)?"} > 0
              or kafka_application_instances{client_software_name=~"librdkafka|confluent-kafka-(go|dotnet)",client_software_version=~"(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
              or kafka_application_instances{client_software_name=~".+",client_software_version=~".*rdkafka-v?(2[.](5|6|7|8|9)[.].*|2[.](10)[.][0])([^0-9].*)?"} > 0
              or (
                kafka_application_instances{client_software_name=~"apache-kafka-java",client_software_version=~"(3[.](7|9)[.][01]|3[.](8)[.].*|4[.](0|1)[.].*|4[.](2|3)[.][0]|7[.](7|8|9)[.].*-c(cs|e)|8[.](0|1|2|3)[.].*-c(cs|e))([^0-9].*)?"} > 0
                and on (cluster_id, principal, client_application) kafka_application_org_apache_kafka_stream_thread_process_total
              )
            )
          for: 0m
          labels:
            alert_source: kafka-client-telemetry
            severity: info
          annotations:
            runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
            summary: '{{ $labels.client_software_name }} {{ $labels.client_software_version }} is in use and has a known defect'
    - name: client-metrics-console
      rules:
        - alert: KafkaClientCriticalFinding
          expr: |
            group by (job, url, severity, subject) (
              client_metrics_findings{severity="critical"}
              * on (job, instance) group_left (url) topk by (job, instance) (1, timestamp(client_metrics_console_ready))
            )
          keep_firing_for: 3m
          labels:
            alert_source: kafka-client-telemetry
          annotations:
            summary: '{{ $labels.subject }} is losing data, has stopped or is far behind: {{- range printf "group by (rule) (client_metrics_findings{severity=''critical'', job=%q, subject=%q})" $labels.job $labels.subject | query }} {{ .Labels.rule }}{{ end }}'
            runbook_url: '{{ $labels.url }}findings?subject={{ urlquery $labels.subject }}'
        - alert: KafkaClientConsoleDown
          expr: |
            group by (job, url, cluster_id) (
              max_over_time(client_metrics_console_ready[1d]) == 1
              unless on (job, cluster_id) client_metrics_console_ready{cluster_id!=""}
              unless on (job, url) client_metrics_console_ready{cluster_id=""}
              unless on (job, instance) client_metrics_console_ready
            )
          for: 2m
          labels:
            alert_source: kafka-client-telemetry
            severity: critical
          annotations:
            summary: The console cannot be scraped. Its alerts will resolve, even if the problems continue.
        - alert: KafkaClientConsoleStale
          expr: max by (job, url) (client_metrics_console_ready) == 0
          for: 5m
          labels:
            alert_source: kafka-client-telemetry
            severity: critical
          annotations:
            summary: The console cannot read the cluster, or its evaluation fails. It cannot detect new problems. See its log.
            runbook_url: '{{ $labels.url }}'
        - alert: KafkaClientConsoleDegraded
          expr: |
            group by (job, url) (
              client_metrics_console_ready == 1 and on (job, instance) (
                client_metrics_console_gaps{kind=~"unavailable|denied"}
                or increase(client_metrics_console_errors_total[3m]) > 0
              )
            )
          for: 5m
          labels:
            alert_source: kafka-client-telemetry
            severity: warning
          annotations:
            summary: The console cannot read or examine a part of the cluster, or cannot write its state file. See "Not checked" and its log.
            runbook_url: '{{ $labels.url }}findings'
        - alert: KafkaClientConsoleHiddenResources
          expr: group by (job, url) (client_metrics_console_gaps{kind="hidden"})
          for: 5m
          labels:
            alert_source: kafka-client-telemetry
            severity: info
          annotations:
            summary: Clients name groups or transactions that the console cannot see. Check its permissions; see "Not checked".
            runbook_url: '{{ $labels.url }}findings'
