version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    # The gateway is compiled with the libraries of its oldest host.
    exclude-paths: [gateway/pom.xml]
    ignore:
      - dependency-name: "io.kroxylicious:*"
      # The plugin uses the broker's SLF4J 1.
      - dependency-name: "org.slf4j:*"
        update-types: ["version-update:semver-major"]
      # This must match the version that Strimzi's classes use.
      - dependency-name: "io.fabric8:*"
      # This must match Kafka's version, because it decides which match selectors are accepted.
      - dependency-name: com.google.re2j:re2j
      # Later versions do not run on JDK 17.
      - dependency-name: "com.google.errorprone:*"
      - dependency-name: io.strimzi:api
      - dependency-name: com.puppycrawl.tools:checkstyle
        update-types: ["version-update:semver-major"]
    groups:
      patches:
        update-types: [patch]
  - package-ecosystem: docker-compose
    directory: /examples/compose
    schedule:
      interval: weekly
    ignore:
      # SECURITY.md explains the choice of this version.
      - dependency-name: apache/kafka
      # Grafana 13.2 has moved the Prometheus data source into a plugin.
      - dependency-name: grafana/grafana
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
