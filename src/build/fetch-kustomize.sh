#!/usr/bin/env bash
# Installs kustomize from conda-forge into a scratch directory with micromamba, and prints the path of the program.
#
# usage: fetch-kustomize.sh DIRECTORY
set -euo pipefail
unset CDPATH

version=5.8
directory=$(mkdir -p "$1" && cd "$1" && pwd)/environment
kustomize=$directory/bin/kustomize
if [ ! -x "$kustomize" ]; then
    micromamba create --quiet --yes --prefix "$directory" --channel conda-forge "kustomize=$version" >&2
fi
echo "$kustomize"
