#!/usr/bin/env bash
# Unpacks Debian trixie's victoria-metrics into a scratch directory, without installing it, and prints the path of its
# binary.
#
# usage: fetch-victoriametrics.sh DIRECTORY
set -euo pipefail
unset CDPATH

directory=$(mkdir -p "$1" && cd "$1" && pwd)
binary=$directory/root/usr/bin/victoria-metrics
[ -x "$binary" ] || "$(dirname "$0")/unpack-debian.sh" "$directory" trixie victoria-metrics
[ -x "$binary" ] || { echo "The package has no $binary." >&2; exit 1; }
echo "$binary"
