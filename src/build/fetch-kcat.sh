#!/usr/bin/env bash
# Unpacks Debian trixie's kcat, whose librdkafka pushes metrics, with all its libraries into a scratch directory, without
# installing it, and prints the path of a script that runs it.
#
# usage: fetch-kcat.sh DIRECTORY
set -euo pipefail
unset CDPATH

directory=$(mkdir -p "$1" && cd "$1" && pwd)
script=$directory/kcat
if [ ! -x "$script" ]; then
    "$(dirname "$0")/unpack-debian.sh" "$directory" trixie --with-dependencies kcat
    loader=$(find "$directory/root/usr/lib" -name 'ld-linux*' -print -quit)
    printf '#!/bin/sh\nexec "%s" --library-path "%s" "%s" "$@"\n' \
        "$loader" "$(dirname "$loader")" "$directory/root/usr/bin/kcat" >"$script"
    chmod +x "$script"
fi
echo "$script"
