#!/usr/bin/env bash
# Runs every fuzz target for a while, several side by side: one that fails leaves
# its input under testdata/fuzz, where `make test` tries it for ever after.
#
#   TIME=10m JOBS=2 scripts/fuzz.sh [PATTERN]
set -euo pipefail
cd "$(dirname "$0")/.."

time=${TIME:-10m} jobs=${JOBS:-$(getconf _NPROCESSORS_ONLN)} pattern=${1:-.}
logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT

# time_was_up LOG: Go sometimes reports the end of -fuzztime as a failure, with only this message and no input.
time_was_up() {
  [ "$(sed -n '/^--- FAIL/,/^FAIL/p' "$1" | sed '1d;$d')" = '    context deadline exceeded' ]
}

# one PACKAGE TARGET runs it, and prints the number of runs and the result.
one() {
  local log=$logs/$2.${1//\//_}
  # By default, shrinking each interesting input may take a minute of the target's time.
  if go test -run '^$' -fuzz "^$2\$" -fuzztime "$time" -fuzzminimizetime 20x -parallel 1 "$1" >"$log" 2>&1 ||
    time_was_up "$log"; then
    printf 'ok    %s %s: %s\n' "$1" "$2" "$(grep -Eo 'execs: [0-9]+' "$log" | tail -n 1)"
  else
    printf 'FAILS %s %s\n' "$1" "$2"
    tail -n 30 "$log"
    return 1
  fi
}
export -f one time_was_up
export logs time

# shellcheck disable=SC2016 # the inner bash expands them
grep -rEo --include='*_test.go' '^func Fuzz[A-Za-z]+' . | sort |
  sed -E 's|^(.*)/[^/]*:func (.*)$|\1 \2|' | grep -E "$pattern" |
  xargs -P "$jobs" -L 1 bash -c 'one "$@"' _
