#!/usr/bin/env bash
# Takes a form export of 200 invented hosts through to arrival packs, with emails through Postfix and STARTTLS.
# The hosts answer from the links in those emails. The relay and the node are each stopped once. Everything runs in a
# new network namespace that has only loopback, and Postfix delivers to a temporary folder. It needs root.
# SETTLECTL names the program. Default: bin/settlectl.
# shellcheck disable=SC2016 # single quotes hold jq programs
set -euo pipefail

ctl=$(realpath "${SETTLECTL:-$(dirname "$0")/../bin/settlectl}")
scripts=$(realpath "$(dirname "$0")")
if [ "${1:-}" != inside ]; then
  [ "$(id -u)" = 0 ] || exec sudo SETTLECTL="$ctl" "$0"
  exec unshare --net "$0" inside
fi
export SETTLE_KEYRING=off PATH=$PATH:/usr/sbin
ip link set lo up
work=$(mktemp -d /tmp/settle-mail.XXXXXX)
chmod 755 "$work"
cd "$work"
node=
trap '[ -z "$node" ] || kill "$node"; relay stop || true; wait; rm -rf "$work"' EXIT

fail() { printf 'FAILED: %s\n' "$*" >&2 && tail -n 8 node.log postfix.log >&2; exit 1; }
same() { [ "$2" = "$3" ] || fail "$1: got $2, want $3"; printf '  %s: %s\n' "$1" "$2"; }
on() { "$ctl" --data "$1" --json "${@:2}" 2>err.txt || fail "$*: $(cat err.txt)"; }
act() { on "$@" >out.json; }
share() { for who in "$@"; do act "$who" sync --once --join 127.0.0.1:7946 --listen none --no-discover; done; }
relay() { postfix -c "$work/postfix" "$1" >>postfix.log 2>&1; }
day() { date -d "$1 days" +%F; }

# await WHAT WANT COMMAND… repeats a command for up to 3 minutes, until it prints WANT.
await() {
  local began=$SECONDS
  while [ "$("${@:3}")" != "$2" ] && ((SECONDS - began < 180)); do sleep 0.5; done
  same "$1 (after $((SECONDS - began)) s)" "$("${@:3}")" "$2"
}
mail_status() { on node status | jq -r ".mail | $1"; }
replies() { find inbox/leads/new -type f | wc -l; }
delivered() { grep -rl -- "$1" inbox/all/new | wc -l; }

flags=(--smtp 127.0.0.1:2525 --smtp-ca relay.pem --mail-from settle@example.org --mail-reply-to leads@example.org)
start_node() {
  "$ctl" --data "$1" node --listen 127.0.0.1:7946 --advertise 127.0.0.1:7946 --no-discover "${@:2}" >>node.log 2>&1 &
  node=$!
  until [ -n "$(ss -Hltn 'sport = 7946')" ]; do kill -0 "$node" || fail 'the node ended'; sleep 0.1; done
}
stop_node() { kill "-$1" "$node"; wait "$node" 2>/dev/null || true; node=; }

echo 'Postfix starts'
mkdir postfix queue
install -d -o nobody inbox inbox/all inbox/all/new inbox/leads inbox/leads/new
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=relay -addext subjectAltName=IP:127.0.0.1 \
  -keyout relay.key -out relay.pem 2>err.txt
