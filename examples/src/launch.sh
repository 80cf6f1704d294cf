# Functions of quickstart.sh and gateway/run.sh, which source this file after they set:
#   examples  the directory of the examples
#   name      the base name of the files that a run leaves in examples/target
#   module    the Maven module that the example shows
#   jar_name  the name of its jar, without the version
#   modules   all Maven modules to build
# shellcheck shell=bash disable=SC2154

root=$(dirname "$examples")
build_log=$examples/target/$name-build.log
built=$examples/target/$name-built

fail() {
    printf '%s\n' "$(basename "$0"): $*" >&2
    exit 1
}

# Prints the program's own help from a file, so that it can be read before anything is built.
help_if_asked() {
    local argument
    for argument in "$@"; do
        if [ "$argument" = --help ]; then
            exec cat "$examples/src/$name-help.txt"
        fi
    done
}

find_tools() {
    if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
        java=$JAVA_HOME/bin/java
    else
        java=$(command -v java) || fail "there is no java on the PATH and JAVA_HOME is not set; JDK 17 or later is needed"
    fi
    # The first line may be a note on JAVA_TOOL_OPTIONS; before 9, versions began with "1.".
    java_version=$("$java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p' | head -n 1)
    [ "${java_version:-0}" -ge 17 ] 2>/dev/null \
        || fail "$java is version ${java_version:-unknown}; JDK 17 or later is needed (set JAVA_HOME)"
    command -v mvn >/dev/null \
        || fail "there is no mvn on the PATH; Maven 3.8 or later is needed to build the $module and fetch Kafka"
}

newest_jar() {
    # shellcheck disable=SC2012 # the names are our own build's
    # shellcheck disable=SC2010 # A glob cannot sort by time.
    ls -t "$1"/target/"$2"-[0-9]*.jar 2>/dev/null | grep -v -e '-sources' -e '-javadoc' -e '-tests' | head -n 1 || true
}

find_jars() {
    module_jar=$(newest_jar "$root/$module" "$jar_name")
    examples_jar=$(newest_jar "$examples" kafka-client-telemetry-examples)
    # An interrupted build may leave a jar without the relocated libraries.
    [ -n "$module_jar" ] && [ -n "$examples_jar" ] && grep -q dev/clienttelemetry/shaded/ "$module_jar"
}

build_is_current() {
    local each sources=("$root/pom.xml" "$root/testing/kafka" "$root/testing/kroxylicious")
    for each in "${modules[@]}"; do
        compgen -G "$root/$each/target/*.jar" >/dev/null || return 1
        sources+=("$root/$each/pom.xml" "$root/$each/src/main")
    done
    [ -e "$built" ] && [ -z "$(find "${sources[@]}" -newer "$built" -type f -print -quit)" ] && find_jars
}

build_if_needed() {
    build_is_current || build
    find_jars || fail "the build produced no jar; see $build_log"
}

# Prints Maven's current step, for example ", kafka-client-telemetry: compile", and the number of downloads.
build_step() {
    local step fetched
    step=$(sed -n 's/^\[INFO\] --- [^ ]*:\([^: ]*\) .*@ \([^ ]*\) ---.*/\2: \1/p' "$build_log" | tail -n 1)
    fetched=$(grep -c 'Downloaded from' "$build_log" || true)
    printf '%s' "${step:+, $step}"
    if [ "${fetched:-0}" -gt 0 ]; then
        printf '%s' ", $fetched artifacts downloaded"
    fi
}

build() {
    echo "Building with Maven; log: $build_log"
    mkdir -p "$examples/target"
    rm -f "$built"
    # A file that changes during the build is newer than this marker.
    touch "$built.started"
    # Maven stays in this process group, because it would survive Ctrl-C in a group of its own.
    (cd "$root" && IFS=, && exec mvn -B -pl "${modules[*]}" -am package -Dmaven.test.skip -Dcyclonedx.skip) \
        >"$build_log" 2>&1 &
    local maven=$! seconds=0
    trap 'kill "$maven" 2>/dev/null || true' EXIT
    while kill -0 "$maven" 2>/dev/null; do
        sleep 1
        seconds=$((seconds + 1))
        if [ -t 1 ] || [ $((seconds % 10)) -eq 0 ]; then
            progress "  ${seconds} s$(build_step)"
        fi
    done
    trap - EXIT
    [ -t 1 ] && printf '\r\033[K'
    wait "$maven" || {
        grep '^\[ERROR\]' "$build_log" | head -n 20 >&2 || true
        fail "the build failed; see $build_log"
    }
    mv "$built.started" "$built"
}

progress() {
    if [ -t 1 ]; then
        printf '\r\033[K%s' "$1"
    else
        printf '%s\n' "$1"
    fi
}

# Runs a main class of the examples with its arguments, in place of this shell.
launch() {
    local quiet=() terminal=false columns=120
    # JDK 24 and later warn about native and unsafe access by gRPC and Kafka.
    if [ "$java_version" -ge 24 ]; then
        quiet=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
    fi
    if [ -t 1 ]; then
        terminal=true
        columns=$(tput cols 2>/dev/null || echo 120)
    fi
    exec "$java" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 ${quiet[@]+"${quiet[@]}"} \
        -Dquickstart.examples="$examples" -Dquickstart.terminal="$terminal" -Dquickstart.columns="$columns" \
        -Dorg.slf4j.simpleLogger.logFile="$examples/target/$name-clients.log" \
        -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
        -cp "$examples_jar:$examples/target/libs/*" "$@"
}
