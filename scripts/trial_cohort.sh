#!/usr/bin/env bash
# Takes a folder of trial data from the import to the first month:
#
#   scripts/trial_cohort.sh FOLDER    with rooms.csv, rooms_unavailable.csv, arrivals.csv
#
# Four computers share over loopback. The hub keeps the rooms and notes the hosts'
# answers. Bea and Cai lead two trusts and place while they are cut off. Dev is a
# lead and host. SETTLECTL names the program, or else it is built.
# shellcheck disable=SC2016 # single quotes hold jq programs
set -euo pipefail

# shellcheck source=scripts/trial_computers.sh
. "$(dirname "$0")/trial_computers.sh" "${1:-}"

# hosts_accept says yes to every request whose nights are still free.
hosts_accept() {
  local id
  for id in $(on hub bookings --state requested | jq -r '.[].booking'); do
    "$settlectl" --data hub "${now[@]}" book accept "$id" --by-phone >/dev/null 2>err.txt || [ $? = 3 ] || fail "accept: $(cat err.txt)"
  done
}

# clashes STATES KEY counts bookings that overlap another with the same room, or arrival.
clashes() {
  on hub bookings --state "$1" | jq --arg k "$2" '[group_by(.[$k])[] | sort_by(.arrive) | . as $b | range(1; length) | select($b[.].arrive < $b[. - 1].leave)] | length'
}
asked() { on "$1" bookings --state requested --arrival "$2" | jq -r '.[].room'; }
step() { on "$1" journey "$2" | jq -r --arg s "$3" '.steps[] | select(.step == $s) | .state'; }

act hub found --system Trial --org S9B9J --person 'Alex Example' --roles coordinator,registrar,lead,host --rehearsal --no-require-approval
act hub invite --org RA2 --person 'Bea Moss' --roles lead --out bea.txt
act hub invite --org RTK --person 'Cai Rees' --roles lead --out cai.txt
act hub invite --org RA2 --person 'Dev Shah' --roles lead,host --out dev.txt
share bea cai dev

at 2026-11-24T09 'The lists come in'
some rooms "$(on hub import rooms rooms.csv --all supply=home --unavailable rooms_unavailable.csv | jq .accepted)"
people=$(on hub import arrivals arrivals.csv | jq .accepted)
some arrivals "$people"
act dev listing home --address '3 Invented Lane'
checked=$(day 2026-11-01)
attic=$(on dev listing add --title Attic --outcode GU2 --rent 9500 --bed double --bathroom shared --shared-space shared --furnished \
  --vouched-by HR --gas "$checked" --smoke-alarm "$checked" --co-alarm "$checked" --electrical "$checked" | jq -r .room)
share dev bea cai
listed=$(on dev arrivals --limit 1000 | jq -c 'map([.arrival, .name, .arrives_at])')
some "Bea's people who soon lack a bed" "$(on bea gaps | jq 'map(select(.missing | index("bed"))) | length')"
before=$(on hub digest)
same 'placed in one proposal' "$(on hub place --dry-run | jq '.placed | length')" "$people"
same 'digest after the proposal' "$(on hub digest)" "$before"

at 2026-11-24T10 'Bea and Cai place their people, cut off, and both choose the attic'
pair=$(on hub arrivals | jq -c 'map(select(.needs == [])) | first(.[] as $b | .[] | select($b.org == "RA2" and .org == "RTK" and ((.arrives_at | fromdate) - ($b.arrives_at | fromdate) | fabs) < 604800) | [$b.arrival, .arrival])')
winner=$(jq -r '.[0]' <<<"$pair") loser=$(jq -r '.[1]' <<<"$pair")
some 'placed by Bea' "$(on bea place --pin "$winner=$attic" | jq '.placed | length')"
some 'placed by Cai' "$(on cai place --pin "$loser=$attic" | jq '.placed | length')"
share bea cai dev
some 'requests that compete' "$(clashes requested room)"

at 2026-11-24T12 'Dev says yes; another host says no'
act dev book accept "$(on dev bookings --room "$attic" --arrival "$winner" | jq -r '.[0].booking')"
no=$(on bea calls | jq -c --arg a "$attic" 'map(select(.room != $a)) | last')
act hub book decline "$(jq -r .booking <<<"$no")" --reason not_suitable
share dev bea cai
some 'tasks that tell Cai' "$(on cai today | jq '.tasks | map(select(.kind == "see_call")) | length')"
same 'other rooms asked for the one who lost' "$(asked cai "$loser" | grep -vc "$attic")" 1
same 'other rooms asked after the no' "$(asked bea "$(jq -r .arrival <<<"$no")" | grep -vc "$(jq -r .room <<<"$no")")" 1

