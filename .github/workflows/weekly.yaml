name: Weekly

on:
  schedule:
    - cron: "43 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # .ci/weekly unpacks Debian packages.
    container: debian:bookworm
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: [collector, matrix, migration, clients, drill, healthy-fleet, frameworks, retries, simulation, delivery]
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git maven openjdk-17-jdk-headless procps xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.part }}-${{ hashFiles('**/pom.xml') }}
      - uses: ./.github/actions/otelcol
        if: matrix.part == 'collector'
      - run: .ci/weekly ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-${{ matrix.part }}
          path: |
            */target/*-reports
            cli/target/*.recording
