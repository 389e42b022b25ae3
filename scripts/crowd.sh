#!/usr/bin/env bash
# Starts 200 real settlectl processes, each with its own data folder, key and invitation, on one always-on computer.
# Every tenth is a lead's, and the rest are hosts'. A lead changes her phone number, and all must receive it. So must they
# after the always-on computer restarts.
#
#   COMPUTERS=200 scripts/crowd.sh
#
# It runs on loopback in a network namespace of its own, and needs about 35 MiB of memory for each computer.
# SETTLECTL names a program to use instead of building one.
set -euo pipefail
cd "$(dirname "$0")/.."

computers=${COMPUTERS:-200}
fail() { printf 'FAILED: %s\n' "$*" >&2 && exit 1; }
if ! [[ $computers =~ ^[1-9][0-9]{0,2}$ ]]; then fail 'COMPUTERS must be a number from 1 to 999'; fi

if [ "${1:-}" != --inside ]; then
  if [ -z "${SETTLECTL:-}" ]; then
    export SETTLECTL=$PWD/bin/settlectl
    go build -o "$SETTLECTL" ./app/settlectl
  fi
  isolate=(unshare --net)
  [ "$(id -u)" -eq 0 ] || isolate+=(--map-root-user)
  exec "${isolate[@]}" scripts/crowd.sh --inside
fi
ip link set lo up
export SETTLE_KEYRING=off
work=$(mktemp -d "${TMPDIR:-/tmp}/settle-crowd.XXXXXX")
cd "$work"
address=127.0.0.1:7946 node='' pcs=()
clean_up() {
  kill "${pcs[@]}" ${node:+"$node"} 2>/dev/null || true
  wait
  rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 130' INT TERM

ctl() { "$SETTLECTL" --data "$1" --json "${@:2}" 2>err.txt || fail "$*: $(tail -n 3 err.txt)"; }
# Every process ends by itself after half an hour, even if this script is killed.
run() { exec timeout 1800 "$SETTLECTL" --data "$1" node --no-discover "${@:2}" >>"$1.log" 2>&1; }
start_node() {
  run node --listen "$address" &
  node=$!
}
# within SECONDS WHAT COMMAND… prints how long it took until the command succeeded.
within() {
  local began=$SECONDS
  until "${@:3}"; do
    ((SECONDS - began < $1)) || fail "$2: not within $1 s"
    sleep 0.5
  done
  printf '%s: %s s\n' "$2" $((SECONDS - began))
}
listens() { [ "$(ctl node status | jq .connected)" = true ]; }
# The status files are read directly, since starting 200 more processes would be most of the work.
held() { jq -cs 'map(.entries)' pc*/replication.json; }
all_in_step() { jq -es 'all(.connected and .in_step > 0 and .shared == .own)' pc*/replication.json >/dev/null; }
all_hold_more_than() { all_in_step && jq -en --argjson was "$1" --argjson is "$(held)" '[$was, $is] | transpose | all(.[1] > .[0])' >/dev/null; }
is_lead() { (($1 % 10 == 1)); }
change() { ctl pc1 member contact --phone "01632 96000$1" >/dev/null; }

ctl node found --system 'Invented system' --org RA2 --person 'Reg Invented' --roles coordinator,registrar >/dev/null
start_node
within 30 'The always-on computer is running' listens
for ((i = 1; i <= computers; i++)); do
  if is_lead "$i"; then role=lead; else role=host; fi
  ctl node invite --org RA2 --person "Ann Invent$(tr 0-9 a-j <<<"$i")" --roles "$role" --out "pc$i.inv" --address "$address" >/dev/null
  ctl "pc$i" join "pc$i.inv" --listen none --no-discover >/dev/null
done
printf '%s computers have joined: %s s\n' "$computers" "$SECONDS"

for ((i = 1; i <= computers; i++)); do
  run "pc$i" --listen none &
  pcs+=($!)
done
within 300 'All have started and caught up' all_in_step
before=$(held)
change 1
within 60 'All have received a change' all_hold_more_than "$before"

before=$(held)
kill "$node" && wait "$node"
change 2
start_node
within 300 'All have received a change made while the always-on computer was off' all_hold_more_than "$before"

ctl "pc$computers" member contact --phone '01632 960003' >/dev/null
within 60 'The last one has shared a change' all_in_step
digest() { ctl "$1" digest | jq -r .digest; }
leads_agree() {
  for ((i = 1; i <= computers; i++)); do
    if is_lead "$i" && [ "$(digest "pc$i")" != "$(digest node)" ]; then return 1; fi
  done
}
within 60 'Every lead holds the same as the always-on computer' leads_agree
for ((i = 2; i <= computers; i++)); do
  is_lead "$i" || [ "$(ctl "pc$i" members | jq '[.[] | select(.roles == ["host"])] | length')" = 1 ] || fail "computer $i knows other hosts"
done
printf 'No host knows of another.\n'