for hour in 09 11 13 15; do
  at "2026-11-25T$hour" 'The hub places whoever is left, hosts answer, leads confirm'
  act hub place
  hosts_accept
  for id in $(on dev bookings --room "$attic" --state requested | jq -r '.[].booking'); do act dev book decline "$id" --reason not_suitable; done
  share dev bea cai
  for who in bea cai; do act "$who" calls --confirm; done
  share bea cai
  act hub calls --confirm
  for id in $(on hub bookings --state accepted | jq -r '.[].booking'); do act hub book confirm "$id"; done # step-free: one by one
  booked=$(on hub bookings --state confirmed | jq 'map(.arrival) | unique | length')
  [ "$booked" != "$people" ] || break
done
same 'people with a confirmed bed' "$booked" "$people"
same 'nights booked' "$(on hub bookings --state confirmed | jq 'map(.nights) | add')" "$(on hub arrivals | jq 'map(.nights_wanted) | add')"
same 'rooms given twice' "$(clashes accepted,confirmed,conflict room)" 0
same 'people with two beds' "$(clashes requested,accepted,confirmed arrival)" 0

at 2026-11-26T09 "Bea and Cai prepare December's people and send the packs, cut off again"
share bea cai dev
act bea words shops --set 'The market is on Fridays.'
act bea journey template --export steps.csv
grep -v '^tour,' steps.csv >fewer.csv
act bea journey template --import fewer.csv --from "$(day 2026-11-27)"
declare -A org=([bea]=RA2 [cai]=RTK) pastoral=([bea]='Dev Shah' [cai]='Cai Rees') december
for who in bea cai; do
  december[$who]=$(on "$who" arrivals | jq -r --arg o "${org[$who]}" --arg last "$(day 2027-01-01)" '.[] | select(.org == $o and .arrives_at < $last) | .arrival')
  for id in ${december[$who]}; do
    act "$who" team "$id" --pastoral "${pastoral[$who]}" --manager 'Jo Ward'
    act "$who" answers "$id" --buddy no --worries 'The cold'
    act "$who" arranged "$id" pickup
    act "$who" pack "$id" --out "$id.pdf" --ics "$id.ics"
    act "$who" journey 'done' "$id" pack_sent
  done
  same "gaps left for $who" "$(on "$who" gaps | jq 'map(.missing[]) | length')" 0
done
same packs "$(grep -l '^%PDF' ./*.pdf | wc -l)" "$(wc -w <<<"${december[*]}")"

at 2027-01-08T09 'The first month is noted'
same 'a step that nobody ticked' "$(step bea "$winner" bank)" late
some 'people without a next home' "$(on bea gaps | jq 'map(select(.missing | index("next_home"))) | length')"
for who in bea cai; do
  for id in ${december[$who]}; do
    stay=$(on "$who" bookings --arrival "$id" --state confirmed | jq 'min_by(.arrive)')
    act "$who" book arrived "$(jq -r .booking <<<"$stay")" --on "$(jq -r .arrive <<<"$stay")"
  done
  act "$who" journey 'done' "$(paste -sd, <<<"${december[$who]}")" bank
done
act bea journey home "$winner" --state found --from "$(day 2027-01-08)" --guarantor agreed --org RA2
share bea cai dev
same 'guests who came, as the hub sees it' "$(on hub bookings --state arrived,completed | jq length)" "$(wc -w <<<"${december[*]}")"
same 'arrivals as Dev sees them' "$(on dev arrivals --limit 1000 | jq -c 'map([.arrival, .name, .arrives_at])')" "$listed"

at 2027-01-08T09 'Dev and Bea see the same'
for command in journey team answers; do same "$command" "$(on dev "$command" "$winner")" "$(on bea "$command" "$winner")"; done
same "the trust's steps" "$(on dev journey template)" "$(on bea journey template)"
same calls "$(on dev calls)" "$(on bea calls)"
same 'the ticked step' "$(step dev "$winner" bank)" 'done'
same 'sealed answers that Dev reads' "$(on dev answers "$winner" | grep -c 'The cold')" 1
act dev pack "$winner" --out pack.html
same "the trust's paragraph and the address in the pack" "$(grep -oE 'market is on Fridays|3 Invented Lane' pack.html | sort -u | wc -l)" 2
for who in bea cai dev; do
  act "$who" verify
  same "digest of $who" "$(on "$who" digest | jq -r .digest)" "$(on hub digest | jq -r .digest)"
done
printf 'Everybody has a bed, and all four computers agree (%d s).\n' "$SECONDS"
