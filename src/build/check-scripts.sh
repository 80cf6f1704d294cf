#!/usr/bin/env bash
# Runs ShellCheck on every shell script in the repository.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."

git ls-files -z '*.sh' .ci cli/src/main/dist/bin | xargs -0 shellcheck --external-sources --source-path=SCRIPTDIR
