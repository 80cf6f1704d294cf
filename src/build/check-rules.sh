#!/usr/bin/env bash
# Checks the rules in examples/prometheus with promtool, and runs their unit tests. promtool does not read the rules for
# VictoriaMetrics, which are in MetricsQL.
#
# usage: check-rules.sh DIRECTORY_OF_PROMTOOL
set -euo pipefail
unset CDPATH
promtool=$(cd "$1" && pwd)/promtool
cd "$(dirname "$0")/../.."

"$promtool" check rules examples/prometheus/client-telemetry-prometheus.rules.yaml

# promtool compares all annotations. The links are removed, because they depend on the repository's address.
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
grep -v runbook_url: examples/prometheus/client-telemetry-prometheus.rules.yaml >"$copy/rules.yaml"
# The backticks are Markdown's fences.
# shellcheck disable=SC2016
sed -n '/<!-- recipe: application-stopped -->/,/^```$/p' src/site/markdown/operations.md | sed '1,2d;$d' >"$copy/example.yaml"
cp dashboards/src/test/prometheus/rules.test.yaml "$copy"
"$promtool" test rules "$copy/rules.test.yaml"
