#!/usr/bin/env bash
# Builds the archives and the image a second time, from a copy of the checkout in another directory and with umask 077,
# and compares the bytes with those of the build that is in distribution/target. The archives contain all the jars.
#
# usage: src/build/reproducible.sh
set -euo pipefail
unset CDPATH

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT

cd "$root"
compgen -G 'distribution/target/*.tar.gz' >/dev/null || {
    echo "reproducible.sh: no archive in distribution/target; run mvn -B package first" >&2
    exit 2
}

git ls-files -z --cached --others --exclude-standard | tar --create --null --files-from - | tar --extract --directory "$copy"
chmod -R go= "$copy"
log=$root/target/reproducible.log
mkdir -p "$root/target"
(cd "$copy" && umask 077 && mvn -B -ntp -pl distribution -am -Dmaven.test.skip=true package) >"$log" 2>&1 || {
    grep '^\[ERROR\]' "$log" | head -n 20 >&2
    echo "reproducible.sh: the second build failed; see $log" >&2
    exit 1
}

same=true
for archive in "$copy"/distribution/target/*.{tar.gz,zip,tar}; do
    name=$(basename "$archive")
    if cmp "distribution/target/$name" "$archive"; then
        echo "$name: the second build is byte-for-byte identical"
    else
        same=false
    fi
done
$same
