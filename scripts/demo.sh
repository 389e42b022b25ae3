# shellcheck shell=bash
# The demo system that the pictures and the smoke test look at, and the list of
# screens to open on it. Sourced; brings eyes.sh with it.

# shellcheck source=scripts/eyes.sh
. "$(dirname "${BASH_SOURCE[0]}")/eyes.sh"

# One day for all, so that pictures change only when screens do.
now=2026-11-24T09:00:00Z
ctl=$PWD/bin/settlectl
demo=$work/demo

# stay_off_the_network SCRIPT ARGUMENT… stops the windows from announcing themselves by mDNS, where namespaces are allowed.
stay_off_the_network() {
  go mod download
  if unshare --net --map-root-user ip link set lo up 2>/dev/null; then
    own_network "$@"
  else
    say 'This computer does not allow a separate network, so other computers may see these windows announce themselves.'
  fi
}

# found_demo builds settlectl and founds the demo system with it.
found_demo() {
  scripts/build.sh settlectl
  "$ctl" --data "$demo" --now "$now" demo >"$work/demo.log" 2>&1 ||
    fail "the demo system could not be founded: $(tail -n 3 "$work/demo.log")"
}

# first_id KIND prints the id of the first room, booking, arrival, offer or incident.
first_id() {
  local list=("${1/arrival/gap}s") # the most pressing arrival has most to show
  [ "$1" != incident ] || list=(incident list)
  "$ctl" --data "$demo" --now "$now" --json "${list[@]}" |
    jq -er --arg kind "$1" '[.. | objects | .[$kind] | strings] | first' ||
    fail "the demo system has no $1 to look at"
}

# fill ROUTE prints it with {room} and the like replaced.
fill() {
  local route=$1 kind id
  for kind in room booking arrival offer incident; do
    if [[ $route == *"{$kind}"* ]]; then
      id=$(first_id "$kind")
      route=${route//"{$kind}"/$id}
    fi
  done
  printf '%s\n' "$route"
}

# each_screen COMMAND… runs COMMAND NAME DATA ROUTE KEYS for every screen.
each_screen() {
  local name data route keys
  grep -v '^#' scripts/screens.txt >"$work/screens"
  while read -r name data route keys <&4; do
    route=$(fill "$route")
    "$@" "$name" "$data" "$route" "$keys"
  done 4<"$work/screens"
}

# ask_hosts FOLDER places everybody in a copy of the demo. Two hosts say yes, one no.
ask_hosts() {
  local run=("$ctl" --data "$1" --now "$now" --json) requests
  cp -R "$demo" "$1" && "${run[@]}" place &&
    mapfile -t requests < <("${run[@]}" calls | jq -r '.[] | select(.state == "asking").booking') &&
    "${run[@]}" book accept "${requests[0]}" && "${run[@]}" book accept "${requests[1]}" &&
    "${run[@]}" book decline "${requests[2]}" --reason plans_changed
}

# open_screen BINARY DATA ROUTE KEYS FLAG… opens the desktop there and presses
# the keys.
open_screen() {
  local binary=$1 data=$2 route=$3 keys=$4
  shift 4
  if [ "$data" = empty ]; then
    rm -rf "$work/empty"
    open_app "$binary" --data "$work/empty" "$@"
  elif [ "$data" = asked ]; then
    [ -d "$work/asked" ] || ask_hosts "$work/asked" >"$work/asked.log" 2>&1 || fail "no cohort was placed: $(tail -n 3 "$work/asked.log")"
    open_app "$binary" --data "$work/asked" --now "$now" --route "$route" "$@"
  elif [[ $data == as-* ]]; then
    open_app "$binary" --data "$demo/$data" --now "$now" --route "$route" "$@"
  else
    open_app "$binary" --data "$demo" --now "$now" --route "$route" "$@"
  fi
  if [ -n "$keys" ]; then
    # shellcheck disable=SC2086 # a list of keys, split on purpose
    press $keys
    still
  fi
}
