#!/usr/bin/env bash
# Finds a buddy and a driver for everyone in a folder of trial data:
#
#   scripts/trial_match.sh FOLDER
#
# The hub, Bea and Cai ask the same 240 invented volunteers while they are cut off. The hub records the answers.
# Dev is a lead and volunteer. SETTLECTL names the program, or else it is built.
# shellcheck disable=SC2016 # single quotes hold jq programs
set -euo pipefail

# shellcheck source=scripts/trial_computers.sh
. "$(dirname "$0")/trial_computers.sh" "${1:-}"

limit=2
pairings() { on "$1" pairings --limit 0 | jq -c "${@:2}"; }
covered() { pairings hub --arg k "$1" 'map(select(.kind == $k and .state == "accepted").arrival) | unique | length'; }
ask_all() { for kind in pickup buddy; do act "$1" match --kind "$kind"; done; }

# volunteers_answer declines one request in 16, and tries to accept every other, whatever the volunteer's limit.
volunteers_answer() {
  local id answer
  for id in $(pairings hub -r '.[] | select(.state == "asked" and .volunteer != "Dev Shah").pairing'); do
    if [[ $id == 0* ]]; then answer=decline; else answer=accept; fi
    "$settlectl" --data hub "${now[@]}" pair "$answer" "$id" >/dev/null 2>err.txt || [ $? = 3 ] || fail "$answer: $(cat err.txt)"
  done
}

act hub found --system Trial --org S9B9J --person 'Alex Example' --roles coordinator,registrar,lead --rehearsal --no-require-approval
act hub invite --org RA2 --person 'Bea Moss' --roles lead --out bea.txt
act hub invite --org RTK --person 'Cai Rees' --roles lead --out cai.txt
act hub invite --org RA2 --person 'Dev Shah' --roles lead,volunteer --out dev.txt
share bea cai dev

at 2026-11-24T09 "Volunteers sign up, each with a limit of $limit"
people=$(on hub import arrivals arrivals.csv | jq .accepted)
trusts=(RA2 RTK RTP RVR) airports=(LHR LGW '' '' '') days=(weekdays weekends '')
echo ref,kind,volunteer,trust_ods,capacity,airports,days >offers.csv
for ((i = 0; i < 240; i++)); do
  who="Volunteer $i,${trusts[i % 4]}"
  act hub volunteer "$(on hub member add --name "${who%,*}" --org "${who#*,}" --roles volunteer | jq -r .person)" --limit "$limit"
  printf '%s\n' "b$i,buddy,$who,3,," "p$i,pickup,$who,$((2 + i % 4)),${airports[i % 5]},${days[i % 3]}" >>offers.csv
done
echo 'e,exam,Volunteer 0,RA2,1,,' >>offers.csv
same offers "$(on hub import offers offers.csv | jq .accepted)" 481
act dev offering add --kind mentor
share dev bea cai
colleague=$(on bea colleague add --name 'Grace Obi' | jq -r .colleague)
act bea pair ask "$colleague" --kind exam
mentoring=$(on bea pair ask "$colleague" --kind mentor | jq -r .pairing)

at 2026-11-24T10 'Three computers ask at once, cut off'
for who in hub bea cai; do ask_all "$who"; done
share bea cai dev
some 'requests withdrawn as one too many' "$(pairings hub 'map(select(.state == "withdrawn")) | length')"
same 'volunteers with more than 3 requests' \
  "$(pairings hub 'map(select(.state == "asked")) | group_by(.volunteer) | map(select(unique_by(.at // .arrival) | length > 3)) | length')" 0
same 'Dev accepts' "$(on dev pair accept "$mentoring" | jq -r .state)" accepted

for hour in 11 12 13 14 15 16; do
  at "2026-11-24T$hour" 'Volunteers answer'
  volunteers_answer
  share bea cai dev
  [ "$(($(covered buddy) + $(covered pickup)))" -lt $((2 * people)) ] || break
  ask_all hub
done
same 'people with a buddy' "$(covered buddy)" "$people"
same 'people with a driver' "$(covered pickup)" "$people"
spans='map(select(.state == "accepted") | .from = (.at // .begins + "T00:00:00Z" | fromdate) | .until = .from + (if .at then 4 else 84 * 24 - 1 end) * 3600)
  | group_by(.volunteer) | map(. as $all | .[].from as $t | $all | map(select(.from <= $t and $t < .until)))'
same 'most people for one volunteer at one time' "$(pairings hub "$spans"' | map(unique_by(.arrival) | length) | max')" "$limit"
same 'most airports at one time' "$(pairings hub "$spans"' | map(map(select(.at).airport) | unique | length) | max')" 1
states='map(select(.kind != "exam") | [.pairing, .state]) | sort'
same 'pairings as Dev sees them' "$(pairings dev "$states" | cksum)" "$(pairings hub "$states" | cksum)"
act dev verify

share dev bea cai
for who in bea cai dev; do same "digest of $who" "$(on "$who" digest)" "$(on hub digest)"; done
act hub verify
printf 'All passed in %d s\n' "$SECONDS"
