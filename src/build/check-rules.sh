#!/usr/bin/env bash
# Checks the rules in examples/prometheus with promtool, and runs their unit tests. promtool does not read the rules for
# VictoriaMetrics, which are in MetricsQL.
#
# usage: check-rules.sh DIRECTORY_OF_PROMTOOL
set -euo pipefail
promtool=$(cd "$1" && pwd)/promtool
cd "$(dirname "$0")/../.."

for naming in prometheus utf8; do
    "$promtool" check rules "examples/prometheus/client-telemetry-$naming.rules.yaml"
done
"$promtool" test rules dashboards/src/test/prometheus/rules.test.yaml
