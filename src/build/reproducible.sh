#!/usr/bin/env bash
# Builds the jars a second time, from a copy of the checkout in another directory, and compares the bytes with those of
# the build that is in plugin/target, gateway/target and cli/target.
#
# usage: src/build/reproducible.sh
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT

cd "$root"
jars=(cli/target/client-metrics.jar)
for module in plugin gateway; do
    jar=$(find "$module/target" -maxdepth 1 -name 'kafka-client-telemetry*.jar' \
        ! -name '*-sources.jar' ! -name '*-javadoc.jar' ! -name '*-tests.jar' -print -quit)
    [ -n "$jar" ] || {
        echo "reproducible.sh: no jar in $module/target; run mvn -B package first" >&2
        exit 2
    }
    jars+=("$jar")
done

git ls-files -z --cached --others --exclude-standard | tar --create --null --files-from - | tar --extract --directory "$copy"
log=$root/target/reproducible.log
mkdir -p "$root/target"
(cd "$copy" && mvn -B -ntp -pl plugin,gateway,cli -am -Dmaven.test.skip=true -Dcyclonedx.skip=true package) >"$log" 2>&1 || {
    grep '^\[ERROR\]' "$log" | head -n 20 >&2
    echo "reproducible.sh: the second build failed; see $log" >&2
    exit 1
}

same=true
for jar in "${jars[@]}"; do
    if cmp "$jar" "$copy/$jar"; then
        echo "$(basename "$jar"): the second build is byte-for-byte identical"
    else
        same=false
    fi
done
$same