cat >postfix/main.cf <<CONFIG
compatibility_level = 3.6
queue_directory = $work/queue
data_directory = $work/data
maillog_file_prefixes = $work
maillog_file = $work/postfix.log
myhostname = relay.example.org
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
mydestination =
alias_maps =
local_recipient_maps =
default_transport = error
smtpd_peername_lookup = no
smtpd_tls_security_level = encrypt
smtpd_tls_chain_files = $work/relay.key, $work/relay.pem
virtual_mailbox_domains = example.org, home.example
virtual_mailbox_base = $work/inbox
virtual_mailbox_maps = regexp:$work/postfix/mailboxes
virtual_uid_maps = static:$(id -u nobody)
virtual_gid_maps = static:$(id -g nobody)
CONFIG
printf '%s\n' '/^(host[0-9]+|driver[0-9]+|it)@/ all/' '/^leads@/ leads/' >postfix/mailboxes
cat >postfix/master.cf <<'CONFIG'
2525    inet       n - n -    - smtpd
cleanup unix       n - n -    0 cleanup
qmgr    unix       n - n 300  1 qmgr
tlsmgr  unix       - - n -    1 tlsmgr
rewrite unix       - - n -    - trivial-rewrite
bounce  unix       - - n -    0 bounce
defer   unix       - - n -    0 bounce
error   unix       - - n -    - error
anvil   unix       - - n -    1 anvil
virtual unix       - n n -    - virtual
postlog unix-dgram n - n -    1 postlogd
CONFIG
relay start || fail 'Postfix did not start'
act lead mail test --to it@example.org "${flags[@]}"
await 'test email over TLS' 1 delivered 'with ESMTPS'

echo 'A trust names its node, which is not a lead, and imports its form'
act office found --system Trial --org RA2 --person 'Alex Example' --roles coordinator,registrar,lead --rehearsal --no-require-approval
act office invite --org RA2 --person 'Bea Moss' --roles lead --out lead.txt
act office invite --org RA2 --person 'IT department' --roles always-on --out node.txt
start_node office
for who in lead node; do act "$who" join "$who.txt" --join 127.0.0.1:7946 --listen none --no-discover; done
stop_node TERM
act office member node "$(on node status | jq -r .device)"
start_node node "${flags[@]}"
people=25
{
  echo 'Your name,Work email,Mobile,Address,Postcode,Weekly rent,Adults in the home,Children in the home,Shared space,Last smoke alarm test,Last gas check,Last carbon monoxide alarm test'
  for i in $(seq 100 299); do echo "Nora Field$((i % 150)),host$i@example.org,07700 900$i,$i Invented Lane,GU$((i % 4 + 1)),$((80 + i % 20)),1,0,Yes,$(day 0),No gas,Not needed"; done
} >form.csv
{
  echo 'ref,given_name,family_name,arrival_local,nights_wanted,profession,trust_ods,arrival_airport,flight,site,Start date'
  for i in $(seq "$people"); do echo "A$i,Zuri$i,Quillfeather,$(day 40) 09:15,28,Registered nurse,RA2,LHR,ZQ417,GU2 7XX,$(day 50)"; done
} >arrivals.csv
same people "$(on office import people form.csv | jq .accepted)" 200
same rooms "$(on office import rooms form.csv | jq .accepted)" 200
share office lead # the office's computer now stays off

echo 'The cohort is placed while the relay is down'
relay stop
act lead import arrivals arrivals.csv
same placed "$(on lead place | jq '.placed | length')" "$people"
mistyped=$(on lead notices | jq -r '.[0].person')
address=$(on lead member contact "$mistyped" | jq -r .email)
act lead member contact "$mistyped" --email mistyped@example.org
share lead
due=$((people + 1)) # the old address is told of the change
await 'status gives the reason' "$due true" mail_status '"\(.waiting) \(.problem // "" | contains("refused"))"'
relay start
await 'waiting after the first 20' $((due - 20)) mail_status .waiting

echo 'The node is killed, and starts again'
stop_node KILL
start_node node "${flags[@]}"
await 'until another computer is on' catching_up mail_status .state
share lead
await requests $((people - 1)) delivered '^Subject: .Practice. Can you host'
await waiting 0 mail_status .waiting
share lead
same 'to phone' "$(on lead notices --phone | jq -r '.[] | "\(.person) \(.state)"')" "$mistyped refused"
act lead member contact "$mistyped" --email "$address"
share lead
await 'with the corrected address' "$people" delivered '^Subject: .Practice. Can you host'
for person in $(on lead notices | jq -r '.[].person'); do
  to=$(on lead member contact "$person" | jq -r .email)
  [ "$(grep -rl "^To: <$to>" inbox/all/new | xargs grep -l '^Subject: .Practice. Can you host' | wc -l)" = 1 ] || fail "$person did not get one request"
done

