#!/usr/bin/env bash
# Checks the running stack of examples/compose. It reads the dashboards from Grafana, and waits until Grafana returns data for each
# query of the three dashboards of clients. It needs curl and jq.
#
# usage: check-compose.sh [GRAFANA_URL]
set -euo pipefail
grafana=${1:-http://localhost:3000}
deadline=$((SECONDS + 600))

request() {
    curl --silent --show-error --fail --max-time 30 "$grafana$1" "${@:2}"
}

# Repeats a command until it succeeds, and prints its output.
await() {
    local output
    until output=$("$@" 2>&1); do
        if [ "$SECONDS" -gt "$deadline" ]; then
            printf 'check-compose.sh: timed out waiting for %s\n%s\n' "$*" "$output" >&2
            exit 1
        fi
        sleep 5
    done
    printf '%s\n' "$output"
}

# Prints the queries of a dashboard with every variable set to "All". Like ComposeIT, it keeps zeros and omits what the stack lacks.
queries() {
    request "/api/dashboards/uid/client-telemetry-$1" | jq --exit-status --raw-output '
        .dashboard.panels[] | (., .panels[]?) | .targets[]?.expr | gsub("\\s+"; " ")
        | select(test("kafka_stream_|zone!=|broker_throttle|acknowledgements|(records_lag|consumed_total).* unless|is not running") | not)
        | gsub("[$]__(range|rate_interval)"; "5m") | gsub("[$]__interval"; "5s") | gsub("[$][a-z]+"; ".*") | gsub("[)] > [0-9.]+"; ") >= 0")'
}

has_data() {
    jq --null-input --arg expr "$1" \
        '{from: "now-5m", to: "now", queries: [{refId: "A", datasource: {uid: "prometheus"}, expr: $expr, instant: true}]}' \
        | request /api/ds/query --header 'Content-Type: application/json' --data-binary @- \
        | jq --exit-status '[.results.A.frames[].data.values[1][]?] | length > 0'
}

for dashboard in overview application instances; do
    expressions=$(await queries "$dashboard")
    while read -r expression; do
        await has_data "$expression" >/dev/null
    done <<<"$expressions"
    echo "$dashboard: $(wc -l <<<"$expressions") queries have data"
done
