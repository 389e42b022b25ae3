#!/usr/bin/env bash
# Does the main jobs by keyboard under real Orca, going only by what Orca says: a host offers a room, a lead books it
# and then another from the chart, and a coordinator reads Nights. What Orca said is kept in bin/speech.log.
#
#   READER=off scripts/reader.sh      must fail, because the window then describes nothing
#   BUILT=FOLDER scripts/reader.sh    tries the programs in that folder instead of building them
set -euo pipefail
cd "$(dirname "$0")/.."
export SETTLE_KEYRING=off
# shellcheck source=scripts/installed_job.sh
. scripts/installed_job.sh
# shellcheck source=scripts/orca.sh
. scripts/orca.sh

if [ -z "${BUILT:-}" ]; then
  export BUILT=bin
  scripts/build.sh settlectl
  scripts/build.sh settle
fi
own_network scripts/reader.sh
trap 'stop_orca; cp "$speech" bin/ || true; clean_up' EXIT

now=2026-11-24T09:00:00Z
office() { "$BUILT/settlectl" --data "$work/data" --now "$now" "$@" 2>>"$work/office.log"; }
open_window() { open_app "$BUILT/settle" --data "$work/data" --now "$now" --size 1280x800 ${READER:+--screen-reader "$READER"}; }
close_window() { listen_to sleep 1 && close_app; } # Orca logs an error if a window goes while it is asking
answer() { seek "$1" && write "$2"; }
choose() { seek "$1" && keys space; }
push() { choose "$1 push button"; }

printf '%s\n' ref,given_name,family_name,profession,trust_ods,work_site_postcode,arrival_airport,arrival_local,nights_wanted \
  'A1,Anjali,Menon,Registered nurse,RA2,GU2 7XX,LHR,2026-12-05T06:05,28' >"$work/arrivals.csv"
office found --system Trial --org RA2 --person 'Ada Price' --rehearsal --no-require-approval >/dev/null
office import arrivals "$work/arrivals.csv" >/dev/null
start_screen 1280x800 -nolisten unix
start_bus

say 'Orca starts after Settle'
open_window
start_orca
hear 'Good morning, Ada'

say 'A host offers a room'
visit 'Offer a room'
hear '(Offer|List) a room'
answer 'Phone entry' '07700 900101'
answer 'postcode entry' 'GU2 7XXQ'
hear 'you can charge up to'
keys BackSpace
hear '\bQ\b'
keys shift+Left
hear '\bX selected'
# Orca names the text instead if Ctrl is up before it hears of the selection, so hold Ctrl until it has spoken.
listen_to xdotool keydown ctrl key a
hear 'entire document selected'
listen_to xdotool keyup ctrl
answer 'Weekly rent entry' 150
hear 'Error: This is over the rent cap'
keys ctrl+a
write 110
hear 0
check 'the cap is announced once' test "$(grep -c 'you can charge up to' "$speech")" = 1
answer 'Adults in the home entry' 1
answer 'Children in the home entry' 0
keys Return
hear 'There is a problem' 'invalid entry.*Error: Enter \w+ house number'
write '12 Example Road, Guildford'
keys Return
hear 'Your offer has been saved'
choose 'Type of home combo box'
seek 'main home' Down
keys Return
hear 'Type of home combo box.*main home'
seek 'Shared space.*not selected radio button.*1 of 2'
keys Down
hear 'shares a kitchen.*, selected'
answer 'smoke alarm test entry' 3/11/2026
for box in 'no gas' 'no fuel-burning' furnished 'Permission to let'; do
  choose "$box.*check box not checked"
  hear 'space +checked'
done
answer 'confirm your identity' 'Ruth Vale, ward manager'
push 'Publish listing'
hear 'listing.* is (live|published)'

say 'A lead books it'
visit 'Find a room'
seek 'Who is it for\? combo box' shift+Tab
write Anj
hear 'Anjali Menon'
keys Return
seek '£110.00 a week.*1 of 1'
keys Return
push 'Request this room'
hear 'dialog.*The total rent is £440'
seek 'Leaving date entry 2 January 2027'
push 'Send request'
push 'View booking'
hear 'Waiting for (your|the host.s) answer'
push 'Accept[^.]*'
hear 'Accept this guest\? dialog.*£110'
push 'Accept[^.]*'
push 'Confirm[^.]*'
hear dialog
push 'Confirm[^.]*'
check 'the booking is confirmed' until_true 10 booking_is confirmed
seek 'History.*collapsed'
keys space
hear expanded
seek 'More.*collapsed' shift+Tab
keys space
seek 'Cancel booking' Down
keys Return
hear 'Cancel.*dialog'
keys Escape
close_window
booking=$(office --json bookings | jq -r '.[0].booking')

say 'A lead books from the chart'
printf '%s\n' 'Title,Host name,Phone,Address,Postcode,Weekly rent' \
  'Garden room,Nora Field,07700 900102,14 Sample Lane,GU2 7XX,100' >"$work/rooms.csv"
sed -i 's/A1,Anjali,Menon/A2,Bola,Ade/; s/2026-12-05/2026-12-20/' "$work/arrivals.csv"
office import rooms "$work/rooms.csv" >/dev/null
office import arrivals "$work/arrivals.csv" >/dev/null
listen_to open_window
visit Bookings
seek 'Needs a bed.*Select a person'
seek 'Bola Ade.*Needs a bed from 20' Down
keys Return
hear selected
seek 'Other rooms' Down
seek 'taken until 2 Jan' Down
seek 'Nora Field.*Book for £100 a week' Up
keys Return
hear 'Phone Nora Field.*dialog'
push 'They said yes: book it'
hear Booked
check 'both beds are confirmed' test "$(office --json bookings | jq -c 'map(.state)')" = '["confirmed","confirmed"]'
close_window

say 'A coordinator reads Nights'
now=2026-12-05T15:00:00Z
office book arrived "$booking" --on 2026-12-05 >/dev/null
now=2026-12-15T09:00:00Z
listen_to open_window
visit Nights
seek 'December 2026, Provided 10\b.*1 of'
keys KP_Enter # Orca's "Where am I?", which must not also open the row
hear 'list item.*Provided 10\b'
keys ctrl+r
hear 'Read this page dialog'
seek 'Nights[^.]*: 10\b' Down
keys ctrl+c
hear '1 line copied'
keys Escape

say 'Orca hangs'
kill -STOP "$orca_pid"
began=$SECONDS
press ctrl+k
type_text 'Find a room'
press Return
heard
check 'the window goes on working' test $((SECONDS - began)) -lt 15 # the registry waits 3 seconds for each key
listen_to kill -CONT "$orca_pid"
hear 'Find a room'
close_window
check 'Orca met no errors' not grep -aE -A12 'Traceback|dbind-WARNING' "$work/orca.log" "$work/orca-errors.log"
say 'Orca spoke through all four jobs.'
