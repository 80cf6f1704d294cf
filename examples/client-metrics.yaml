# The recommended subscriptions. They cover the clients that can push safely, and all metrics that client-metrics, the
# dashboards and the alerts read.
#
#     client-metrics apply client-metrics.yaml --bootstrap-server localhost:9092
#
# If one Java consumer reads more than 200 partitions, first raise telemetry.max.bytes: see "Large pushes" in subscriptions.md.
subscriptions:
  # Includes Spring, Kafka Connect, MirrorMaker 2 and Kafka Streams. Omits the many metrics of state stores and processor nodes.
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

  # librdkafka 2.10.1 and later: C, C++, Rust, Go and .NET. Older versions can misread a subscription, and then abort or disconnect.
  - name: librdkafka
    metrics:
      - org.apache.kafka.
    interval: 60s
    match:
      client_software_name: librdkafka|confluent-kafka-(go|dotnet)
      client_software_version: (2\.(10\.[1-9]|1[1-9]\.|[2-9]\d\.)|[3-9]\.).*

  # The same versions in bindings that append them to their own, such as 2.14.0-rdkafka-2.14.1: Python, JavaScript and Karafka.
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
