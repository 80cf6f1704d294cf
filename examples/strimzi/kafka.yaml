# A new Kafka cluster for Strimzi 1.3.1, with the plugin in an image volume. Apply ../kustomization.yaml first, because the
# pods mount its ConfigMap client-metrics. src/site/markdown/kubernetes.md describes each step.
# Do not apply this file to an existing cluster. It would replace the listeners and the authorization, and enable the User
# Operator, which deletes the ACLs, SCRAM credentials and quotas of every user without a KafkaUser.
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: pool
  labels:
    strimzi.io/cluster: my-cluster
spec:
  # If you add template.pod or template.kafkaContainer here, it replaces that section of the Kafka resource. Copy the
  # plugin's volumes, mounts and CLASSPATH into it, or the nodes of this pool will not start.
  replicas: 3
  roles: [broker, controller]
  storage:
    type: jbod
    volumes:
      - id: 0
        type: persistent-claim
        size: 100Gi
        kraftMetadata: shared
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: my-cluster
spec:
  kafka:
    # Read SECURITY.md before you choose another version: a hostile client can exhaust the heap of most releases.
    version: 4.3.2
    listeners:
      - name: tls
        port: 9093
        type: internal
        tls: true
        authentication:
          type: tls
    authorization:
      type: simple
    config:
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      default.replication.factor: 3
      min.insync.replicas: 2
      # If you copy this to a cluster that already has reporters, append the plugin's class to them.
      # For Kafka 3.7 to 4.1, use dev.clienttelemetry.reporter.ClientTelemetryReceiverReporter
      metric.reporters: org.apache.kafka.common.metrics.JmxReporter,dev.clienttelemetry.reporter.ClientTelemetryReporter
      metrics.jmx.exclude: kafka.server:type=client-metrics,client_instance_id=.*
      # First exclude the topic client-telemetry from broad topic patterns, such as a Connect sink's topics.regex.
      client.telemetry.exporters: prometheus,topic
      client.telemetry.prometheus.host: 0.0.0.0
      client.telemetry.prometheus.port: 9464
      client.telemetry.subscriptions.path: /mnt/client-metrics
    jvmOptions:
      # Limits the connections to the scrape endpoint.
      javaSystemProperties:
        - {name: jdk.httpserver.maxConnections, value: "100"}
    template:
      pod:
        volumes:
          - name: client-telemetry
            image:
              reference: registry.example.com/kafka-client-telemetry:0.1.0
          - name: client-metrics
            configMap:
              name: client-metrics
      kafkaContainer:
        volumeMounts:
          - name: client-telemetry
            mountPath: /mnt/client-telemetry
          - name: client-metrics
            mountPath: /mnt/client-metrics
        env:
          - name: CLASSPATH
            value: /mnt/client-telemetry/*
  entityOperator:
    topicOperator: {}
    userOperator: {}
