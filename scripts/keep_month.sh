#!/usr/bin/env bash
# Runs a month of commands with a released settlectl (0.4.0 or later), and keeps its answers for TestReleasedMonth. Needs jq.
#
#   scripts/keep_month.sh SETTLECTL VERSION
set -euo pipefail
program=$(realpath "$1")
version=$2
into=$(realpath "$(dirname "$0")/..")/app/settlectl/testdata/replay
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cp "$into"/lists/* .
export SETTLE_KEYRING=off
declare -A ids

# Keeps numbers, flags, codes, dates and names. Sentences may be reworded, and IDs and sizes differ in each run.
stable='
  def is_code: test("^[A-Za-z0-9_:-]*$") and (test("^[0-9a-f]{10,}$") | not);
  def kept: (.key | IN("table", "notes", "bytes", "entries", "payee_reference") | not)
    and ((.value | type) != "string" or (.value | is_code) or (.key | IN("name", "guest", "host")));
  walk(if type == "object" then with_entries(select(kept))
    elif type == "array" then map(select(type != "string" or is_code)) | sort
    else . end)'

# step WHO ARGUMENT… runs a command on that person's computer. @NAME stands for an ID. $only is a filter for the answer.
step() {
  local args=(--data "$1" --now "$now" --json "${@:2}") real=() arg code=0
  for arg in "${args[@]}"; do real+=("${ids[$arg]:-$arg}"); done
  "$program" "${real[@]}" >answer || code=$?
  jq -nc --argjson code "$code" --arg name "${name:-}" --arg field "${field:-}" --slurpfile said answer \
    --argjson args "$(printf '%s\n' "${args[@]}" | jq -Rn '[inputs]')" \
    "{\$args, \$code, \$name, \$field, answer: (\$said[0] | ${only:-.} | $stable)} | del(.[] | select(. == \"\"))" >>steps
}

# keep @NAME FIELD WHO ARGUMENT… also names the ID in the answer, or in its first row.
keep() {
  name=$1 field=$2 step "${@:3}"
  ids[$1]=$(jq -er --arg field "$2" '[.] | flatten[0][$field]' answer)
}

carry() {
  only=null step "$1" bundle export stick.bundle --replace
  only=null step "$2" bundle import stick.bundle
}

share() {
  carry tom ada
  carry ada tom
}

book() {
  keep "$1" booking ada book request --arrival "$2" --room "$3" --arrive "$4" --leave "$5"
  step ada book accept "$1" --by-phone
  step ada book confirm "$1"
}

now=2027-01-04T09:00:00Z
only=null step ada found --system Trial --org RA2 --person 'Ada Price' --rehearsal --no-require-approval
# Each release may have newer built-in averages.
only=null step ada cap set --average Guildford=£150 --percent 80 --source Survey
step ada pays --nights 21 --when weekly
for list in people rooms offers; do step ada import "$list" hosts.csv; done
step ada import rooms rooms.csv --all supply=home --unavailable unavailable.csv
step ada import rooms over-cap.csv --all supply=home
step ada import arrivals arrivals.csv
step ada import arrivals arrivals.csv
step ada import stays stays.csv
only='{accepted, invited}' step ada import people hosts.csv --invite private
for room in Garden Loft Orchard Canal; do keep "@$room" room ada rooms --text "$room"; done
for guest in Anjali Farida Reyes Kofi; do keep "@$guest" arrival ada arrivals --text "$guest"; done
book @first @Anjali @Garden 2027-01-07 2027-02-04
book @absent @Reyes @Canal 2027-01-14 2027-01-28
step ada book request --arrival @Farida --room @Garden --arrive 2027-01-14 --leave 2027-02-11
keep @declined booking ada book request --arrival @Farida --room @Orchard --arrive 2027-01-14 --leave 2027-02-11
step ada book confirm @declined
step ada book decline @declined --reason plans_changed
book @second @Farida @Loft 2027-01-14 2027-02-11
step ada book pays @second --deposit £50
keep @lift offer ada offers
keep @pickup pairing ada pair ask @Anjali --offer @lift
step ada pair accept @pickup

# A lead at another trust books a room through transfer files.
now=2027-01-05T09:00:00Z
only=null step ada invite --org RTP --person 'Tom Okafor' --roles lead --out tom.txt
only=null step ada bundle export first.bundle --for tom.txt
only=null step tom join tom.txt --listen none --no-discover --timeout 1ms
only=null step tom bundle import first.bundle
share
step tom listing price @Orchard --rent 9000
step tom pays --payer trust
step tom import arrivals other-trust.csv
keep @Wanjiru arrival tom arrivals --text Wanjiru
keep @across booking tom book request --arrival @Wanjiru --room @Orchard --arrive 2027-01-07 --leave 2027-01-21
carry tom ada
step ada book accept @across --by-phone
carry ada tom
step tom book confirm @across

now=2027-01-07T18:00:00Z
step tom book arrived @across
step ada book arrived @first
step ada pair 'done' @pickup --on 2027-01-07
step ada book message @first 'Thank you for meeting her.'
step ada listing price @Canal --rent 40000
step ada listing price @Canal --rent 9000
step ada import arrivals flights.csv
step ada import undo
step ada import arrivals flights.csv

now=2027-01-15T09:00:00Z
step ada book arrived @second --on 2027-01-14
step ada book no-show @absent
step ada close @Reyes
book @cancelled @Kofi @Canal 2027-01-21 2027-02-11
step ada book cancel @cancelled --reason plans_changed --side guest
step ada arranged @Kofi bed --to 2027-02-11
step ada listing pause @Canal

now=2027-01-22T09:00:00Z
step tom book left @across --on 2027-01-21
step ada listing price @Loft --rent 7700
step ada book change @second --rent 7700 --side host
step ada book change @second --agree --side guest
step ada book left @first --on 2027-01-21 --reason found_own_home

now=2027-02-01T09:00:00Z
share
step tom owed --month 2027-01 --out toms.csv
step ada owed --month 2027-01 --out january.csv --by stay

now=2027-02-04T09:00:00Z
step ada book left @first --on 2027-01-19
step ada owed --month 2027-02
# 0.4.0 confirmed stays that no host had agreed to, and 0.5.0 rejected a bare "Rent". Neither is kept.
[ "$version" = 0.4.0 ] || step ada import stays no-status.csv
[ "$version" = 0.5.0 ] || step ada import stays bare-rent.csv
for list in bookings rooms arrivals pairings; do step ada "$list"; done
step ada report nights --internal --by month,guest_org --from 2026-08-01 --to 2027-02-04
only='{rows, closed}' step ada export out --all --close
only=null step ada verify
mkdir -p "$into/$version"
cp steps "$into/$version/month.jsonl"
