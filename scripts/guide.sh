#!/usr/bin/env bash
# Checks an arrival's phone guide, room page and the reports at phone widths, in Chromium with axe-core, and saves their
# pictures in OUT. Default: dist/guide. After axe-core is downloaded, everything runs in a new network namespace that has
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
on() { "$ctl" --data data --now 2027-01-04T09:00:00Z --json "$@" 2>err.txt || { cat err.txt >&2 && exit 1; }; }
act() { on "$@" >out.json; }

cat >arrivals.csv <<'CSV'
ref,given_name,family_name,arrival_local,nights_wanted,profession,trust_ods,arrival_airport,flight
A1,Zuri,Quillfeather,2027-02-08 09:15,28,Registered nurse,RA2,LHR,ZQ417
CSV
cat >form.csv <<'CSV'
Your name,Work email,Mobile,Address,Postcode,Weekly rent
Nora Field,nora@example.org,07700 900123,1 Invented Lane,GU2,90
CSV
act found --system Trial --org RA2 --person 'Bea Moss' --rehearsal
act import arrivals arrivals.csv
act import people form.csv
act import rooms form.csv
act words mailbox --set leads@example.org
act words out_of_hours --set 'The site manager, +44 1632 960150'
act place
booking=$(on notices | jq -r '.[0].about')
act book accept "$booking"
act book offer "$booking" --out "$out/room.html"
act book confirm "$booking"
arrival=$(on booking "$booking" | jq -r .arrival)
act pack "$arrival" --out "$out/guide.html"
act pack "$arrival" --out "$out/large.html" --large
act book agreement "$booking" --out "$out/report-agreement.html"
act held "$arrival" --out "$out/report-held.html"
rm -r data
act demo
for report in board nights help; do act report "$report" --format html --out "$out/report-$report.html"; done
timeout 300 node "$root/scripts/guide.mjs" "$axe" "$out"/{guide,large,room,report-*}.html
