# A configuration of Kroxylicious 0.12 to 0.23 with the gateway. run.sh uses it with other ports; it also works unchanged.
management:
  bindAddress: 127.0.0.1
  port: 9190
  endpoints:
    prometheus: {}
virtualClusters:
- name: cluster
  targetCluster:
    bootstrapServers: localhost:9092
  gateways:
  - name: clients
    portIdentifiesNode:
      # Clients connect here. Each broker gets one more port, starting at nodeStartPort.
      bootstrapAddress: localhost:9192
      nodeStartPort: 9193
      nodeIdRanges:
      - name: brokers
        start: 1
        end: 1
filterDefinitions:
- name: telemetry
  type: ClientTelemetryGateway
  config:
    # The settings of the plugin, as in a broker's server.properties.
    exporterConfig:
      otel.exporter.otlp.endpoint: http://localhost:4317
    subscriptions:
      # Relative paths are resolved against the directory that the proxy was started in.
      path: client-metrics.yaml
    clusterId: example
defaultFilters:
- telemetry
