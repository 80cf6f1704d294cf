# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
#
# Tests each alert with series for which it must fire and series for which it must not. Run by src/build/check-rules.sh.
rule_files:
  - rules.yaml
  - example.yaml
evaluation_interval: 1m
group_eval_order: [client_telemetry_recorded, client_telemetry_plugin, client_telemetry_clients]
tests:
  - name: ClientTelemetryPushesDropped
    interval: 1m
    input_series:
      - series: 'client_telemetry_push_dropped_total{kafka_cluster_id="c",kafka_node_id="1",error_type="buffer_full",client_telemetry_exporter="otlp"}'
        values: '0x20 3x40'
      - series: 'client_telemetry_push_dropped_total{kafka_cluster_id="c",kafka_node_id="1",error_type="shutdown",client_telemetry_exporter="otlp"}'
        values: '0x20 9x40'
      - series: 'client_telemetry_push_dropped_total{kafka_cluster_id="c",kafka_node_id="2",error_type="buffer_full",client_telemetry_exporter="otlp"}'
        # These pushes were lost before the broker's first export.
        values: '5x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: ClientTelemetryPushesDropped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '2', error_type: 'buffer_full', client_telemetry_exporter: 'otlp'}
            exp_annotations:
              summary: 'Broker 2 of cluster c lost 5 pushes in 15 minutes: buffer_full'
      - eval_time: 20m
        alertname: ClientTelemetryPushesDropped
        exp_alerts: []
      - eval_time: 25m
        alertname: ClientTelemetryPushesDropped
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
              error_type: 'buffer_full'
              client_telemetry_exporter: 'otlp'
            exp_annotations:
              summary: 'Broker 1 of cluster c lost 3 pushes in 15 minutes: buffer_full'
      - eval_time: 40m
        alertname: ClientTelemetryPushesDropped
        exp_alerts: []
  - name: ClientTelemetrySnapshotsDropped
    interval: 1m
    input_series:
      - series: 'client_telemetry_snapshot_dropped_total{kafka_cluster_id="c",kafka_node_id="1",client_telemetry_exporter="otlp"}'
        values: '0x20 3x40'
      - series: 'client_telemetry_snapshot_dropped_total{kafka_cluster_id="c",kafka_node_id="2",client_telemetry_exporter="otlp"}'
        # This broker lost its very first exports.
        values: '2x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: ClientTelemetrySnapshotsDropped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '2'}
            exp_annotations:
              summary: 'Broker 2 of cluster c lost application metrics or its own metrics'
      - eval_time: 25m
        alertname: ClientTelemetrySnapshotsDropped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '1'}
            exp_annotations:
              summary: 'Broker 1 of cluster c lost application metrics or its own metrics'
      - eval_time: 40m
        alertname: ClientTelemetrySnapshotsDropped
        exp_alerts: []
  - name: ClientTelemetryBackendUnreachable
    interval: 1m
    input_series:
      - series: 'client_telemetry_backend_reachable_ratio{kafka_cluster_id="c",kafka_node_id="1",client_telemetry_exporter="otlp"}'
        values: '1x10 0x20'
      - series: 'client_telemetry_backend_reachable_ratio{kafka_cluster_id="c",kafka_node_id="2",client_telemetry_exporter="otlp"}'
        values: '1x5 0x2 1x20'
    alert_rule_test:
      - eval_time: 14m
        alertname: ClientTelemetryBackendUnreachable
        exp_alerts: []
      - eval_time: 16m
        alertname: ClientTelemetryBackendUnreachable
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: critical
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
              client_telemetry_exporter: 'otlp'
            exp_annotations:
              summary: 'Broker 1 of cluster c cannot deliver client metrics to a backend'
  - name: ClientTelemetryBackendRejectingPoints
    interval: 1m
    input_series:
      - series: 'otel_sdk_exporter_metric_data_point_exported_total{kafka_cluster_id="c",kafka_node_id="1",client_telemetry_exporter="otlp",error_type="rejected"}'
        values: '0+25x30'
      - series: 'otel_sdk_exporter_metric_data_point_exported_total{kafka_cluster_id="c",kafka_node_id="1",client_telemetry_exporter="otlp"}'
        values: '0+75x30'
      # This gateway stays below the threshold. In Micrometer, its accepted points also have an error type.
      - series: 'otel_sdk_exporter_metric_data_point_exported_total{gateway="g",client_telemetry_exporter="otlp",error_type="rejected"}'
        values: '0+1x30'
      - series: 'otel_sdk_exporter_metric_data_point_exported_total{gateway="g",client_telemetry_exporter="otlp",error_type="none"}'
        values: '0+999x30'
      # This series comes from the SDK of another application.
      - series: 'otel_sdk_exporter_metric_data_point_exported_total{job="checkout",error_type="rejected"}'
        values: '0+100x30'
    alert_rule_test:
      - eval_time: 30m
        alertname: ClientTelemetryBackendRejectingPoints
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '1'}
            exp_annotations:
              summary: 'The backend is rejecting 25% of the data points from broker 1 of cluster c'
  - name: ClientTelemetryBrokerSilent
    interval: 1m
    input_series:
      - series: 'client_telemetry_plugin_exports_total{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '1x20'
      - series: 'client_telemetry_plugin_exports_total{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '1x100'
    alert_rule_test:
      - eval_time: 25m
        alertname: ClientTelemetryBrokerSilent
        exp_alerts: []
      - eval_time: 35m
        alertname: ClientTelemetryBrokerSilent
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: critical
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'Broker 1 of cluster c has sent no plugin metrics for 10 minutes'
  - name: ClientTelemetryBufferFull
    interval: 1m
    input_series:
      - series: 'client_telemetry_buffer_usage_bytes{kafka_cluster_id="c",kafka_node_id="1"}'
        # During an outage the buffer stays at 7/8.
        values: '10x10 87x10'
      - series: 'client_telemetry_buffer_limit_bytes{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '100x20'
      - series: 'client_telemetry_buffer_usage_bytes{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '80x20'
      - series: 'client_telemetry_buffer_limit_bytes{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '100x20'
    alert_rule_test:
      - eval_time: 11m
        alertname: ClientTelemetryBufferFull
        exp_alerts: []
      - eval_time: 14m
        alertname: ClientTelemetryBufferFull
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'The buffer of broker 1 of cluster c is 87% full'
  - name: ClientTelemetrySubscriptionsDrifted
    interval: 1m
    input_series:
      - series: 'client_telemetry_subscription_drifted{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '0x10 2x20'
      - series: 'client_telemetry_subscription_drifted{kafka_cluster_id="d",kafka_node_id="1"}'
        values: '0x5 1x3 0x20'
    alert_rule_test:
      - eval_time: 19m
        alertname: ClientTelemetrySubscriptionsDrifted
        exp_alerts: []
      - eval_time: 22m
        alertname: ClientTelemetrySubscriptionsDrifted
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: warning
              kafka_cluster_id: 'c'
            exp_annotations:
              summary: '2 subscriptions of cluster c differ from their source'
  - name: ClientTelemetrySubscriptionSourceFailing
    interval: 1m
    input_series:
      - series: 'client_telemetry_subscription_last_error_time_seconds{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '1000x30'
      - series: 'client_telemetry_subscription_last_success_time_seconds{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '900x30'
      - series: 'client_telemetry_subscription_last_error_time_seconds{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '1000x30'
      - series: 'client_telemetry_subscription_last_success_time_seconds{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '1100x30'
      - series: 'client_telemetry_subscription_last_error_time_seconds{kafka_cluster_id="c",kafka_node_id="3"}'
        # With a wrong path no read ever succeeds, so the series of the last success is absent.
        values: '1000+60x30'
    alert_rule_test:
      - eval_time: 9m
        alertname: ClientTelemetrySubscriptionSourceFailing
        exp_alerts: []
      - eval_time: 11m
        alertname: ClientTelemetrySubscriptionSourceFailing
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'Broker 1 of cluster c cannot read its subscriptions or cannot compare them with the cluster'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '3'}
            exp_annotations:
              summary: 'Broker 3 of cluster c cannot read its subscriptions or cannot compare them with the cluster'
  - name: ClientTelemetryClientsSilent
    interval: 1m
    input_series:
      - series: 'client_telemetry_instances{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '100x200'
      - series: 'client_telemetry_active_instances{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '90x80 50x120'
      - series: 'client_telemetry_instances{kafka_cluster_id="d",kafka_node_id="1"}'
        values: '100x80 50x120'
      - series: 'client_telemetry_active_instances{kafka_cluster_id="d",kafka_node_id="1"}'
        values: '90x80 45x120'
      - series: 'client_telemetry_instances{kafka_cluster_id="e",kafka_node_id="1"}'
        values: '100x200'
      - series: 'client_telemetry_active_instances{kafka_cluster_id="e",kafka_node_id="1"}'
        # This simulates a deployment. Producers that close while idle stay active for three push intervals.
        values: '90x19 160x19 90x160'
    alert_rule_test:
      - eval_time: 94m
        alertname: ClientTelemetryClientsSilent
        exp_alerts: []
      - eval_time: 97m
        alertname: ClientTelemetryClientsSilent
        exp_alerts:
          - exp_labels:
              alert_source: kafka-client-telemetry
              severity: warning
              kafka_cluster_id: 'c'
            exp_annotations:
              summary: 'Only 50% of the clients of cluster c are pushing metrics'
  - name: ClientTelemetryPushesRejected
    interval: 1m
    input_series:
      - series: 'client_telemetry_broker_push_errors_total{kafka_cluster_id="c",kafka_node_id="1",error_type="INVALID_RECORD"}'
        values: '0x20 1x40'
      - series: 'client_telemetry_plugin_errors_total{kafka_cluster_id="c",kafka_node_id="1",error_type="truncated"}'
        values: '0x20 1x40'
      - series: 'client_telemetry_broker_push_errors_total{kafka_cluster_id="c",kafka_node_id="2",error_type="INVALID_RECORD"}'
        values: '1x60'
      - series: 'client_telemetry_broker_push_errors_total{kafka_cluster_id="c",kafka_node_id="2",error_type="UNKNOWN_SUBSCRIPTION_ID"}'
        values: '0+1x60'
      - series: 'client_telemetry_plugin_errors_total{kafka_cluster_id="c",kafka_node_id="gateway",error_type="truncated"}'
        values: '0x20 1x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: ClientTelemetryPushesRejected
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '2', error_type: 'INVALID_RECORD'}
            exp_annotations:
              summary: 'Broker 2 of cluster c rejected pushes as too large or malformed: INVALID_RECORD'
      - eval_time: 25m
        alertname: ClientTelemetryPushesRejected
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '1', error_type: 'INVALID_RECORD'}
            exp_annotations:
              summary: 'Broker 1 of cluster c rejected pushes as too large or malformed: INVALID_RECORD'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: 'gateway', error_type: 'truncated'}
            exp_annotations:
              summary: 'Broker gateway of cluster c rejected pushes as too large or malformed: truncated'
      - eval_time: 50m
        alertname: ClientTelemetryPushesRejected
        exp_alerts: []
  - name: ClientTelemetryStateNearlyFull
    interval: 1m
    input_series:
      - series: 'client_telemetry_state_usage_bytes{kafka_cluster_id="c",kafka_node_id="1"}'
        # A full budget stays at 7/8.
        values: '600x10 874x20'
      - series: 'client_telemetry_state_limit_bytes{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '1000x30'
      - series: 'client_telemetry_state_usage_bytes{kafka_cluster_id="c",kafka_node_id="2"}'
        # This is the usage that operations.md recommends planning for.
        values: '750x30'
      - series: 'client_telemetry_state_limit_bytes{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '1000x30'
    alert_rule_test:
      - eval_time: 12m
        alertname: ClientTelemetryStateNearlyFull
        exp_alerts: []
      - eval_time: 20m
        alertname: ClientTelemetryStateNearlyFull
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '1'}
            exp_annotations:
              summary: 'Broker 1 of cluster c uses 87.4% of client.telemetry.state.max.bytes'
  - name: ClientTelemetryStateDropped
    interval: 1m
    input_series:
      - series: 'client_telemetry_state_dropped_total{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '0x20 5x40'
    alert_rule_test:
      - eval_time: 20m
        alertname: ClientTelemetryStateDropped
        exp_alerts: []
      - eval_time: 25m
        alertname: ClientTelemetryStateDropped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', kafka_node_id: '1'}
            exp_annotations:
              summary: 'Broker 1 of cluster c has no memory left for the series of some clients'
      - eval_time: 50m
        alertname: ClientTelemetryStateDropped
        exp_alerts: []
  - name: KafkaConsumerLagGrowing
    interval: 1m
    input_series:
      - series: 'kafka_application_org_apache_kafka_consumer_fetch_manager_records_lag_max{cluster_id="c",principal="User:a",client_application="slow",group_id="slow",broker_id="1"}'
        values: '0+500x40'
      - series: 'kafka_application_org_apache_kafka_consumer_fetch_manager_records_lag_max{cluster_id="c",principal="User:a",client_application="moved",group_id="moved",broker_id="1"}'
        values: '19891x40'
      - series: 'kafka_application_org_apache_kafka_consumer_fetch_manager_records_lag_max{cluster_id="c",principal="User:a",client_application="moved",group_id="moved",broker_id="2"}'
        values: '_x12 19891x28'
      - series: 'kafka_application_org_apache_kafka_consumer_fetch_manager_records_lag_max{cluster_id="c",principal="User:a",client_application="small",group_id="small",broker_id="1"}'
        values: '0+50x40'
    alert_rule_test:
      - eval_time: 15m
        alertname: KafkaConsumerLagGrowing
        exp_alerts: []
      - eval_time: 21m
        alertname: KafkaConsumerLagGrowing
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'slow', group_id: 'slow'}
            exp_annotations:
              summary: 'The highest reported partition lag of group slow grew by 5k records in 10 minutes'
    promql_expr_test:
      # Two brokers report the same partition after a member has moved.
      - expr: max(client_telemetry:partition_lag:max{group_id="moved"})
        eval_time: 13m
        exp_samples: [{labels: '{}', value: 19891}]
  - name: KafkaProducerRecordErrors
    interval: 1m
    input_series:
      - series: 'kafka_application_org_apache_kafka_producer_record_error_total{cluster_id="c",principal="User:a",client_application="billing",broker_id="1"}'
        values: '0x20 0+1x20'
      - series: 'kafka_application_org_apache_kafka_producer_record_error_total{cluster_id="c",principal="User:a",client_application="billing",broker_id="2"}'
        values: '0x20 0+2x20'
      - series: 'kafka_application_org_apache_kafka_producer_record_error_total{cluster_id="c",principal="User:a",client_application="recovered",broker_id="1"}'
        values: '7x40'
    alert_rule_test:
      - eval_time: 20m
        alertname: KafkaProducerRecordErrors
        exp_alerts: []
      - eval_time: 35m
        alertname: KafkaProducerRecordErrors
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'billing'}
            exp_annotations:
              summary: 'billing of User:a failed to send 30 records in 10 minutes'
  - name: KafkaProducerBufferExhausted
    interval: 1m
    input_series:
      - series: 'kafka_application_org_apache_kafka_producer_buffer_exhausted_total{cluster_id="c",principal="User:a",client_application="billing",broker_id="1"}'
        values: '0x20 0+1x20'
      - series: 'kafka_application_org_apache_kafka_producer_buffer_exhausted_total{cluster_id="c",principal="User:a",client_application="billing",broker_id="2"}'
        values: '0x20 0+2x20'
      - series: 'kafka_application_org_apache_kafka_producer_buffer_exhausted_total{cluster_id="c",principal="User:a",client_application="recovered",broker_id="1"}'
        values: '7x40'
    alert_rule_test:
      - eval_time: 20m
        alertname: KafkaProducerBufferExhausted
        exp_alerts: []
      - eval_time: 35m
        alertname: KafkaProducerBufferExhausted
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'billing'}
            exp_annotations:
              summary: 'billing of User:a rejected 30 records in 10 minutes because its buffer was full'
  - name: KafkaApplicationStopped
    interval: 1m
    input_series:
      # The query fails after an hour, and its consumers close five minutes later.
      - series: 'kafka_application_org_apache_kafka_consumer_fetch_manager_records_consumed_total{cluster_id="c",principal="User:a",client_application="my-spark-job",broker_id="1"}'
        values: '0+100x60 6000x5 stale'
      # The producer stays connected, but sends nothing.
      - series: 'kafka_application_org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:a",client_application="my-producer",broker_id="1"}'
        values: '0+100x60 6000x80'
      # The producer restarts, and pushes to another broker.
      - series: 'kafka_application_org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:moved",client_application="my-producer",broker_id="1"}'
        values: '0+100x60 stale'
      - series: 'kafka_application_org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:moved",client_application="my-producer",broker_id="2"}'
        values: '_x63 0+100x80'
      # This producer has not been active.
      - series: 'kafka_application_org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:idle",client_application="my-producer",broker_id="1"}'
        values: '5x140'
      # The alert does not name this application.
      - series: 'kafka_application_org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:a",client_application="batch",broker_id="1"}'
        values: '0+100x60 stale'
    alert_rule_test:
      - eval_time: 68m
        alertname: KafkaApplicationStopped
        exp_alerts: []
      - eval_time: 71m
        alertname: KafkaApplicationStopped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'my-spark-job'}
            exp_annotations:
              summary: 'my-spark-job of User:a has not produced or consumed a record for 10 minutes'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'my-producer'}
            exp_annotations:
              summary: 'my-producer of User:a has not produced or consumed a record for 10 minutes'
      - eval_time: 125m
        alertname: KafkaApplicationStopped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'my-spark-job'}
            exp_annotations:
              summary: 'my-spark-job of User:a has not produced or consumed a record for 10 minutes'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'my-producer'}
            exp_annotations:
              summary: 'my-producer of User:a has not produced or consumed a record for 10 minutes'
      - eval_time: 132m
        alertname: KafkaApplicationStopped
        exp_alerts: []
  - name: KafkaClientThrottled
    interval: 1m
    input_series:
      - series: 'kafka_application_org_apache_kafka_producer_produce_throttle_time_avg_max{cluster_id="c",principal="User:a",client_application="writer",broker_id="1"}'
        values: '200x20'
      - series: 'kafka_application_org_apache_kafka_producer_produce_throttle_time_avg_max{cluster_id="c",principal="User:a",client_application="reader",broker_id="1"}'
        values: '0x20'
      - series: 'kafka_application_org_apache_kafka_consumer_fetch_manager_fetch_throttle_time_avg_max{cluster_id="c",principal="User:a",client_application="reader",broker_id="1"}'
        values: '300x20'
      - series: 'kafka_application_org_apache_kafka_producer_produce_throttle_time_avg_max{cluster_id="c",principal="User:a",client_application="burst",broker_id="1"}'
        values: '0x10 900 0x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaClientThrottled
        exp_alerts: []
      - eval_time: 12m
        alertname: KafkaClientThrottled
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'writer'}
            exp_annotations:
              summary: 'Quotas are throttling writer of User:a by 200 ms'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'reader'}
            exp_annotations:
              summary: 'Quotas are throttling reader of User:a by 300 ms'
  - name: KafkaConsumerRebalanceStorm
    interval: 1m
    input_series:
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="restless",group_id="restless",broker_id="1"}'
        values: '0+1x60'
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="deployment",group_id="deployment",broker_id="1"}'
        values: '0+100x20 2000x40'
    alert_rule_test:
      - eval_time: 25m
        alertname: KafkaConsumerRebalanceStorm
        exp_alerts: []
      - eval_time: 50m
        alertname: KafkaConsumerRebalanceStorm
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'restless', group_id: 'restless'}
            exp_annotations:
              summary: 'Group restless has rebalanced repeatedly for 45 minutes'
  - name: KafkaWritesRejected
    interval: 1m
    input_series:
      - series: 'client_telemetry_broker_produce_errors_total{kafka_cluster_id="c",kafka_node_id="1",error_type="TOPIC_AUTHORIZATION_FAILED"}'
        values: '0+5x20 100x10'
      - series: 'client_telemetry_broker_produce_errors_total{kafka_cluster_id="c",kafka_node_id="2",error_type="TOPIC_AUTHORIZATION_FAILED"}'
        values: '0+1x20 20x10'
      # A single burst, and errors from long ago.
      - series: 'client_telemetry_broker_produce_errors_total{kafka_cluster_id="c",kafka_node_id="1",error_type="MESSAGE_TOO_LARGE"}'
        values: '0x10 80x20'
      - series: 'client_telemetry_broker_produce_errors_total{kafka_cluster_id="c",kafka_node_id="1",error_type="INVALID_RECORD"}'
        values: '7x30'
    alert_rule_test:
      - eval_time: 13m
        alertname: KafkaWritesRejected
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, kafka_cluster_id: 'c', error_type: 'TOPIC_AUTHORIZATION_FAILED'}
            exp_annotations:
              summary: 'The brokers of cluster c have been rejecting writes with TOPIC_AUTHORIZATION_FAILED'
      - eval_time: 26m
        alertname: KafkaWritesRejected
        exp_alerts: []
  - name: Jobs are not rebalance storms
    interval: 1m
    input_series:
      # The first and the last job start every two minutes, and are too short to be counted as instances. The second runs for
      # one minute in every three.
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="job",group_id="job",broker_id="1"}'
        values: '0+0.5x60'
      - series: 'kafka_application_org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_application="job",group_id="job",broker_id="1"}'
        values: '0+2.5x60'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="job",broker_id="1"}'
        values: '0x60'
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="parallel",group_id="parallel",broker_id="1"}'
        values: '0+3x60'
      - series: 'kafka_application_org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_application="parallel",group_id="parallel",broker_id="1"}'
        values: '0+5x60'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="parallel",broker_id="1"}'
        values: '3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0 3 0 0'
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_latency_total{cluster_id="c",principal="User:a",client_application="python",group_id="python",broker_id="1"}'
        values: '0+1500x60'
      - series: 'kafka_application_org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_application="python",group_id="python",broker_id="1"}'
        values: '0+1x60'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="python",broker_id="1"}'
        values: '0x60'
      # One member keeps restarting, while two others stay connected to another broker.
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="crashing",group_id="crashing",broker_id="1"}'
        values: '0+3x60'
      - series: 'kafka_application_org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_application="crashing",group_id="crashing",broker_id="1"}'
        values: '0+5x60'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="crashing",broker_id="1"}'
        values: '0x60'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="crashing",broker_id="2"}'
        values: '2x60'
      # The only member exceeds max.poll.interval.ms, and does not push until it rejoins.
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="late",group_id="late",broker_id="1"}'
        values: '0+0.1x60'
      - series: 'kafka_application_org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_application="late",group_id="late",broker_id="1"}'
        values: '5x60'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="late",broker_id="1"}'
        values: '1x7 0 1x7 0 1x7 0 1x7 0 1x7 0 1x7 0'
    alert_rule_test:
      - eval_time: 50m
        alertname: KafkaConsumerRebalanceStorm
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'crashing', group_id: 'crashing'}
            exp_annotations:
              summary: 'Group crashing has rebalanced repeatedly for 45 minutes'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'late', group_id: 'late'}
            exp_annotations:
              summary: 'Group late has rebalanced repeatedly for 45 minutes'
  - name: Share consumers and librdkafka
    interval: 1m
    input_series:
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_latency_total{cluster_id="c",principal="User:a",client_application="python",group_id="python",broker_id="1"}'
        values: '0+12x60'
      - series: 'kafka_application_org_apache_kafka_consumer_coordinator_rebalance_latency_total{cluster_id="c",principal="User:a",client_application="stable",group_id="stable",broker_id="1"}'
        values: '3017x60'
      - series: 'kafka_application_org_apache_kafka_consumer_share_coordinator_rebalance_total{cluster_id="c",principal="User:a",client_application="queue",group_id="queue",broker_id="1"}'
        values: '0+1x60'
      - series: 'kafka_application_org_apache_kafka_consumer_share_fetch_manager_fetch_throttle_time_avg_max{cluster_id="c",principal="User:a",client_application="queue",group_id="queue",broker_id="1"}'
        values: '300x60'
      - series: 'kafka_application_org_apache_kafka_consumer_share_fetch_manager_records_consumed_total{cluster_id="c",principal="User:a",client_application="my-spark-job",group_id="my-spark-job",broker_id="1"}'
        values: '0+100x30 3000x30'
    alert_rule_test:
      - eval_time: 50m
        alertname: KafkaConsumerRebalanceStorm
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'python', group_id: 'python'}
            exp_annotations:
              summary: 'Group python has rebalanced repeatedly for 45 minutes'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'queue', group_id: 'queue'}
            exp_annotations:
              summary: 'Group queue has rebalanced repeatedly for 45 minutes'
      - eval_time: 50m
        alertname: KafkaClientThrottled
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'queue'}
            exp_annotations:
              summary: 'Quotas are throttling queue of User:a by 300 ms'
      - eval_time: 50m
        alertname: KafkaApplicationStopped
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: warning, cluster_id: 'c', principal: 'User:a', client_application: 'my-spark-job'}
            exp_annotations:
              summary: 'my-spark-job of User:a has not produced or consumed a record for 10 minutes'
  - name: KafkaClientHarmfulVersion
    interval: 1m
    input_series:
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="apache-kafka-java",client_software_version="3.6.2"}'
        values: '2x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="2",client_software_name="apache-kafka-java",client_software_version="3.6.2"}'
        values: '2x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="apache-kafka-java",client_software_version="3.9.1"}'
        values: '2x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="apache-kafka-java",client_software_version="3.9.2"}'
        values: '2x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="apache-kafka-java",client_software_version="7.9.2-ccs"}'
        values: '2x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="apache-kafka-java",client_software_version="3.8.0"}'
        values: '0x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="confluent-kafka-python",client_software_version="2.6.0-rdkafka-2.6.1"}'
        values: '1x5'
      - series: 'client_telemetry_broker_connections{kafka_cluster_id="c",kafka_node_id="1",client_software_name="librdkafka",client_software_version="2.10.1"}'
        values: '1x5'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="billing",client_software_name="apache-kafka-java",client_software_version="3.9.1",broker_id="1"}'
        values: '9x5'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="orders",client_software_name="apache-kafka-java",client_software_version="3.9.1",broker_id="1"}'
        values: '9x5'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="streams",client_software_name="apache-kafka-java",client_software_version="4.2.0",broker_id="1"}'
        values: '9x5'
      - series: 'kafka_application_instances{cluster_id="c",principal="User:a",client_application="plain",client_software_name="apache-kafka-java",client_software_version="4.3.0",broker_id="1"}'
        values: '9x5'
      - series: 'kafka_application_org_apache_kafka_stream_thread_process_total{cluster_id="c",principal="User:a",client_application="streams",group_id="streams",broker_id="1"}'
        values: '1x5'
    alert_rule_test:
      - eval_time: 3m
        alertname: KafkaClientHarmfulVersion
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, severity: info, client_software_name: 'apache-kafka-java', client_software_version: '3.6.2'}
            exp_annotations:
              summary: 'apache-kafka-java 3.6.2 is in use and has a known defect'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: info, client_software_name: 'apache-kafka-java', client_software_version: '3.9.1'}
            exp_annotations:
              summary: 'apache-kafka-java 3.9.1 is in use and has a known defect'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: info, client_software_name: 'apache-kafka-java', client_software_version: '4.2.0'}
            exp_annotations:
              summary: 'apache-kafka-java 4.2.0 is in use and has a known defect'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: info, client_software_name: 'apache-kafka-java', client_software_version: '7.9.2-ccs'}
            exp_annotations:
              summary: 'apache-kafka-java 7.9.2-ccs is in use and has a known defect'
          - exp_labels: {alert_source: kafka-client-telemetry, severity: info, client_software_name: 'confluent-kafka-python', client_software_version: '2.6.0-rdkafka-2.6.1'}
            exp_annotations:
              summary: 'confluent-kafka-python 2.6.0-rdkafka-2.6.1 is in use and has a known defect'
