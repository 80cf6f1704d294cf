# A broker with the plugin, sample applications, the console, Prometheus and Grafana. See src/site/markdown/compose.md.
#
#     mvn -B package -DskipTests    (in the root of the checkout)
#     docker compose up --detach    (in this directory)
#
# Nothing here requires authentication, so all ports are published on localhost only.
name: kafka-client-telemetry

# If the build has not run, this makes Compose fail instead of creating an empty directory in place of the build's output.
x-build-output: &build-output
  type: bind
  read_only: true
  bind:
    create_host_path: false

x-java: &java
  image: eclipse-temurin:21.0.13.1_2-jre-noble
  user: "65532"
  depends_on: [kafka]

services:
  kafka:
    # Read "Kafka's own decompression" in SECURITY.md before you change the version. Kafka 4.4.0 lacks one of the two fixes.
    image: apache/kafka:4.3.2
    depends_on: [prometheus]
    ports: ["127.0.0.1:9092:9092"]
    volumes:
      - <<: *build-output
        source: ../../distribution/target/compose/kafka-client-telemetry.jar
        target: /opt/kafka/libs/kafka-client-telemetry.jar
      # The recommended subscriptions, with a push interval of 5 s instead of 60 s.
      - <<: *build-output
        source: ../../distribution/target/compose/client-metrics.yaml
        target: /opt/kafka/config/client-metrics.yaml
    environment:
      # The image's JRE has CVE-2026-114938; see SECURITY.md. If you already set KAFKA_OPTS, append this flag to it.
      KAFKA_OPTS: -XX:-UseBASE64Intrinsics

      # The plugin sends the metrics to Prometheus over OTLP, and writes them to a topic for the console.
      KAFKA_METRIC_REPORTERS: org.apache.kafka.common.metrics.JmxReporter,dev.clienttelemetry.reporter.ClientTelemetryReporter
      KAFKA_OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: http://prometheus:9090/api/v1/otlp/v1/metrics
      KAFKA_OTEL_EXPORTER_OTLP_PROTOCOL: http/protobuf
      KAFKA_CLIENT_TELEMETRY_SUBSCRIPTIONS_PATH: /opt/kafka/config/client-metrics.yaml
      KAFKA_CLIENT_TELEMETRY_EXPORTERS: otlp,topic
      # These intervals fill the dashboards quickly. In production, keep the default of one minute.
      KAFKA_CLIENT_TELEMETRY_APPLICATIONS_INTERVAL_MS: 5000
      KAFKA_OTEL_METRIC_EXPORT_INTERVAL: 5000

      # A single KRaft node. Containers connect to the listener DOCKER, and programs on your machine to HOST.
      # Do not copy this id. Clusters with the same id mix their series in a shared backend.
      CLUSTER_ID: Y2xpZW50LXRlbGVtZXRyeQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: DOCKER://0.0.0.0:19092,HOST://0.0.0.0:9092,CONTROLLER://localhost:9093
      KAFKA_ADVERTISED_LISTENERS: DOCKER://kafka:19092,HOST://127.0.0.1:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: DOCKER:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_LOG_RETENTION_HOURS: 6
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 3
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1

  # The six applications of the quickstart. They are ordinary Java clients without any setting for telemetry.
  shop:
    <<: *java
    volumes:
      - <<: *build-output
        source: ../target
        target: /opt/shop
    command:
      - java
      - -Xmx256m
      - -Dorg.slf4j.simpleLogger.defaultLogLevel=warn
      # The consumer that is stuck at the poison pill would log five errors a second.
      - -Dorg.slf4j.simpleLogger.log.org.apache.kafka.clients.consumer.internals.CompletedFetch=off
      - -cp
      - /opt/shop/classes:/opt/shop/libs/*
      - dev.clienttelemetry.examples.quickstart.StandaloneShop
      - kafka:19092

  console:
    <<: *java
    ports: ["127.0.0.1:8080:8080"]
    volumes:
      - <<: *build-output
        source: ../../cli/target
        target: /opt/client-metrics
    command:
      - java
      - -Xmx256m
      - -jar
      - /opt/client-metrics/client-metrics.jar
      - console
      - --bootstrap-server=kafka:19092
      # The file survives a restart of the container. Put it on a volume to keep it when the container is replaced.
      - --state=/tmp/console.state
      - --interval=5s
      - --partition-lag
      - --bind=0.0.0.0
      - --port=8080
      - --external-url=http://localhost:8080
      # This disables authentication. Use --basic-auth-file instead if you publish the port on another address.
      - --behind-proxy

  prometheus:
    image: prom/prometheus:v3.15.1
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus:/etc/prometheus/rules:ro
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --web.enable-otlp-receiver

  grafana:
    # Stay on 13.1, because 13.2 has moved the Prometheus data source into a plugin.
    image: grafana/grafana:13.1.10
    depends_on: [prometheus]
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana-datasource.yaml:/etc/grafana/provisioning/datasources/prometheus.yaml:ro
      - ./grafana-dashboards.yaml:/etc/grafana/provisioning/dashboards/client-telemetry.yaml:ro
      - ../grafana/prometheus:/etc/grafana/dashboards:ro
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      # The overview, with this stack's push interval and a time range that fills quickly.
      GF_USERS_HOME_PAGE: /d/client-telemetry-overview?from=now-5m&to=now&refresh=10s&var-push_interval=5s
