# Everything that a Strimzi cluster with the plugin needs for dashboards, alerts and the console. The Kafka resource is not
# included, so applying this directory does not restart any broker. src/site/markdown/kubernetes.md describes each step.
# First read the warnings in strimzi/console-user.yaml, whose ACLs can lock out applications.
#   kubectl apply -k examples
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

# The namespace of the Kafka resource.
namespace: kafka

# The labels by which your Prometheus selects monitors and rules. kube-prometheus-stack uses the name of its Helm release.
labels:
  - pairs:
      release: kube-prometheus-stack

images:
  - name: registry.example.com/client-metrics
    newName: registry.example.com/client-metrics
    newTag: 0.1.0

resources:
  - kubernetes/console.yaml
  - strimzi/console-user.yaml
  - strimzi/service-monitor.yaml
  - strimzi/pod-monitor.yaml
  # Remove this line if Strimzi's network policies are disabled: on its own, this policy blocks all Kafka traffic.
  - strimzi/network-policy.yaml
  - strimzi/prometheus-rule.yaml

# The Kafka resource refers to the subscriptions by name, so the name must not change with their content.
generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
  - name: client-metrics
    files:
      - client-metrics.yaml
  # Grafana's sidecar writes the keys of all ConfigMaps into one directory, so the keys have a prefix.
  # Each dashboard has its own ConfigMap, because kubectl apply limits a resource to 256 KiB.
  - name: client-telemetry-dashboard-overview
    options: {labels: {grafana_dashboard: "1"}}
    files: [client-telemetry-overview.json=grafana/prometheus/overview.json]
  - name: client-telemetry-dashboard-application
    options: {labels: {grafana_dashboard: "1"}}
    files: [client-telemetry-application.json=grafana/prometheus/application.json]
  - name: client-telemetry-dashboard-plugin
    options: {labels: {grafana_dashboard: "1"}}
    files: [client-telemetry-plugin.json=grafana/prometheus/plugin.json]
  - name: client-telemetry-dashboard-instances
    options: {labels: {grafana_dashboard: "1"}}
    files: [client-telemetry-instances.json=grafana/prometheus/instances.json]
