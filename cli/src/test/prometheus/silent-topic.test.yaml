# ConsoleRulesTest copies example.yaml from operations.md.
rule_files: [example.yaml]
tests:
  - interval: 1m
    input_series:
      - series: 'kafka_topic_partition_current_offset{cluster_id="silent",topic="orders",partition="0"}'
        values: 0+10x20 200x19 210+10x20
      - series: 'kafka_topic_partition_current_offset{cluster_id="silent",topic="orders",partition="1"}'
        values: 7x60
      - series: 'kafka_topic_partition_current_offset{cluster_id="silent",topic="unnamed",partition="0"}'
        values: 7x60
      - series: 'kafka_topic_partition_current_offset{cluster_id="recreated",topic="orders",partition="0"}'
        values: 900+10x30 0+10x30
      - series: 'kafka_topic_partition_current_offset{cluster_id="console-down",topic="orders",partition="0"}'
        values: 0+10x20 stale
    alert_rule_test:
      - {eval_time: 0m, alertname: KafkaTopicSilent}
      - {eval_time: 34m, alertname: KafkaTopicSilent}
      - eval_time: 35m
        alertname: KafkaTopicSilent
        exp_alerts:
          - exp_labels: {alert_source: kafka-client-telemetry, cluster_id: silent, topic: orders, severity: warning}
            exp_annotations: {summary: orders has received no record for 15 minutes}
      - {eval_time: 41m, alertname: KafkaTopicSilent}
