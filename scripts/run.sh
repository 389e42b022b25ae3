#!/usr/bin/env bash
# Builds and opens the desktop; on a machine without a display it says so and
# shows the main job in the terminal instead.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "$(uname -s)" = Linux ] && [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
  printf 'Settle cannot open its window because there is no display. Showing a demo in the terminal instead.\n' >&2
  printf 'Building bin/settlectl. This takes a few minutes the first time.\n' >&2
  make --no-print-directory --silent settlectl
  exec bin/settlectl demo
fi

scripts/deps.sh window
mkdir -p bin
printf 'Building Settle. This takes several minutes the first time, and a few seconds after that.\n' >&2
# shellcheck source=scripts/version.sh
. scripts/version.sh
go build -ldflags "$stamp" -tags "$tags" -o bin/settle .
exec bin/settle "$@"
