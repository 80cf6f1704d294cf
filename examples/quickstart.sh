#!/usr/bin/env bash
# Starts two Kafka brokers with the plugin, clients, an OTLP receiver and the console: quickstart.sh --help
set -euo pipefail
unset CDPATH

examples=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" && pwd)
name=quickstart
module=plugin
jar_name=kafka-client-telemetry
modules=(core plugin cli testing examples)
# shellcheck source=src/launch.sh
source "$examples/src/launch.sh"

help_if_asked "$@"
find_tools
build_if_needed
launch -Dquickstart.plugin="$module_jar" -Dquickstart.cli="$root/cli/target/client-metrics.jar" \
    dev.clienttelemetry.examples.quickstart.Quickstart "$@"
