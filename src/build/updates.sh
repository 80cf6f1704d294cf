#!/usr/bin/env bash
# Lists the shipped libraries that have a newer release. It reads the bills of materials of the last build, because they
# also list the transitive dependencies.
#
# usage: src/build/updates.sh
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

{
    echo '<project><modelVersion>4.0.0</modelVersion>'
    echo '<groupId>dev.clienttelemetry</groupId><artifactId>shipped</artifactId><version>0</version><dependencies>'
    grep -ho 'pkg:maven/[^?]*' {plugin,gateway,cli}/target/*-bom.json | grep -v dev.clienttelemetry | sort -u |
        while IFS=/@ read -r _ group artifact version; do
            echo "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version></dependency>"
        done
    echo '</dependencies></project>'
} >"$work/pom.xml"

mvn -B -ntp -f "$work/pom.xml" org.codehaus.mojo:versions-maven-plugin:2.21.0:display-dependency-updates \
    -Dversions.outputLineWidth=120 -Dmaven.version.ignore='(?i).*[-.](alpha|beta|rc|m\d).*'
