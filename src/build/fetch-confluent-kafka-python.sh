#!/usr/bin/env bash
# Installs Python with confluent-kafka into a scratch directory, and prints the path of the interpreter. Uses conda-forge if
# micromamba is on the path, otherwise pip.
#
# usage: fetch-confluent-kafka-python.sh DIRECTORY
set -euo pipefail
unset CDPATH

version=2.14
directory=$(mkdir -p "$1" && cd "$1" && pwd)/environment
python=$directory/bin/python
if ! "$python" -c 'import confluent_kafka' 2>/dev/null; then
    if command -v micromamba >/dev/null; then
        micromamba create --quiet --yes --prefix "$directory" --channel conda-forge "python-confluent-kafka=$version" >&2
    else
        python3 -m venv "$directory" >&2
        "$python" -m pip install --quiet "confluent-kafka==$version.*" >&2
    fi
fi
echo "$python"
