#!/usr/bin/env bash
# Checks an arrival's phone guide, room page, support page and reports at phone widths, in Chromium with axe-core, and saves
# their pictures in OUT. Default: dist/guide. After axe-core is downloaded, everything runs in a new network namespace that has
# only loopback. It needs root. SETTLECTL names the program. Default: bin/settlectl.
set -euo pipefail

root=$(realpath "$(dirname "$0")/..")
ctl=$(realpath "${SETTLECTL:-$root/bin/settlectl}")
out=$(realpath -m "${OUT:-$root/dist/guide}")
axe=$root/.bin/axe/node_modules/axe-core/axe.min.js
if [ "${1:-}" != inside ]; then
  [ -f "$axe" ] || npm install --prefix "$root/.bin/axe" --ignore-scripts --no-audit --no-fund axe-core@4.10.3
  mkdir -p "$out"
  [ "$(id -u)" = 0 ] || exec sudo SETTLECTL="$ctl" OUT="$out" unshare --net "$0" inside
  exec unshare --net "$0" inside
fi
export SETTLE_KEYRING=off
ip link set lo up
work=$(mktemp -d /tmp/settle-guide.XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
now=2027-01-04T09:00:00Z
on() { "$ctl" --data data --now "$now" --json "$@" 2>err.txt || { cat err.txt >&2 && exit 1; }; }
act() { on "$@" >out.json; }

# expects PAGE TEXT...: the page's first screen must show each text.
expects() { printf '%s\n' "${@:2}" >"$out/$1.first"; }

# guide NAME TEXT...: saves the guide and the PDF as they are now.
guide() {
  act pack "$arrival" --out "$out/guide-$1.html"
  act pack "$arrival" --out pack.pdf
  mv pack.pdf "$out/guide-$1.pdf"
  expects "guide-$1" "${@:2}"
}

# begin GUEST HOST ADDRESS [NEEDS]: a new system with one arrival, 2 rooms and a driver.
begin() {
  rm -rf data
  cat >arrivals.csv <<CSV
ref,name,arrival_local,nights_wanted,profession,site,arrival_airport,flight,Lead,Lead phone,Pastoral support,Pastoral phone,Start date,Needs
A1,$1,2027-01-25 07:30,56,Registered nurse,RA201,LHR T2,ZQ417,Bea Moss,07700 900100,Grace Obi,07700 900103,2027-02-01,${4:-}
CSV
  cat >form.csv <<CSV
Your name,Work email,Mobile,Address,Postcode,Weekly rent,Rent includes,Adults in the home,Children in the home,Sleeps,Children welcome,Description
$2,host@example.org,07700 900101,"$3",GU2 7XH,120,Bills,2,0,${4:+4},yes,Up a steep stair. Two big dogs. No meat.
Nora Field,nora@example.org,07700 900123,1 Invented Lane,GU1 1AA,90,Bills,1,0,,,
CSV
  printf '%s\n' 'Your name,Work email,Mobile,How can you help?,Seats' 'Tobias Reed,tobias@example.org,07700 900102,Airport pickup,4' >driver.csv
  act found --system Trial --org RA2 --person 'Bea Moss' --rehearsal --no-require-approval
  act import arrivals arrivals.csv
  act import people form.csv
  act import rooms form.csv
  act import people driver.csv
  act import offers driver.csv
  act pays --nights 28 --when monthly
  act words mailbox --set leads@example.org
  act words out_of_hours --set 'The site manager, +44 1632 960150'
  arrival=$(on arrivals | jq -r '.[0].arrival')
}

# book POSTCODE FROM TO
book() {
  room=$(on rooms | jq -r --arg outcode "$1" '.[] | select(.outcode == $outcode).room')
  booking=$(on book request --room "$room" --arrival "$arrival" --arrive "$2" --leave "$3" | jq -r .booking)
  act book accept "$booking"
  act book confirm "$booking"
}

driver() {
  act pair ask --offer "$(on offers | jq -r '.[0].offer')" --arrival "$arrival"
  act pair accept "$(jq -r .pairing out.json)"
}

usual=('Anu Thomas' 'Priya Nair' '4 Invented Road, Guildford')
always=('07700 900100' 'Monday 1 February')
answers=("${always[@]}" 'Tobias will meet you' '4 Invented Road' '£480')
buttons=('I agree to this room' 'I would like another room')

begin "${usual[@]}"
guide no-bed "${always[@]}" 'No room is confirmed' 'No driver'
book GU2 2027-01-25 2027-03-22
guide no-driver "${always[@]}" 'No driver' '4 Invented Road' '£480'
driver
guide no-photo "${answers[@]}"
act book offer "$booking" --out "$out/room.html"
expects room '£480' '2 adults' 'Getting to work' "${buttons[@]}"
act pack "$arrival" --out "$out/large.html" --large
expects large 'Tobias will meet you' '07700 900102'
act book agreement "$booking" --out "$out/report-agreement.html"
act held "$arrival" --out "$out/report-held.html"

begin "${usual[@]}"
act arranged "$arrival" pickup --taxi 'Invented Cars' --taxi-phone '01632 960555' --taxi-fare 'The trust'
book GU2 2027-01-25 2027-03-22
guide taxi "${always[@]}" 'Invented Cars' '4 Invented Road' '£480'
act book checked "$booking" --unlimited
now=2027-01-25T15:00:00Z act book arrived "$booking"
now=2027-01-25T16:00:00Z guide moved-in "${always[@]}" '4 Invented Road' '£480'

begin "${usual[@]}"
driver
act arranged "$arrival" bed --to 2027-01-28 --address 'Invented Hotel, 9 Station Road, Guildford'
book GU2 2027-01-28 2027-03-22
guide hotel-first "${always[@]}" 'Tobias will meet you' 'Invented Hotel' '£428.57'

begin "${usual[@]}"
driver
book GU2 2027-01-25 2027-02-22
guide part-booked "${always[@]}" 'No room is confirmed' 'Tobias will meet you' '4 Invented Road'
book GU1 2027-02-22 2027-03-22
guide two-rooms "${always[@]}" 'Tobias will meet you' '4 Invented Road' '£360'

begin "${usual[@]}" 'couple; children'
book GU2 2027-01-25 2027-03-22
act journey "done" "$arrival" pack_sent
driver
guide replaced "${answers[@]}" 'This replaces'
act journey "done" "$arrival" pack_sent
guide family "${answers[@]}"

begin 'Oluwafunmilayo Adébáyọ̀-Quillfeather' 'Lakshminarayanan Nair' 'Flat 12, The Old Maltings, 4 Invented Road, Guildford'
driver
book GU2 2027-01-25 2027-03-22
guide long-names "${answers[@]}"

rm -r data
act demo # its rooms have photos
booking=$(on bookings | jq -r 'map(select(.state == "confirmed" and .guest_org == "RA2"))[0].booking')
arrival=$(on booking "$booking" | jq -r .arrival)
guide demo 'You land' 'Your room' 'You start work' 'You pay'
act book offer "$booking" --out "$out/room-demo.html"
expects room-demo 'You pay' 'Getting to work' "${buttons[@]}"
act support-page --out "$out/support.html"
expects support 'Ask for a mentor' 'Several people may read it' 'Call '
for report in board nights help; do act report "$report" --format html --out "$out/report-$report.html"; done
timeout 600 node "$root/scripts/guide.mjs" "$axe" "$out"/{guide-*,large,room*,support,report-*}.html
