#!/usr/bin/env bash
# Builds the pinned golangci-lint into .bin once, and prints its path. The first time takes a few minutes on a new machine.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/flags.sh
. scripts/flags.sh

version=v2.15.0
tool=$PWD/.bin/golangci-lint-$version

if [ ! -x "$tool" ]; then
  printf 'Building golangci-lint %s into .bin (once).\n' "$version" >&2
  build=$(mktemp -d)
  trap 'rm -rf "$build"' EXIT
  tries=1 # one dropped download among hundreds stops Go
  until GOBIN=$build go install "github.com/golangci/golangci-lint/v2/cmd/golangci-lint@$version"; do
    ((tries++ < 3)) || exit 1
    sleep 10
  done
  mkdir -p .bin
  mv "$build/golangci-lint" "$tool"
fi
printf '%s\n' "$tool"
