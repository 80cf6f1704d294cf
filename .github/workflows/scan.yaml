# Looks for known vulnerabilities in the bills of materials, which include the transitive and the relocated libraries.
name: Scan

on:
  push:
    branches: [main]
  pull_request:
    paths: ["**/pom.xml", .grype.yaml]
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        module: [plugin, gateway, cli]
    env:
      MODULE: ${{ matrix.module }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Build the bill of materials
        run: |
          mvn -B -ntp package -Dmaven.test.skip -pl "$MODULE" -am
          cp "$MODULE"/target/*-bom.json bom.json
      # Grype reads the exceptions in .grype.yaml.
      - uses: anchore/scan-action@v7
        with:
          sbom: bom.json
          output-format: table
