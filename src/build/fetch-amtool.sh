#!/usr/bin/env bash
# Unpacks Debian trixie's Alertmanager into a scratch directory, without installing it, and prints the path of amtool.
#
# usage: fetch-amtool.sh DIRECTORY
set -euo pipefail
unset CDPATH

directory=$(mkdir -p "$1" && cd "$1" && pwd)
amtool=$directory/root/usr/bin/amtool
[ -x "$amtool" ] || "$(dirname "$0")/unpack-debian.sh" "$directory" trixie prometheus-alertmanager
[ -x "$amtool" ] || { echo "The package has no $amtool." >&2; exit 1; }
echo "$amtool"
