name: Bug report
description: Report a defect. To report a vulnerability, follow SECURITY.md instead.
labels: [bug]
body:
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Say what you expected, and how to reproduce the problem.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version of the plugin, gateway or command line
      placeholder: plugin 0.1.0
    validations:
      required: true
  - type: input
    id: broker
    attributes:
      label: Broker version
      description: Include the JDK, and the version of Strimzi or Kroxylicious if you use them.
      placeholder: Apache Kafka 4.3.2 on JDK 21
    validations:
      required: true
  - type: input
    id: client
    attributes:
      label: Client library and version
      placeholder: kafka-clients 4.1.1 in Spring Boot 4.0.0
    validations:
      required: true
  - type: input
    id: backend
    attributes:
      label: Backend and version
      description: Write "none" if you use only the command line.
      placeholder: OpenTelemetry Collector 0.152.0 over gRPC
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: Configuration and logs
      description: Include the `client.telemetry.*` and `otel.*` settings. Remove passwords, tokens and header values.
      render: text
