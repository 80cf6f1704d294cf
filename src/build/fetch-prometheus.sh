#!/usr/bin/env bash
# Unpacks Debian's prometheus and promtool into a scratch directory, without installing them, and prints the directory
# with both binaries. They come from sid, because Debian's stable releases have Prometheus 2. They only need libc6 2.34.
#
# usage: fetch-prometheus.sh DIRECTORY
set -euo pipefail
unset CDPATH

directory=$(mkdir -p "$1" && cd "$1" && pwd)
binaries=$directory/root/usr/bin
[ -x "$binaries/promtool" ] || "$(dirname "$0")/unpack-debian.sh" "$directory" sid prometheus promtool
for binary in prometheus promtool; do
    [ -x "$binaries/$binary" ] || { echo "The packages have no $binaries/$binary." >&2; exit 1; }
done
echo "$binaries"
