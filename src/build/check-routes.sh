#!/usr/bin/env bash
# Checks examples/prometheus/alertmanager.yaml with amtool, and tests which receivers get an alert, also if its route is a child
# route as in kubernetes.md, in a configuration that already has the receivers slack and pagerduty.
#
# usage: check-routes.sh AMTOOL
set -euo pipefail
amtool=$1
root=$(dirname "$0")/../..
example=$root/examples/prometheus/alertmanager.yaml
config=$example
slack=kafka-client-telemetry-slack
pagerduty=kafka-client-telemetry-pagerduty

expect() {
    "$amtool" config routes test --config.file="$config" --verify.receivers="$1" "${@:2}"
}

"$amtool" check-config "$config"
expect "$pagerduty,$slack" alertname=KafkaClientCriticalFinding severity=critical 'subject="group billing"'
expect "$pagerduty,$slack" alertname=KafkaClientConsoleDown severity=critical
expect "$slack" alertname=KafkaProducerRecordErrors severity=warning
expect "$slack" severity=info

matcher=$(grep -o '<!-- recipe: route-matcher -->.*' "$root/src/site/markdown/kubernetes.md" | cut -d'`' -f2)
config=$(mktemp)
trap 'rm -f "$config"' EXIT
cat >"$config" <<EOF
route:
  receiver: slack
  routes:
    - matchers: ['$matcher']
$(sed -n '/^route:/,/^receivers:/s/^ /     /p' "$example")
$(sed -n '/^receivers:/,$p' "$example")
  - name: slack
  - name: pagerduty
EOF
"$amtool" check-config "$config"

# GeneratedFilesTest checks that each of our alerts has this label.
ours=alert_source=kafka-client-telemetry
expect "$pagerduty,$slack" "$ours" alertname=ClientTelemetryBrokerSilent severity=critical
expect "$slack" "$ours" alertname=KafkaConsumerLagGrowing severity=warning
expect slack alertname=KafkaBrokerContainersDown severity=major
expect slack alertname=KafkaConsumerGroupLag severity=critical
