#!/usr/bin/env bash
# Keeps the files that a released settlectl exports from a small system, for TestReleasedExports.
#
#   scripts/keep_export.sh SETTLECTL VERSION
set -euo pipefail
program=$(realpath "$1")
into=$(realpath "$(dirname "$0")/..")/app/settlectl/testdata/replay
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$into/lists"
export SETTLE_KEYRING=off

ctl() { "$program" --data "$work/data" --now 2027-01-04T09:00:00Z "$@"; }

ctl found --system Trial --org RA2 --person 'Ada Price' --rehearsal --no-require-approval
ctl import rooms rooms.csv --all supply=home --unavailable unavailable.csv
ctl import arrivals arrivals.csv
ctl offering add --kind pickup --airports LHR --title 'A lift from Heathrow'
ctl offering add --kind buddy --capacity 2 --title 'Tea and a chat'
if [[ $2 == 0.[123].* ]]; then # these had no list of stays
  ctl export "$work/export"
else
  for list in people rooms offers; do ctl import "$list" hosts.csv; done
  ctl import stays stays.csv
  ctl export "$work/export" --all
fi
mkdir -p "$into/$2/export"
cp "$work"/export/*.csv "$into/$2/export"
