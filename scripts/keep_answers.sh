#!/usr/bin/env bash
# Keeps a small practice system, and what a released settlectl says about it, for TestReleasedAnswers. Needs jq and Python.
#
#   scripts/keep_answers.sh SETTLECTL VERSION
set -euo pipefail
program=$(realpath "$1")
into=$(realpath "$(dirname "$0")/..")/app/settlectl/testdata/released/$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export SETTLE_KEYRING=off

ctl() { "$program" --data data --now "$now" --json "$@"; }

cat >rooms.csv <<'END'
ref,host_org,outcode,rental_area,rent_week_gbp,title,wifi,desk
R1,RA2,GU2,Guildford,110,Quiet double near the hospital,1,1
R2,RA2,GU21,Guildford,95,Room in Woking,1,1
R3,RTP,RH1,Crawley and Reigate,100,Room in Redhill,1,0
END
cat >arrivals.csv <<'END'
ref,given_name,family_name,profession,trust_ods,work_site_postcode,arrival_airport,arrival_local,nights_wanted
A1,Anjali,Menon,Registered nurse (OSCE pending),RA2,GU2 7XX,LHR,2026-12-07T06:05,28
A2,Farida,Yusuf,Midwife,RA2,GU2 7XX,LHR,2027-01-14T06:05,28
END

now=2026-11-24T09:00:00Z
ctl found --system Trial --org RA2 --person 'Ada Price' --rehearsal --no-require-approval
ctl import rooms rooms.csv --all supply=home
ctl import arrivals arrivals.csv
arrival=$(ctl arrivals | jq -r '.[0].arrival')
room=$(ctl search rooms --arrive 2026-12-07 --leave 2027-01-04 --near RA201 | jq -r '.[0].room')
booking=$(ctl book request --room "$room" --arrival "$arrival" --arrive 2026-12-07 --leave 2027-01-04 | jq -r .booking)
ctl book accept "$booking" --by-phone
ctl book confirm "$booking"
offer=$(ctl offering add --kind pickup --airports LHR --title 'A lift from Heathrow' | jq -r .offer)
pairing=$(ctl pair ask --offer "$offer" --arrival "$arrival" | jq -r .pairing)
ctl pair accept "$pairing"
now=2026-12-08T09:00:00Z
ctl pair 'done' "$pairing" --on 2026-12-07
ctl book arrived "$booking" --on 2026-12-07
now=2027-01-05T09:00:00Z
ctl book left "$booking" --on 2027-01-01 --reason found_own_home

# The data forgets this computer, so that no other takes it for a copied folder.
python3 -c 'import sqlite3
db = sqlite3.connect("data/settle.db")
db.execute("DELETE FROM setting WHERE key = ?", ["machine"])
db.commit()
db.close()'
mkdir -p "$into"
(cd data && python3 -m zipfile -c "$into/data.zip" settle.db keys)

reads=(
  rooms "room $room" arrivals "arrival $arrival" "journey $arrival" bookings "booking $booking" offers "offer $offer"
  pairings members approvals gaps tax 'cap show' 'search rooms --arrive 2027-01-14 --leave 2027-02-11 --near RA201'
  'report nights --by month,host_org,guest_org,area,staff_group --internal' 'report nights' 'report help'
)
# Sentences for people may be reworded, so null stands for any value.
prose='^steps.*title$|(^|[.])(detail|note|notes|what|waiting|words|hint|origin|source|cap_source|cautions|reasons|problems)([.][0-9]+)?$'
prose+='|[.]act$|approval_warning$|^to_complete|^law[.](occupier|notice|deposit_and_fees|right_to_rent)$'
prose+='|^saving_notes|^history.*about$'
for line in "${reads[@]}"; do
  # shellcheck disable=SC2086 # one word for each argument
  ctl $line | jq -c --arg command "--now $now --json $line" --arg prose "$prose" \
    '{$command, answer: (reduce (paths(strings) | select(join(".") | test($prose))) as $path (.; setpath($path; null)))}'
done >"$into/answers.jsonl"
