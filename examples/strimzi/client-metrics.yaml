# The recommended subscriptions. The plugin applies a change within seconds after the kubelet has written it into the pods.
apiVersion: v1
kind: ConfigMap
metadata:
  name: client-metrics
data:
  client-metrics.yaml: |
    subscriptions:
      - name: java
        metrics:
          - org.apache.kafka.app.info.start.
          - org.apache.kafka.producer.
          - org.apache.kafka.consumer.
          - org.apache.kafka.stream.alive.
          - org.apache.kafka.stream.client.
          - org.apache.kafka.stream.failed.
          - org.apache.kafka.stream.thread.
          - org.apache.kafka.stream.task.dropped.
          - org.apache.kafka.stream.task.restore.
        interval: 60s
        match:
          client_software_name: apache-kafka-java
          client_software_version: (?!(3\.8|3\.9\.[01]|4\.0\.0)(?!\d)|(7\.[89]|8\.0)\..*-c(cs|e))\d.*
      - name: librdkafka
        metrics:
          - org.apache.kafka.
        interval: 60s
        match:
          client_software_name: librdkafka|confluent-kafka-(go|dotnet)
          client_software_version: (2\.(10\.[1-9]|1[1-9]\.|[2-9]\d\.)|[3-9]\.).*
      - name: librdkafka-bindings
        metrics:
          - org.apache.kafka.
        interval: 60s
        match:
          client_software_version: .*rdkafka-v?(2\.(10\.[1-9]|1[1-9]\.|[2-9]\d\.)|[3-9]\.).*
      - name: franz-go-and-dekaf
        metrics:
          - org.apache.kafka.
        interval: 60s
        match:
          client_software_name: kgo|dekaf
