#!/usr/bin/env bash
# Checks the dashboards in examples/grafana against Grafana's types from grafana-foundation-sdk: each dashboard, its panels
# with their options, and the queries. It needs Node.js and the npm registry.
#
# usage: check-dashboards.sh [WORK_DIRECTORY]
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
work=${1:-target/grafana-schema}
mkdir -p "$work"
cp src/build/grafana-schema/* "$work"
(cd "$work" && npm install --silent --no-audit --no-fund --no-package-lock)
node "$work/dashboards-as-typescript.mjs" examples/grafana "$work/dashboards"
(cd "$work" && npx --no-install tsc -p .)
echo "$(find examples/grafana -name '*.json' | wc -l) dashboards match Grafana's types"
