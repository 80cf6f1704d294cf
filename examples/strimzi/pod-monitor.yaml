# Scrapes the application metrics and the plugin's own metrics from each broker.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: client-telemetry
spec:
  selector:
    matchLabels:
      strimzi.io/name: my-cluster-kafka
  podMetricsEndpoints:
    # A PodMonitor selects only ports that the pod declares, and Strimzi cannot declare the plugin's port. This endpoint
    # therefore selects a port that every broker has and dedicated controllers do not, and then replaces the port number.
    - port: tcp-replication
      relabelings:
        - action: replace
          sourceLabels: [__address__]
          regex: (.+):\d+
          replacement: $1:9464
          targetLabel: __address__
      # This should equal client.telemetry.applications.interval.ms, which is 60 s by default. A shorter interval distorts
      # rates, and a longer one can miss the initial zero of a counter.
      interval: 60s
