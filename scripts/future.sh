#!/usr/bin/env bash
# Runs the tests with the clock three years ahead, to show that no result depends
# on today's date. It replaces time.Now, so everything is compiled again.
#
#   DAYS=45 scripts/future.sh [PACKAGE…]
set -euo pipefail
cd "$(dirname "$0")/.."

days=${DAYS:-1096}
[ $# -gt 0 ] || set -- ./app/... ./assets/... ./marketplace/... ./sync/...
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# replace FILE SED edits a copy of one of Go's files, and adds it to the overlay.
replaced=
replace() {
  local original copy=$work/${1##*/}
  original=$(go env GOROOT)/src/$1
  sed "$2" "$original" >"$copy"
  if cmp -s "$original" "$copy"; then
    echo "$1 has changed in this version of Go. Update scripts/future.sh." >&2
    exit 1
  fi
  replaced+=", \"$original\": \"$copy\""
}

# This line of time.Now is not reached under testing/synctest, which keeps its own clock.
replace time/time.go "s/sec += unixToInternal - minWall\$/& + $days*secondsPerDay/"
# Files' times move too, or a new file would look years old.
replace "os/stat_$(go env GOOS).go" "s/fs.modTime = .*/&.Add($days*24*time.Hour)/"
replace os/file_posix.go "s/(t.UnixNano())/(t.Add(-($days)*24*time.Hour).UnixNano())/"
echo "{\"Replace\": {${replaced#, }}}" >"$work/overlay.json"

status=0
LANG=en_GB.UTF-8 go test -tags trials -overlay "$work/overlay.json" -short -vet=off -timeout 60m "$@" || status=1
check=${RELEASED_CHECK:-../shared/released/check}
if [ -x "$check" ]; then
  go build -overlay "$work/overlay.json" -o "$work/settlectl" ./app/settlectl
  CORRECTED=.ci/corrected.txt "$check" "$work/settlectl" || status=1
else
  echo "The demos of released versions were NOT checked, because $check is missing." >&2
fi
exit "$status"
