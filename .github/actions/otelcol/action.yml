name: Install the OpenTelemetry Collector
description: Unpacks the binary from the official image, and sets OTELCOL. It runs in a Debian container, without a container engine.
runs:
  using: composite
  steps:
    - shell: bash
      env:
        # Version 0.152.0
        IMAGE: docker.io/otel/opentelemetry-collector@sha256:f358f8028c6eb44f765444de1c8899b4f97d7ba54be5264a8753f2c182bc5757
      run: |
        apt-get install --yes --no-install-recommends skopeo umoci
        cd "$RUNNER_TEMP"
        skopeo copy "docker://$IMAGE" oci:otelcol-image:pinned
        umoci raw unpack --rootless --image otelcol-image:pinned otelcol
        otelcol/otelcol --version
        echo "OTELCOL=$PWD/otelcol/otelcol" >>"$GITHUB_ENV"
