name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # .ci/run installs Debian packages.
    container: debian:bookworm
    timeout-minutes: 120
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git jq maven npm openjdk-17-jdk-headless procps xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
      - uses: ./.github/actions/otelcol
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: "*/target/*-reports"

  jdk-25:
    name: JDK 25 and coverage
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp verify -Pcoverage
      - uses: actions/upload-artifact@v7
        with:
          name: coverage
          path: distribution/target/site/jacoco-aggregate
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-jdk-25
          path: "*/target/*-reports"

  other-jdks:
    name: JDK ${{ matrix.jdk }} with ${{ matrix.locale }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - {jdk: 21, locale: de_DE.UTF-8}
          - {jdk: 27, locale: C.UTF-8}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      - name: Install the German locale, and check that the C library's messages are translated
        if: matrix.locale == 'de_DE.UTF-8'
        run: |
          sudo apt-get update
          sudo apt-get install --yes language-pack-de
          LANG=de_DE.UTF-8 bash -c 'cd /missing' 2>&1 | grep 'nicht gefunden'
      - run: mvn -B verify
        env:
          LANG: ${{ matrix.locale }}
          # The tests must not see the caller's settings for OpenTelemetry.
          OTEL_EXPORTER_OTLP_PROTOCOL: http/protobuf
          OTEL_RESOURCE_ATTRIBUTES: team=payments
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-jdk-${{ matrix.jdk }}
          path: "*/target/*-reports"

  shellcheck:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - run: src/build/check-scripts.sh

  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -B -ntp package -DskipTests
      - run: docker compose up --detach
        working-directory: examples/compose
      - name: Query the dashboards through Grafana
        run: src/build/check-compose.sh
      - name: Open the console
        run: curl --silent --show-error --fail http://localhost:8080/api/v1/findings
      - run: docker compose logs
        if: failure()
        working-directory: examples/compose
