#!/usr/bin/env bash
# Runs the Go tests:
#
#   scripts/test.sh quick    every test, with a tenth of each random trial
#   scripts/test.sh trials   the random trials in full
#   scripts/test.sh race     the concurrent code, with the race detector
#   scripts/test.sh fresh    the property tests, with new seeds
#   scripts/test.sh ARG…     go test ARG…, with the same settings
set -euo pipefail
cd "$(dirname "$0")/.."
export LANG=en_GB.UTF-8 GOGC=400 GORACE=atexit_sleep_ms=0
export RAPID_SEED=${RAPID_SEED:-1} # so that no result depends on luck

# The stores flush at every command, which costs nothing in memory. Tests also run programs from their folders.
if [ -z "${TMPDIR:-}" ] && findmnt -nbo AVAIL,OPTIONS /dev/shm 2>/dev/null |
  awk '{ usable = $1 > 4e9 && !/noexec/ } END { exit !usable }'; then
  TMPDIR=$(mktemp -d /dev/shm/settle.XXXXXX)
  export TMPDIR
  trap 'rm -rf "$TMPDIR"' EXIT
fi

# `make lint` runs vet. One package more than there are cores keeps them busy while network tests wait.
go_test() { go test -p $(($(getconf _NPROCESSORS_ONLN) + 1)) -vet=off -timeout 30m "$@"; }

# Without no_emoji, Fyne copies a font of 4 MB for each test window, which the race detector makes very slow.
# Nothing else reuses this build, so Settle's own code needs no debugging information.
race() { go_test -short -race -tags no_emoji -gcflags="$(go list -m)/...=-dwarf=false" "$@"; }

# files_with PATTERN GLOB and packages_with PATTERN GLOB list where the pattern is found.
files_with() { grep -rlE --include="$2" "$1" app internal marketplace sync; }
packages_with() {
  # Some folders have no package for this operating system.
  files_with "$@" | sed 's|/[^/]*$||; s|^|./|' | sort -u | grep -xF "$(go list ./... | sed "s|^$(go list -m)|.|")"
}

# tests_with PATTERN [FLAG…] runs the tests of the files where the pattern is found.
tests_with() {
  local names
  names=$(files_with "$1" '*_test.go' | xargs sed -nE 's/^func (Test[A-Za-z0-9_]+).*/\1/p' | paste -sd '|')
  # shellcheck disable=SC2046 # one word for each package
  go_test -run "^($names)$" "${@:2}" $(packages_with "$1" '*_test.go')
}

# In a new clone, about half the time goes on compiling. So unless there is an ordinary build to reuse, leave out
# debugging information, SQLite's slowest optimisations, and inlining where tests spend little time.
# shellcheck disable=SC2089,SC2090 # go reads the quotes
if [ "$(go list -f '{{.Stale}}' github.com/mattn/go-sqlite3)" = true ]; then
  GOFLAGS="$(go env GOFLAGS) -tags=no_emoji -gcflags=all=-dwarf=false"
  for tree in "$(go list -m)" fyne.io codeberg.org google.golang.org net/http crypto/{tls,x509} encoding/gob \
    github.com/{xuri,prometheus,hashicorp,miekg,alecthomas,emersion,wneessen,godbus,yuin,rogpeppe}; do
    GOFLAGS+=" '-gcflags=$tree/...=-dwarf=false -l'"
  done
  export GOFLAGS CGO_CFLAGS=-O1
fi

failed=0
case $1 in
  quick)
    # Results come in the order given. The first are quick to build, and the longest must not start last.
    # The tests in this folder are named by file, because their package would compile OpenGL.
    # shellcheck disable=SC2046 # one word for each package
    go_test -short -count=1 $(go list ./sync/... ./marketplace/sqlite ./app/settlectl ./... | grep -vxF "$(go list -m)") || failed=1
    go_test -short -count=1 ./*_test.go
    ;;
  trials) tests_with 'expect\.Rounds|testing\.Short' ;; # the files that do more without -short
  fresh) RAPID_SEED=0 tests_with 'rapid\.' -count="${REPEATS:-10}" -timeout 0 ;;
  race)
    # These five mostly test rules on one goroutine, so they run only their tests of concurrency.
    # The tests of screens use ui.InlineWork, which starts none.
    large=(./marketplace/sqlite ./app ./app/settlectl ./app/simulation ./app/xwidget)
    store='Killed|LockedTooLong|TwoWriters|TwoProcesses|Lock$|RestoreWhileOpen|Backup|AnUpdateWaits|TwoNewPrograms|Subscribers'
    store+='|ManyChanges|OlderRules|ErasedMeansErased|DigestIsTheSame|AGuardianTries|StormsOverTheStore'
    window='Shut|Photos|APanic|APage|ANewTask|WhatOthersChange|PressingOpenTwice|OpenedFiles|AMemberOpens|AnOfferGoes'
    race -run "^Test($store|$window)|^TestRandomInput/empty-founder|^TestScripts/(network|machine)$" "${large[@]}" || failed=1
    # shellcheck disable=SC2046 # one word for each package
    race $(packages_with '^\s*go |sync\.(WaitGroup|(RW)?Mutex)|AfterFunc\(' '*.go' |
      grep -vxF "$(printf '%s\n' "${large[@]}")" | grep -vE '/demo$|/ui/')
    ;;
  *) go_test "$@" ;;
esac
exit "$failed"
