#!/usr/bin/env bash
# Builds a pinned tool into .bin once, and prints its path. The first time takes a few minutes on a new machine.
#
#   scripts/tools.sh golangci-lint|apidiff|all
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/flags.sh
. scripts/flags.sh

build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT

# install_tool PACKAGE VERSION tries 3 times, because one dropped download among hundreds stops Go.
install_tool() {
  local name=${1##*/} tries=1
  local tool=$PWD/.bin/$name-$2
  if [ ! -x "$tool" ]; then
    printf 'Building %s %s into .bin (once).\n' "$name" "$2" >&2
    until GOBIN=$build go install "$1@$2"; do
      ((tries++ < 3)) || exit 1
      sleep 10
    done
    mkdir -p .bin
    mv "$build/$name" "$tool"
  fi
  printf '%s\n' "$tool"
}

linter() { install_tool github.com/golangci/golangci-lint/v2/cmd/golangci-lint v2.15.0; }
apidiff() { install_tool golang.org/x/exp/cmd/apidiff v0.0.0-20261211212107-2c960c75c82f; }

case ${1:-golangci-lint} in
  golangci-lint) linter ;;
  apidiff) apidiff ;;
  all)
    linter
    apidiff
    ;;
  *)
    echo "No such tool: $1" >&2
    exit 2
    ;;
esac
