#!/usr/bin/env bash
# Runs Jazzer to find payloads that break the validation or conversion of pushes (PushFuzz in the plugin's tests). It
# starts from the corpus in the test resources and the recorded payloads. With "sequences", it instead looks for
# consecutive pushes that violate an invariant of cumulative series (SequenceFuzz).
#
# usage: fuzz.sh [sequences] SECONDS [WORK_DIRECTORY]
#        fuzz.sh [sequences] minimise [WORK_DIRECTORY]
#
# New inputs are collected in WORK_DIRECTORY/corpus. "minimise" copies those that reach new code into the test
# resources, one per line in hexadecimal. Inputs of more than 512 bytes are omitted.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."

target=PushFuzz
kept=plugin/src/test/resources/fuzz/push-corpus.txt
seeds=(testing/src/main/resources/payloads)
if [ "$1" = sequences ]; then
    shift
    target=SequenceFuzz
    kept=plugin/src/test/resources/fuzz/sequence-corpus.txt
    seeds=()
fi
work=${2:-plugin/target/fuzz/$target}
mkdir -p "$work/corpus" "$work/kept" "$work/minimised"
work=$(cd "$work" && pwd)

number=0
while read -r hex; do
    number=$((number + 1))
    # shellcheck disable=SC2001 # Bash can refer to the match only since version 5.2.
    printf '%b' "$(sed 's/../\\x&/g' <<<"$hex")" >"$work/kept/$number"
done <"$kept"

mvn -B -ntp -q -Pfuzz -pl plugin -am test-compile dependency:build-classpath \
    -Dmdep.outputFile="$work/classpath" -Dmdep.includeScope=test
jazzer=(java -Xmx2g -cp "plugin/target/test-classes:plugin/target/classes:$(cat "$work/classpath")"
    com.code_intelligence.jazzer.Jazzer
    "--target_class=dev.clienttelemetry.convert.$target"
    "--instrumentation_includes=dev.clienttelemetry.convert.**:dev.clienttelemetry.core.otlp.**"
    "--custom_hook_includes=dev.clienttelemetry.convert.**:dev.clienttelemetry.core.otlp.**"
    "--reproducer_path=$work"
    "-artifact_prefix=$work/")

if [ "$1" = minimise ]; then
    rm -f "$work/minimised"/*
    "${jazzer[@]}" -merge=1 "$work/minimised" "$work/kept" "$work/corpus"
    find "$work/minimised" -type f -size -513c | while read -r input; do
        od -An -v -tx1 "$input" | tr -d ' \n'
        echo
    done | sort | awk '{ print length, $0 }' | sort -s -n -k1,1 | cut -d' ' -f2- >"$kept"
else
    "${jazzer[@]}" "-max_total_time=$1" -max_len=4096 -timeout=20 -use_value_profile=1 \
        "$work/corpus" "$work/kept" "${seeds[@]}"
fi
