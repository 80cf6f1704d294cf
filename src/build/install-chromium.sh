#!/usr/bin/env bash
# Installs Debian's chromium for ConsoleIT and PagesIT, unless it is installed already. Prints nothing unless it fails.
set -euo pipefail

command -v chromium >/dev/null && exit
log=$(mktemp)
trap 'rm -f "$log"' EXIT
export DEBIAN_FRONTEND=noninteractive
{
    apt-get -q update
    apt-get -q install -y --no-install-recommends chromium fonts-liberation
} >"$log" 2>&1 || {
    tail -n 20 "$log" >&2
    echo "Could not install chromium." >&2
    exit 1
}
