# The recommended subscriptions. They cover all metrics that client-metrics, the dashboards and the alerts read, and omit
# the client versions with the defects named below. They include Kafka Streams 4.0.0 to 4.4.0, which a push can crash if it
# uses RocksDB (KAFKA-10025), so keep its interval at 60 seconds or more: see "Before you install" in installation.md.
#
#     client-metrics apply client-metrics.yaml --bootstrap-server localhost:9092
#
# If one Java consumer reads more than 200 partitions, or one producer writes to several hundred topics, first raise
# telemetry.max.bytes: see "Large pushes" in subscriptions.md.
subscriptions:
  # Includes Spring, Kafka Connect, MirrorMaker 2 and Kafka Streams. Omits the many metrics of state stores and processor nodes.
  # Omits these versions, which a subscription can harm:
  # - 3.7.0, 3.7.1, 3.8.0, and Confluent's 7.7 and 7.8, whose consumers can hang in close() for 30 seconds.
  # - 3.8.1 to 3.9.1, 4.0.0, and Confluent's 7.9 and 8.0, where poll() and send() fail if zstd cannot be loaded.
  # - "unknown", which shaded jars such as Flink's SQL connector 4.0.x report.
  # If that connector has a kafka-clients jar beside it, it reports that jar's version, and this subscription can stop the job:
  # see "Before you install" in installation.md.
  # Versions 7 and 8.0 are taken for Confluent's, so this selector will need a change for Apache Kafka 7.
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
      client_software_version: (3\.[79]\.([2-9]|1\d)|4\.0\.[1-9]|[48]\.[1-9]|[569]\.|\d\d).*

  # The Java versions that need zstd. They avoid the zstd failure behind the gateway, or with zstd-jni on the class path and a
  # java.io.tmpdir that is writable and not mounted with noexec. The other hazards in installation.md still apply. This subscription
  # matches every application of these versions in the cluster, so add a client_id selector for those that you have checked.
  #- name: java-with-zstd
  #  metrics:
  #    - org.apache.kafka.app.info.start.
  #    - org.apache.kafka.producer.
  #    - org.apache.kafka.consumer.
  #    - org.apache.kafka.stream.alive.
  #    - org.apache.kafka.stream.client.
  #    - org.apache.kafka.stream.failed.
  #    - org.apache.kafka.stream.thread.
  #    - org.apache.kafka.stream.task.dropped.
  #    - org.apache.kafka.stream.task.restore.
  #  interval: 60s
  #  match:
  #    client_software_name: apache-kafka-java
  #    client_software_version: (3\.8\.[1-9]\d?|3\.9\.[01]|4\.0\.0|7\.9|8\.0)(\D.*)?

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
