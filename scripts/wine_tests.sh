#!/usr/bin/env bash
# Runs the tests of the packages that deal with files, locks and networks under Wine.
#
#   scripts/wine_tests.sh [PACKAGE…]
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/wine_prefix.sh
. scripts/wine_prefix.sh

[ $# -gt 0 ] || set -- marketplace/sqlite marketplace/sqlite/db sync/oplog sync/identity sync/replica sync/gossip app/replication \
  app/desktop
work=$(mktemp -d "${TMPDIR:-/tmp}/settle-wine.XXXXXX")
new_prefix "$work"
trap 'wineserver --kill || true; rm -rf "$work"' EXIT

for package in "$@"; do
  # Wine 8 lacks the call that os.RemoveAll tries first, so the tests use Go's fallback for older file systems.
  cat >"$work/fallback.go" <<END
package $(go list -f '{{.Name}}' "./$package")

import _ "unsafe"

//go:linkname deleteFallback internal/syscall/windows.TestDeleteatFallback
var deleteFallback bool

func init() { deleteFallback = true }
END
  printf '{"Replace": {"%s": "%s"}}' "$PWD/$package/wine_fallback_test.go" "$work/fallback.go" >"$work/overlay.json"
  GOOS=windows GOARCH=amd64 CGO_ENABLED=1 CC=x86_64-w64-mingw32-gcc go test -c -tags trials -vet=off -trimpath \
    -overlay "$work/overlay.json" -ldflags -checklinkname=0 -o "$work/test.exe" "./$package"
  printf '%s: ' "$package"
  (cd "$package" && wine "$work/test.exe" -test.short) >"$work/log" 2>&1 || {
    cat "$work/log" >&2
    exit 1
  }
  tail -n 1 "$work/log"
done
