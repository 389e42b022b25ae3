#!/usr/bin/env bash
# Runs the Go tests:
#
#   scripts/test.sh quick    what `go test ./...` runs
#   scripts/test.sh trials   the tests that the build tag "trials" adds or enlarges
#   scripts/test.sh rest     the others, so that with the trials each test runs once
#   scripts/test.sh race     the concurrent code, with the race detector
#   scripts/test.sh fresh    the property tests, with new seeds
#   scripts/test.sh ARG…     go test -tags trials ARG…, with the same settings
# shellcheck disable=SC2046 # lists of packages are split into words
set -euo pipefail
cd "$(dirname "$0")/.."
export GOGC=400 GORACE=atexit_sleep_ms=0
export LANG=en_GB.UTF-8 # Fyne logs a warning if there is no language

# The stores flush at every command, which costs nothing in memory. Tests also run programs from their folders.
scratch=
if [ -z "${TMPDIR:-}" ] && findmnt -nbo AVAIL,OPTIONS /dev/shm 2>/dev/null |
  awk '{ usable = $1 > 4e9 && !/noexec/ } END { exit !usable }'; then
  scratch=$(mktemp -d /dev/shm/settle.XXXXXX)
  export TMPDIR=$scratch
fi

# Go prints nothing while it compiles, or until a package has finished.
while sleep 30 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
  printf '...\tstill compiling or testing after %d seconds\n' "$SECONDS"
done &
progress=$!
trap 'kill "$progress" 2>/dev/null || true; [ -z "$scratch" ] || rm -rf "$scratch"' EXIT

# `make lint` runs vet. One package more than there are cores keeps them busy while network tests wait.
go_test() { go test -p $(($(getconf _NPROCESSORS_ONLN) + 1)) -count=1 -vet=off -timeout 30m "$@"; }

# files_with PATTERN GLOB and packages_with PATTERN GLOB list where the pattern is found.
files_with() { grep -rlE --include="$2" "$1" app internal marketplace sync; }
packages_with() {
  # Some folders have no package for this operating system.
  files_with "$@" | sed 's|/[^/]*$||; s|^|./|' | sort -u | grep -xF "$(go list -tags trials ./... | sed "s|^$(go list -m)|.|")"
}

# names_with PATTERN lists the tests that contain the pattern. Outside a test, it selects the whole file.
names_with() {
  awk -v pattern="$1" '
    /^func / || FNR == 1 { test = "" }
    /^func Test/ { test = $2; sub(/\(.*/, "", test); all[FILENAME] = all[FILENAME] test "\n" }
    $0 ~ pattern { if (test) print test; else whole[FILENAME] = 1 }
    END { for (file in whole) printf "%s", all[file] }
  ' $(files_with "$1" '*_test.go') | grep -vx TestMain | sort -u | paste -sd '|' -
}

# tests_with PATTERN [FLAG…] runs every test that has one of those names.
tests_with() {
  local names
  names=$(names_with "$1")
  go_test -tags trials -run "^($names)$" "${@:2}" $(packages_with "^func ($names)\(" '*_test.go')
}

trials='^//go:build .*trials|expect[.]Rounds'

# Without no_emoji, Fyne copies a font of 4 MB for each test window, which the race detector makes very slow.
race() { go_test -short -race -tags trials,no_emoji "$@"; }

case $1 in
  quick | rest)
    skip=
    [ "$1" = quick ] || skip="^($(names_with "$trials"))$"
    # Packages start in the order given. The first are quick to build, and the longest must not start last.
    # Leaving out the packages with no tests saves compiling OpenGL.
    with_tests='{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}'
    go_test -json -skip "$skip" $(go list -e -f "$with_tests" ./sync/... ./marketplace/sqlite ./app/settlectl ./...) |
      go run ./scripts/results
    ;;
  trials) tests_with "$trials" ;;
  fresh) RAPID_SEED=0 tests_with 'rapid[.]' -count="${REPEATS:-10}" -timeout 0 ;;
  race)
    # A package that has tests named TestRace… runs only those. Any other with concurrent code runs all its tests,
    # apart from the demo, and screens, whose tests start no goroutines.
    named=$(packages_with '^func TestRace' '*_test.go')
    # shellcheck disable=SC2086 # one word for each package
    race -run '^TestRace' $named
    race $(packages_with '^[[:space:]]*go |sync\.(WaitGroup|(RW)?Mutex)|AfterFunc\(' '*.go' |
      grep -vxF "$named" | grep -vE '/demo$|/ui/')
    ;;
  *) go_test -tags trials "$@" ;;
esac
