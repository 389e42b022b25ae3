#!/usr/bin/env bash
# Builds and opens the desktop; on a machine without a display it says so and
# shows the main job in the terminal instead.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "$(uname -s)" = Linux ] && [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
  printf 'Settle cannot open its window because there is no display. Showing a demo in the terminal instead.\n' >&2
  printf 'Building bin/settlectl. This takes a few minutes the first time.\n' >&2
  scripts/deps.sh cgo
  scripts/build.sh settlectl
  exec bin/settlectl demo
fi

scripts/deps.sh window
printf 'Building Settle. This takes a few minutes the first time, and a few seconds after that.\n' >&2
scripts/build.sh settle
exec bin/settle "$@"
