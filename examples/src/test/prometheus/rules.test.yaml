# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
#
# For each alert: series for which it fires, and series for which it does not. src/build/check-rules.sh runs it.
rule_files:
  - ../../../prometheus/client-telemetry-prometheus.rules.yaml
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
        values: '5x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: ClientTelemetryPushesDropped
        exp_alerts: []
      - eval_time: 25m
        alertname: ClientTelemetryPushesDropped
        exp_alerts:
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
              error_type: 'buffer_full'
              client_telemetry_exporter: 'otlp'
            exp_annotations:
              summary: 'Broker 1 of cluster c lost 3 pushes in 10 minutes: buffer_full'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrypushesdropped
      - eval_time: 40m
        alertname: ClientTelemetryPushesDropped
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
              severity: critical
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
              client_telemetry_exporter: 'otlp'
            exp_annotations:
              summary: 'Broker 1 of cluster c cannot deliver metrics of clients to a backend'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybackendunreachable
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
              severity: critical
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'Broker 1 of cluster c has sent nothing about the plugin for 10 minutes'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybrokersilent
  - name: ClientTelemetryPushesRefused
    interval: 1m
    input_series:
      - series: 'client_telemetry_plugin_errors_total{kafka_cluster_id="c",kafka_node_id="1",error_type="truncated"}'
        values: '0x20 2x40'
      - series: 'client_telemetry_plugin_errors_total{kafka_cluster_id="c",kafka_node_id="2",error_type="truncated"}'
        values: '7x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: ClientTelemetryPushesRefused
        exp_alerts: []
      - eval_time: 30m
        alertname: ClientTelemetryPushesRefused
        exp_alerts:
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
              error_type: 'truncated'
            exp_annotations:
              summary: 'Broker 1 of cluster c refused 2 pushes in 15 minutes: truncated'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrypushesrefused
  - name: ClientTelemetryBufferFull
    interval: 1m
    input_series:
      - series: 'client_telemetry_buffer_usage_bytes{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '10x10 90x10'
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
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'The buffer of broker 1 of cluster c is 90% full'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrybufferfull
  - name: ClientTelemetrySeriesNearBound
    interval: 1m
    input_series:
      - series: 'client_telemetry_series_count{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '95x20'
      - series: 'client_telemetry_series_limit{kafka_cluster_id="c",kafka_node_id="1"}'
        values: '100x20'
      - series: 'client_telemetry_series_count{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '90x20'
      - series: 'client_telemetry_series_limit{kafka_cluster_id="c",kafka_node_id="2"}'
        values: '100x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ClientTelemetrySeriesNearBound
        exp_alerts: []
      - eval_time: 6m
        alertname: ClientTelemetrySeriesNearBound
        exp_alerts:
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'Broker 1 of cluster c has state of 95% of client.telemetry.series.max'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetryseriesnearbound
  - name: ClientTelemetryBoundReached
    interval: 1m
    input_series:
      - series: 'client_telemetry_data_point_dropped_total{kafka_cluster_id="c",kafka_node_id="1",client_telemetry_reason="series_bound"}'
        values: '0x20 15x40'
      - series: 'client_telemetry_data_point_dropped_total{kafka_cluster_id="c",kafka_node_id="1",client_telemetry_reason="nan_gauge"}'
        values: '0+5x60'
      - series: 'client_telemetry_instance_ended_total{kafka_cluster_id="c",kafka_node_id="2",client_telemetry_reason="table_full"}'
        values: '0x20 15x40'
      - series: 'client_telemetry_instance_ended_total{kafka_cluster_id="c",kafka_node_id="2",client_telemetry_reason="expired"}'
        values: '0+5x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: ClientTelemetryBoundReached
        exp_alerts: []
      - eval_time: 30m
        alertname: ClientTelemetryBoundReached
        exp_alerts:
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
              client_telemetry_reason: 'series_bound'
            exp_annotations:
              summary: 'Broker 1 of cluster c reached a bound in the last 15 minutes: series_bound'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetryboundreached
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '2'
              client_telemetry_reason: 'table_full'
            exp_annotations:
              summary: 'Broker 2 of cluster c reached a bound in the last 15 minutes: table_full'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetryboundreached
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
              severity: warning
              kafka_cluster_id: 'c'
            exp_annotations:
              summary: '2 subscriptions of cluster c are not as supplied'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysubscriptionsdrifted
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
    alert_rule_test:
      - eval_time: 9m
        alertname: ClientTelemetrySubscriptionSourceFailing
        exp_alerts: []
      - eval_time: 11m
        alertname: ClientTelemetrySubscriptionSourceFailing
        exp_alerts:
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
              kafka_node_id: '1'
            exp_annotations:
              summary: 'Broker 1 of cluster c cannot read its subscriptions, or compare them with the cluster'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetrysubscriptionsourcefailing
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
    alert_rule_test:
      - eval_time: 94m
        alertname: ClientTelemetryClientsSilent
        exp_alerts: []
      - eval_time: 97m
        alertname: ClientTelemetryClientsSilent
        exp_alerts:
          - exp_labels:
              severity: warning
              kafka_cluster_id: 'c'
            exp_annotations:
              summary: 'Of the clients of cluster c only 50% push'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#clienttelemetryclientssilent
  - name: KafkaConsumerLagGrowing
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_consumer_fetch_manager_records_lag{cluster_id="c",group_id="slow",client_id="a",topic="t",partition="0"}'
        values: '1000+300x60'
      - series: 'org_apache_kafka_consumer_fetch_manager_records_lag{cluster_id="c",group_id="large",client_id="a",topic="t",partition="0"}'
        values: '1000000+1500x60'
      - series: 'org_apache_kafka_consumer_fetch_manager_records_lag{cluster_id="c",group_id="fine",client_id="a",topic="t",partition="0"}'
        values: '5 900 20 5000 10 900 20 5 10 900x50'
    alert_rule_test:
      - eval_time: 18m
        alertname: KafkaConsumerLagGrowing
        exp_alerts: []
      - eval_time: 25m
        alertname: KafkaConsumerLagGrowing
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_id: 'c'
              group_id: 'slow'
            exp_annotations:
              summary: 'Group slow is 3k records further behind than 10 minutes ago'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaconsumerlaggrowing
  - name: KafkaProducerRecordErrors
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_producer_record_error_total{cluster_id="c",principal="User:a",client_id="bad"}'
        values: '0x20 9x40'
      - series: 'org_apache_kafka_producer_record_error_total{cluster_id="c",principal="User:a",client_id="good"}'
        values: '4x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: KafkaProducerRecordErrors
        exp_alerts: []
      - eval_time: 25m
        alertname: KafkaProducerRecordErrors
        exp_alerts:
          - exp_labels:
              severity: critical
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'bad'
            exp_annotations:
              summary: 'Producer bad of User:a gave up 9 records in 10 minutes'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaproducerrecorderrors
      - eval_time: 40m
        alertname: KafkaProducerRecordErrors
        exp_alerts: []
  - name: KafkaClientThrottled
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_producer_produce_throttle_time_avg{cluster_id="c",principal="User:a",client_id="p"}'
        values: '0x10 25x20'
      - series: 'org_apache_kafka_consumer_fetch_manager_fetch_throttle_time_avg{cluster_id="c",principal="User:a",client_id="q"}'
        values: '0x10 3x20'
      - series: 'org_apache_kafka_producer_produce_throttle_time_avg{cluster_id="c",principal="User:a",client_id="short"}'
        values: '0x5 8x2 0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: KafkaClientThrottled
        exp_alerts: []
      - eval_time: 17m
        alertname: KafkaClientThrottled
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'p'
            exp_annotations:
              summary: 'Quotas delay client p of User:a by 25 ms'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientthrottled
          - exp_labels:
              severity: warning
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'q'
            exp_annotations:
              summary: 'Quotas delay client q of User:a by 3 ms'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientthrottled
  - name: KafkaConsumerRebalanceStorm
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",group_id="storm",client_instance_id="1"}'
        values: '0+1x60'
      - series: 'org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",group_id="deployed",client_instance_id="2"}'
        values: '0x10 2x10 4x40'
      - series: 'org_apache_kafka_consumer_coordinator_rebalance_total{cluster_id="c",group_id="deployed",client_instance_id="3"}'
        values: '0x12 2x8 4x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaConsumerRebalanceStorm
        exp_alerts: []
      - eval_time: 30m
        alertname: KafkaConsumerRebalanceStorm
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_id: 'c'
              group_id: 'storm'
            exp_annotations:
              summary: 'A member of group storm had 30 rebalances in an hour'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaconsumerrebalancestorm
  - name: KafkaProducerBufferExhausted
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_producer_buffer_exhausted_total{cluster_id="c",principal="User:a",client_id="bad"}'
        values: '0x20 9x40'
      - series: 'org_apache_kafka_producer_buffer_exhausted_total{cluster_id="c",principal="User:a",client_id="good"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: KafkaProducerBufferExhausted
        exp_alerts: []
      - eval_time: 25m
        alertname: KafkaProducerBufferExhausted
        exp_alerts:
          - exp_labels:
              severity: critical
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'bad'
            exp_annotations:
              summary: 'Producer bad of User:a refused 9 records in 10 minutes: its buffer is full'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaproducerbufferexhausted
  - name: KafkaClientHarmfulVersion
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="p1",client_software_name="apache-kafka-java",client_software_version="3.9.1"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="p2",client_software_name="apache-kafka-java",client_software_version="4.1.1"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="p3",client_software_name="librdkafka",client_software_version="2.10.0"}'
        values: '1x10'
      - series: 'org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_id="c1",client_software_name="librdkafka",client_software_version="2.6.1"}'
        values: '1x10'
      - series: 'org_apache_kafka_stream_thread_thread_state{cluster_id="c",principal="User:a",client_id="s1",client_software_name="apache-kafka-java",client_software_version="4.2.0"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="g1",client_software_name="apache-kafka-java",client_software_version="3.9.2"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="g2",client_software_name="apache-kafka-java",client_software_version="4.1.2"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="g3",client_software_name="apache-kafka-java",client_software_version="4.4.0"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",principal="User:a",client_id="g4",client_software_name="librdkafka",client_software_version="2.10.1"}'
        values: '1x10'
      - series: 'org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_id="g5",client_software_name="apache-kafka-java",client_software_version="4.1.1"}'
        values: '1x10'
      - series: 'org_apache_kafka_consumer_connection_creation_total{cluster_id="c",principal="User:a",client_id="g6",client_software_name="librdkafka",client_software_version="2.11.0"}'
        values: '1x10'
      - series: 'org_apache_kafka_stream_thread_thread_state{cluster_id="c",principal="User:a",client_id="g7",client_software_name="apache-kafka-java",client_software_version="4.3.1"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaClientHarmfulVersion
        exp_alerts:
          - exp_labels:
              severity: info
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'p1'
              client_software_name: 'apache-kafka-java'
              client_software_version: '3.9.1'
            exp_annotations:
              summary: 'Client p1 of User:a runs apache-kafka-java 3.9.1'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
          - exp_labels:
              severity: info
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'p2'
              client_software_name: 'apache-kafka-java'
              client_software_version: '4.1.1'
            exp_annotations:
              summary: 'Client p2 of User:a runs apache-kafka-java 4.1.1'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
          - exp_labels:
              severity: info
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'p3'
              client_software_name: 'librdkafka'
              client_software_version: '2.10.0'
            exp_annotations:
              summary: 'Client p3 of User:a runs librdkafka 2.10.0'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
          - exp_labels:
              severity: info
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 'c1'
              client_software_name: 'librdkafka'
              client_software_version: '2.6.1'
            exp_annotations:
              summary: 'Client c1 of User:a runs librdkafka 2.6.1'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
          - exp_labels:
              severity: info
              cluster_id: 'c'
              principal: 'User:a'
              client_id: 's1'
              client_software_name: 'apache-kafka-java'
              client_software_version: '4.2.0'
            exp_annotations:
              summary: 'Client s1 of User:a runs apache-kafka-java 4.2.0'
              runbook_url: https://github.com/clienttelemetry/kafka-client-telemetry/blob/main/src/site/markdown/operations.md#kafkaclientharmfulversion
  - name: recorded
    interval: 1m
    input_series:
      - series: 'org_apache_kafka_producer_connection_creation_total{cluster_id="c",client_instance_id="1",client_software_name="n",client_software_version="1"}'
        values: '1x10'
      - series: 'org_apache_kafka_consumer_connection_creation_total{cluster_id="c",client_instance_id="2",client_software_name="n",client_software_version="1"}'
        values: '1x10'
      - series: 'org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:a",client_id="x",client_instance_id="1"}'
        values: '0+60x10'
      - series: 'org_apache_kafka_producer_record_send_total{cluster_id="c",principal="User:a",client_id="x",client_instance_id="2"}'
        values: '0+60x10'
      - series: 'org_apache_kafka_consumer_fetch_manager_records_consumed_total{cluster_id="c",principal="User:a",client_id="x"}'
        values: '0+60x10'
      - series: 'org_apache_kafka_consumer_fetch_manager_records_consumed_total{cluster_id="c",principal="User:a",client_id="x",topic="t"}'
        values: '0+60x10'
    promql_expr_test:
      - expr: client_telemetry:clients:count
        eval_time: 10m
        exp_samples:
          - labels: 'client_telemetry:clients:count{cluster_id="c",client_software_name="n",client_software_version="1"}'
            value: 2
      - expr: client_telemetry:producer_records_sent:rate5m
        eval_time: 10m
        exp_samples:
          - labels: 'client_telemetry:producer_records_sent:rate5m{cluster_id="c",principal="User:a",client_id="x"}'
            value: 2
      - expr: client_telemetry:consumer_records_consumed:rate5m
        eval_time: 10m
        exp_samples:
          - labels: 'client_telemetry:consumer_records_consumed:rate5m{cluster_id="c",principal="User:a",client_id="x"}'
            value: 1
