#!/usr/bin/env bash
# Builds a program into bin for development, sharing what it compiles with the tests:
#
#   scripts/build.sh settle|settlectl
set -euo pipefail
cd "$(dirname "$0")/.."

case ${1:-} in
  settle) package=. ;;
  settlectl) package=./app/settlectl ;;
  *)
    echo 'Usage: scripts/build.sh settle|settlectl' >&2
    exit 2
    ;;
esac

# shellcheck source=scripts/flags.sh
. scripts/flags.sh
# shellcheck source=scripts/version.sh
. scripts/version.sh
GOFLAGS="'-ldflags=-w $stamp' $GOFLAGS" go build -o "bin/$1" "$package"
