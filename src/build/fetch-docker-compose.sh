#!/usr/bin/env bash
# Installs Docker Compose from conda-forge into a scratch directory with micromamba, and prints the path of the program. The tests
# only use it to read a Compose file, which needs no container engine.
#
# usage: fetch-docker-compose.sh DIRECTORY
set -euo pipefail
unset CDPATH

version=5.5
directory=$(mkdir -p "$1" && cd "$1" && pwd)/environment
compose=$directory/bin/docker-compose
if [ ! -x "$compose" ]; then
    micromamba create --quiet --yes --prefix "$directory" --channel conda-forge "docker-compose=$version" >&2
fi
echo "$compose"
