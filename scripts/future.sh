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

# This line of time.Now is not reached under testing/synctest, which keeps its own clock.
original=$(go env GOROOT)/src/time/time.go
sed "s/sec += unixToInternal - minWall\$/& + $days*secondsPerDay/" "$original" >"$work/time.go"
if cmp -s "$original" "$work/time.go"; then
  echo 'time.Now has changed in this version of Go. Update scripts/future.sh.' >&2
  exit 1
fi
printf '{"Replace": {"%s": "%s"}}\n' "$original" "$work/time.go" >"$work/overlay.json"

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