echo 'The hosts answer by email. The lead imports their replies, and makes the packs'
"$scripts/mail_replies.py" inbox/all/new relay.pem >references.txt || fail 'the hosts could not reply'
mapfile -t references <references.txt
away=$(((people + 4) / 5))
await replies $((people + away)) replies
import_replies() { on lead import replies inbox/leads/new/* | jq -r '"\(.accepted) \(.unchanged) \(.ignored) \(.rejected)"'; }
same 'saved, unchanged, ignored and left to decide' "$(import_replies)" "$people 0 $away 0"
same 'the same, imported again' "$(import_replies)" "0 $people $away 0"
share lead
for id in "${references[@]}"; do act lead book confirm "$id"; done
share lead
for id in "${references[@]}"; do
  number=$(grep -l "$id" inbox/all/new/* | xargs sed -n 's/^To: <host\([0-9]*\)@.*/\1/p' | sort -u)
  act lead pack "$(on lead booking "$id" | jq -r .arrival)" --out "$id.html"
  grep -q "$number Invented Lane" "$id.html" || fail "the pack for $id lacks its host's address"
done
echo "  packs with the right address: ${#references[@]}"
await confirmations "$people" delivered '^Subject: .Practice. Your booking is confirmed'
same 'emails in all' "$(delivered '^Message-ID')" $((2 * people + 2))
same 'confidential words in emails' "$(cat inbox/all/new/* | python3 -m quopri -d | grep -cE 'Zuri|Quillfeather|ZQ ?417|Invented|07700 ')" 0

echo 'Drivers accept and the packs are sent. Nobody is ready until their host and driver have been told'
{
  echo 'Your name,Work email,Mobile,How can you help?,Airports,Maximum people'
  for i in 1 2 3 4; do echo "Dario Vale$i,driver$i@example.org,07700 90040$i,Airport pickup,Heathrow,5"; done
  echo 'Dario Vale5,driver5@home.example,07700 900405,Airport pickup,Heathrow,5'
} >drivers.csv
for part in people offers; do act office import "$part" drivers.csv; done
share office lead
act lead member contact --phone '01632 960777'
act lead words out_of_hours --set '+44 1632 960150'
act lead pays --payer trust
mapfile -t cars < <(on lead offers | jq -r '.[].offer')
address_for() { on lead member contact "$(on lead notices "$1" | jq -r '.[0].person')" | jq -r .email; }
for i in "${!references[@]}"; do
  guest=$(on lead booking "${references[i]}" | jq -r .arrival)
  pickup=$(on lead pair ask --offer "${cars[i % 5]}" --arrival "$guest" | jq -r .pairing)
  for id in "${references[i]}" "$pickup"; do echo "$guest $(address_for "$id")"; done >>helpers.txt
  act lead pair accept "$pickup"
done
pickups() { share lead && on lead pairings | jq 'map(select(.state == "accepted")) | length'; }
await pickups "$people" pickups
act lead packs --out packs --drafts
for guest in $(on lead arrivals | jq -r '.[].arrival'); do act lead journey 'done' "$guest" pack_sent; done
: >calls.txt
ready() { share lead && on lead arrivals >guests.json && "$scripts/mail_told.py" inbox/all/new; }
same 'ready to travel' "$(ready)" 0
same 'all that one of them needs' "$(on lead arrival "$guest" | jq -c .needed_to_travel)" '["host_not_told","driver_not_told"]'
act lead mail domains --set example.org
unsent() { share lead && on lead notices | jq 'map(select(.state == "waiting")) | length'; }
await 'details waiting to be emailed' 0 unsent
await 'ready and told, by email to work addresses' $((people - 5)) ready
on lead notices --phone | jq -r '.[] | "\(.about) \(.tell)"' | while read -r id words; do
  echo "$(address_for "$id") $words" >>calls.txt
  act lead told "$id"
done
same 'ready and told, after phoning the other driver' "$(ready)" "$people"
same 'home addresses in emails' "$(cat inbox/all/new/* | python3 -m quopri -d | grep -cE 'Invented|07700 ')" 0
same 'addresses in the log' "$(grep -c @ node.log)" 0
