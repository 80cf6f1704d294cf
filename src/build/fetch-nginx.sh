#!/usr/bin/env bash
# Installs nginx from conda-forge into a scratch directory with micromamba, and prints the path of the program.
#
# usage: fetch-nginx.sh DIRECTORY
set -euo pipefail
unset CDPATH

version=1.31
directory=$(mkdir -p "$1" && cd "$1" && pwd)/environment
nginx=$directory/sbin/nginx
if [ ! -x "$nginx" ]; then
    micromamba create --quiet --yes --prefix "$directory" --channel conda-forge "nginx=$version" >&2
fi
echo "$nginx"
