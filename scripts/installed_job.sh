# shellcheck shell=bash
# The main job with installed programs, for wine.sh and debian.sh: a lead opens an invitation and books a bed with mouse
# and keyboard. The script that sources this defines:
#
#   office COMMAND…   runs the installed settlectl on the registrar's data, in the folder $files

# shellcheck source=scripts/eyes.sh
. "$(dirname "${BASH_SOURCE[0]}")/eyes.sh"

set -E
trap '[ "$BASH_SUBSHELL" != 0 ] || fail "$BASH_COMMAND"' ERR

this_release() { sed -n 's/^VERSION_CODENAME=//p' /etc/os-release; }

# new_debian RELEASE FOLDER PACKAGE,… installs a fresh Debian there, from the mirror that this computer uses.
new_debian() {
  local address
  apt-get update -qq
  # shellcheck disable=SC2016 # apt fills it in
  address=$(apt-get indextargets --format '$(REPO_URI)' "Release: $(this_release)" 'Component: main' | awk 'NR == 1')
  rm -rf "$2"
  mkdir -p "$(dirname "$2")"
  mmdebstrap --quiet --variant=apt --include="$3" "$1" "$2" "deb $address $1 main"
}

# check WHAT COMMAND… says WHAT if COMMAND succeeds, and fails if not.
check() {
  "${@:2}" || fail "not true: $1 (exit code $?)"
  say "  $1"
}

not() { ! "$@"; }

# set_up_office FOLDER sets up a system with one room and one arrival.
set_up_office() {
  printf '%s\n' ref,host_org,outcode,rental_area,rent_week_gbp,title 'R1,RA2,GU2,Guildford,95,Quiet double near the hospital' >"$1/rooms.csv"
  printf '%s\n' ref,given_name,family_name,profession,trust_ods,work_site_postcode,arrival_airport,arrival_local,nights_wanted \
    "A1,Anjali,Menon,Registered nurse,RA2,GU2 7XX,LHR,$(date -d '+40 days' +%F)T06:05,28" >"$1/arrivals.csv"
  {
    office found --system Trial --org RA2 --person 'Ada Price' --rehearsal &&
      office approvals --require no && office import rooms rooms.csv --all supply=home && office import arrivals arrivals.csv
  } >"$work/office.log" 2>&1 || fail "the system could not be set up: $(tail -n 3 "$work/office.log")"
  say "  version $(office --version | sed -n '1s/\r*$//p') set up the system"
}

invite_lead() {
  office invite --org RA2 --person 'Lena Okafor' --roles lead --address 127.0.0.1:7946 --out invitation.settle >>"$work/office.log" 2>&1
}

booking_is() { [ "$(office --json bookings | jq -r '.[0].state')" = "$1" ]; }

# join_and_book starts at the invitation, in the open window. The office's node must be running.
join_and_book() {
  see 'Lena Okafor'
  press Return # Join has the keyboard
  see 'colleagues contact you'
  press Escape
  say '  joined with the invitation'
  go_to 'Anjali Menon'
  for _ in 'find a room' 'open the first room' 'phone its host'; do
    press Return # each page opens with the focus on its main action, or its first result
    still
  done
  press_green 'say that the host said yes'
  check 'the bed is booked and confirmed on both computers' until_true 60 booking_is confirmed
  still
  press Escape
}
