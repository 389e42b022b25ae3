#!/usr/bin/env bash
# Runs the Go tests:
#
#   scripts/test.sh quick    what `go test ./...` runs, reusing passes that still hold unless CI is set
#   scripts/test.sh trials   the tests that the build tag "trials" adds or enlarges
#   scripts/test.sh rest     the others, so that with the trials each test runs once
#   scripts/test.sh race     the concurrent code, with the race detector
#   scripts/test.sh fresh    the property tests, with new seeds
#   scripts/test.sh ARG…     go test -tags trials ARG…, with the same settings
# shellcheck disable=SC2046 # lists of packages are split into words
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/flags.sh
. scripts/flags.sh
export GORACE=atexit_sleep_ms=0
# With the GOGC of flags.sh, the trials of the window would take over 11 GB. 3 packages share the memory.
share=$(awk '/^MemTotal:/ { printf "%dMiB", $2 / 1024 / 3 }' /proc/meminfo 2>/dev/null || true)
export GOMEMLIMIT=${GOMEMLIMIT:-${share:-2GiB}}
export LANG=en_GB.UTF-8 # Fyne logs a warning if there is no language

# The stores flush at every command, which costs nothing in memory. Tests also run programs from their folders.
# Go only reuses a pass if TMPDIR is the same, so the name is fixed, and someone else could have taken it.
scratch=/dev/shm/settle-tests-$UID
claim_scratch() {
  findmnt -nbo AVAIL,OPTIONS /dev/shm 2>/dev/null | awk '{ usable = $1 > 4e9 && !/noexec/ } END { exit !usable }' || return
  mkdir -m 700 "$scratch" 2>/dev/null || true
  [ "$(LC_ALL=C stat -c '%F %u %a' "$scratch")" = "directory $UID 700" ]
}
if [ -z "${TMPDIR:-}" ] && claim_scratch; then
  export TMPDIR=$scratch
  exec 8<"$scratch"
  flock --shared 8
else
  scratch=
fi

# empty_scratch leaves the folder alone while another run is using it.
empty_scratch() {
  if [ -n "$scratch" ] && flock --exclusive --nonblock 8; then
    find "$scratch" -mindepth 1 -delete
  fi
}

# Go prints nothing while it compiles, or until a package has finished.
while sleep 30 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
  printf '...\tstill compiling or testing after %d seconds\n' "$SECONDS"
done 8<&- &
progress=$!
trap 'kill "$progress" 2>/dev/null || true; empty_scratch' EXIT

# `make lint` runs vet. One package more than there are cores keeps them busy while network tests wait.
GOFLAGS="-p=$(($(getconf _NPROCESSORS_ONLN) + 1)) -vet=off -timeout=45m $GOFLAGS"
go_test() { go test -count=1 "$@"; }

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

# everyday_packages prints each package that has everyday tests, after "reuse" or "rerun". Go cannot see what another
# program reads, so a pass is not reused if a test starts one. Packages start in the order given: the first are quick to
# build, and the longest must not start last.
everyday_packages() {
  # shellcheck disable=SC2016 # a Go template
  local files='{{range .TestGoFiles}}{{$.ImportPath}}/{{.}} {{end}}{{range .XTestGoFiles}}{{$.ImportPath}}/{{.}} {{end}}'
  files=$(go list -e -f "$files" ./sync/... ./marketplace/sqlite ./app/settlectl ./... | sed "s|$(go list -m)|.|g") || return
  # shellcheck disable=SC2086 # one word for each file
  awk '
    FNR == 1 { package = FILENAME; sub("/[^/]*$", "", package) }
    /^func (Test|Fuzz|Example)/ && !listed[package]++ { order[++count] = package }
    /exec[.]Command/ && !/os[.]Args[[]0]/ { starts[package] = 1 }
    END { for (i = 1; i <= count; i++) print (order[i] in starts ? "rerun" : "reuse"), order[i] }
  ' $files
}

# everyday [FLAG…] runs those packages.
everyday() {
  local packages status=0
  packages=$(everyday_packages)
  go test -json "$@" $(sed -n 's/^reuse //p' <<<"$packages") || status=1
  go_test -json "$@" $(sed -n 's/^rerun //p' <<<"$packages") || status=1
  return "$status"
}

trials='^//go:build .*trials|expect[.]Rounds'

# Without no_emoji, Fyne copies a font of 4 MB for each test window, which the race detector makes very slow.
race() { go_test -short -race -tags trials,no_emoji "$@"; }

case $1 in
  quick) everyday ${CI:+-count=1} | go run ./scripts/results ;;
  rest) everyday -count=1 -skip "^($(names_with "$trials"))$" | go run ./scripts/results ;;
  trials) tests_with "$trials" ;;
  fresh) RAPID_SEED=0 tests_with 'rapid[.]' -count="${REPEATS:-10}" -timeout 0 ;;
  race)
    # A package that has tests named TestRace… runs only those. Any other with concurrent code runs all its tests,
    # apart from the demo, and screens, whose tests start no goroutines.
    named=$(packages_with '^func TestRace' '*_test.go')
    # shellcheck disable=SC2086 # one word for each package
    race -run '^TestRace' $named
    race $(packages_with '^[[:space:]]*go |sync\.(WaitGroup|(RW)?Mutex)|AfterFunc\(' '*.go' |
      grep -vxF "$named" | grep -vE '/demo$|/screen/|/ui/')
    ;;
  *) go_test -tags trials "$@" ;;
esac
