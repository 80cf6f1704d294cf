#!/usr/bin/env bash
# Starts a Kafka broker without the plugin, a proxy with the gateway, clients and an OTLP receiver: run.sh --help
set -euo pipefail
unset CDPATH

here=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" && pwd)
examples=$(dirname "$here")
name=gateway
module=gateway
jar_name=kafka-client-telemetry-gateway
modules=(core plugin gateway testing examples)
# shellcheck source=../src/launch.sh
source "$examples/src/launch.sh"

help_if_asked "$@"
find_tools
build_if_needed
launch -Dquickstart.gateway.jar="$module_jar" dev.clienttelemetry.examples.quickstart.GatewayQuickstart "$@"
