#!/usr/bin/env bash
# Three people share only through Syncthing, each with their own copy of the folder. Everything runs in a new network
# namespace that has only loopback, with Syncthing's discovery, relays and reporting off. It needs root.
# SETTLECTL names the program. Default: bin/settlectl.
set -euo pipefail

ctl=$(realpath "${SETTLECTL:-$(dirname "$0")/../bin/settlectl}")
scripts=$(realpath "$(dirname "$0")")
if [ "${1:-}" != inside ]; then
  [ "$(id -u)" = 0 ] || exec sudo SETTLECTL="$ctl" "$0"
  exec unshare --net "$0" inside
fi
export SETTLE_KEYRING=off
ip link set lo up
work=$(mktemp -d /tmp/settle-folder.XXXXXX)
cd "$work"
# shellcheck source=scripts/syncthing.sh
. "$scripts/syncthing.sh"
declare -A running
trap 'kill "${running[@]}" "${syncing[@]}" 2>/dev/null || true; wait; rm -rf "$work"' EXIT

fail() { printf 'FAILED: %s\n' "$*" >&2 && tail -n 5 ./*.log >&2; exit 1; }
on() { "$ctl" --data "$1" --json "${@:2}" 2>err.txt || fail "$*: $(cat err.txt)"; }
act() { on "$@" >out.json; }
day() { date -d "$1 days" +%F; }
shows() { on "$1" "$2" | jq -e "$3" >/dev/null; }
has_files() { compgen -G "$1-drive/Settle/*.settle" >/dev/null; }
is_locked() { ! "$ctl" --data "$1" bookings >/dev/null 2>err.txt && grep -q removed err.txt; }

# await WHAT COMMAND… allows the 2 minutes in which a change should show.
await() {
  local began=$SECONDS
  until "${@:2}"; do
    ((SECONDS - began < 120)) || fail "$1: not within 2 minutes"
    sleep 1
  done
  printf '  %s (after %d s)\n' "$1" $((SECONDS - began))
}

open_settle() {
  "$ctl" --data "$1" node --listen none --no-discover >>"$1.log" 2>&1 &
  running[$1]=$!
}

# joins WHO NAME TRUST ROLE
joins() {
  act sue invite --person "$2" --org "$3" --roles "$4" --out "$1.invitation"
  act "$1" join "$1.invitation" --listen none --no-discover --timeout 1s
  await "$2 has the folder" has_files "$1"
  ! "$ctl" --data "$1" folder use "$1-drive" 2>/dev/null || fail 'the wrong folder was accepted'
  act "$1" folder use "$1-drive/Settle"
  open_settle "$1"
}

echo 'Two people join, and only their invitations are carried'
set_up_syncthing sue tom hana
echo 'Not for Settle' >sue-drive/Settle/Rota.txt
act sue found --system 'Folder trial' --org RA2 --person 'Sue Parker' --roles coordinator,registrar --rehearsal --no-require-approval
act sue folder use sue-drive/Settle
open_settle sue
joins tom 'Tom Lead' RTP lead
joins hana 'Hana Host' RA2 host
await 'Sue has admitted both' shows sue members '[.[].devices[]] | length == 3'
await 'Hana has her answer' shows hana members 'any(.name == "Sue Parker")'

echo 'A room is listed and booked'
checked=$(day -30)
act hana listing home --address '1 Test Lane' --lodgers 2
room=$(on hana listing add --title 'Garden room' --outcode GU2 --rent 10000 --features wifi --bed single --bathroom shared \
  --shared-space shared --furnished --vouched-by HR --no-gas --smoke-alarm "$checked" --co-alarm "$checked" \
  --electrical "$checked" --phone 07700900123 | jq -r .room)
await 'Tom sees the room' shows tom rooms 'length == 1'
printf 'Name,Landing,Nights,Profession,Trust,Airport\nAda Guest,%sT06:30,28,Nurse,RTP,LHR\n' "$(day 20)" >arrivals.csv
act tom import arrivals arrivals.csv
guest=$(on tom arrivals | jq -r '.[0].arrival')
booking=$(on tom book request --room "$room" --arrival "$guest" --arrive "$(day 20)" --leave "$(day 48)" | jq -r .booking)
await 'Hana sees the request' shows hana bookings 'length == 1'
act hana book accept "$booking"
await 'Tom sees her answer' shows tom bookings '.[0].state == "accepted"'

echo 'Someone empties the folder while Hana is not syncing'
stop_syncthing hana
act tom book confirm "$booking"
await 'Sue sees the confirmation' shows sue bookings '.[0].state == "confirmed"'
rm sue-drive/Settle/*.settle
start_syncthing hana
await 'Hana sees it too' shows hana bookings '.[0].state == "confirmed"'
await 'Tom has a receipt' shows tom status '.waits_to_be_shared == 0'

echo "Hana's computer is removed"
act sue revoke "$(on sue members | jq -r '.[] | select(.name == "Hana Host") | .devices[0].device')"
await 'It locks' is_locked hana
agree() { [ "$(on sue digest)" = "$(on tom digest)" ]; }
await 'Sue and Tom have the same records' agree
[ "$(cat tom-drive/Settle/Rota.txt)" = 'Not for Settle' ] || fail "someone else's file was changed"
! grep -rqE 'Ada Guest|Garden room|Hana Host' ./*-drive || fail 'the folder has readable details'
echo "Passed in $SECONDS s"
