# shellcheck shell=bash
# Sourced by the trials that run several computers: . trial_computers.sh FOLDER
# The trial continues in a temporary folder with the lists of FOLDER.
# shellcheck disable=SC2016 # single quotes hold jq programs

folder=$(cd "${1:?Name the folder of trial data}" && pwd)
cd "$(dirname "$0")/.." || exit
work=$(mktemp -d "${TMPDIR:-/tmp}/settle-cohort.XXXXXX")
node=
trap '[ -z "$node" ] || kill "$node"; rm -rf "$work"' EXIT

settlectl=${SETTLECTL:-$PWD/bin/settlectl}
[ -n "${SETTLECTL:-}" ] || go build -o "$settlectl" ./app/settlectl
cd "$work" || exit

fail() { printf 'FAILED: %s\n' "$*" >&2 && exit 1; }
same() { [ "$2" = "$3" ] || fail "$1: got $2, want $3"; printf '  %s: %s\n' "$1" "${2:0:64}"; }
some() { [ "$2" -gt 0 ] || fail "$1: got none"; printf '  %s: %s\n' "$1" "$2"; }

# A computer joins at the real time, so all dates move on by whole weeks, to begin after today.
moved() {
  jq -Rr --argjson real "$began" 'def time: . + "T00:00:00Z" | fromdate; ((($real - ("2026-11-22" | time)) / 604800 | ceil) * 604800) as $by
    | gsub("(?<d>20\\d\\d-\\d\\d-\\d\\d)"; .d | time + $by | todate[:10])'
}
day() { moved <<<"$1"; }
at() { now=(--now "$(day "$1"):00:00Z") && printf '%s  %s\n' "${1%T*}" "$2"; }
began=$(date +%s) now=()
for list in rooms rooms_unavailable arrivals; do moved <"$folder/$list.csv" >"$list.csv"; done

# on COMPUTER ARGUMENT… prints settlectl's JSON. Exit code 4 is "done in part".
on() {
  "$settlectl" --data "$1" "${now[@]}" --json "${@:2}" 2>err.txt || [ $? = 4 ] || fail "$*: $(cat err.txt)"
}
act() { on "$@" >out.json; }

# share COMPUTER… connects these to the hub until all are in step. The rest stay cut off.
share() {
  : >node.txt
  "$settlectl" --data hub "${now[@]}" node --listen 127.0.0.1:0 --no-discover >node.txt 2>&1 &
  node=$!
  local address who
  until address=$(grep -om1 '127.0.0.1:[1-9][0-9]*' node.txt); do
    kill -0 "$node" || fail "the hub ended: $(cat node.txt)"
  done
  for who in "$@" "$@"; do
    [ -d "$who" ] || act "$who" join "$who.txt" --join "$address" --listen none --no-discover
    act "$who" sync --once --join "$address" --listen none --no-discover
  done
  kill "$node" && wait "$node"
  node=
}
