# shellcheck shell=bash
# shellcheck disable=SC2154 # $work is that of xvfb.sh
# Real Orca on a private session bus, and ways to work the window by what it says. Sourced after xvfb.sh.

orca_pid='' launcher_pid='' bus_pid=''
speech=$work/speech.log
heard_lines=0

start_bus() {
  mkdir -p "$work/home" "$work/run"
  chmod 700 "$work/run"
  own_bus=unix:path=$work/run/bus
  unset AT_SPI_BUS_ADDRESS
  session=(env "HOME=$work/home" "XDG_DATA_HOME=$work/home/.local/share" "XDG_RUNTIME_DIR=$work/run"
    "DBUS_SESSION_BUS_ADDRESS=$own_bus" GSETTINGS_BACKEND=memory LC_ALL=C.UTF-8)
  "${session[@]}" dbus-daemon --session --address "$own_bus" >"$work/bus.log" 2>&1 &
  bus_pid=$!
  until_true 20 test -S "$work/run/bus" || fail 'the session bus did not start'
  "${session[@]}" /usr/libexec/at-spi-bus-launcher --launch-immediately >>"$work/bus.log" 2>&1 &
  launcher_pid=$!
  until_true 20 test -d "$work/run/at-spi" || fail 'the accessibility bus did not start'
}

# start_orca needs no sound card. It never passes --replace, which would end somebody's own Orca.
start_orca() {
  mkdir -p "$work/orca"
  printf '%s\n' 'import orca.debug, orca.speech' 'orca.debug.debugFile.reconfigure(line_buffering=True)' \
    'orca.speech.init = lambda: None' >"$work/orca/orca-customizations.py"
  "${session[@]}" orca -u "$work/orca" -d braille --debug-file "$work/orca.log" >"$work/orca-errors.log" 2>&1 &
  orca_pid=$!
  until_true 60 grep -qs 'Starting registry' "$work/orca.log" || fail "Orca did not start: $(cat "$work/orca-errors.log")"
}

stop_orca() {
  [ -z "$orca_pid" ] || kill -KILL "$orca_pid" 2>/dev/null || true
  end_process "$orca_pid"
  end_process "$launcher_pid"
  end_process "$bus_pid"
}

# spoken prints what Orca has said since the last keys, on one line.
spoken() {
  grep -a 'SPEECH OUTPUT' "$work/orca.log" | sed -E "s/.*SPEECH OUTPUT: '//; s/' ?(voice=\w+)? ?(\{.*|\[.*|None)?$//" >"$speech"
  tail -n "+$((heard_lines + 1))" "$speech" | tr '\n' ' '
}

said() { grep -qiE -- "$1" <<<"$(spoken)"; }

orca_is_quiet() {
  local before
  before=$(stat -c %s "$work/orca.log")
  sleep 0.25
  [ "$before" = "$(stat -c %s "$work/orca.log")" ]
}

# listen_to COMMAND… runs it, and waits until the window and Orca have finished.
listen_to() {
  spoken >/dev/null
  heard_lines=$(wc -l <"$speech")
  "$@"
  heard
  until_true 30 orca_is_quiet || fail 'Orca does not stop talking'
}
keys() { listen_to press "$@"; }
write() { listen_to type_text "$1"; }

# hear PATTERN… fails unless Orca has said each since the last keys.
hear() {
  local pattern
  for pattern in "$@"; do
    until_true 15 said "$pattern" || fail "Orca did not say \"$pattern\". It said: $(spoken)"
  done
}

# seek PATTERN [KEY] presses Tab, or KEY, until Orca says PATTERN. Every stop on the way must be spoken.
seek() {
  for _ in $(seq 45); do
    if said "$1"; then return; fi
    keys "${2:-Tab}"
    hear '[.?]|frame|heading' # more than the key's name
  done
  fail "${2:-Tab} never led to \"$1\""
}

# visit NAME opens a page or a person from Ctrl+K.
visit() {
  keys ctrl+k
  hear 'Search Settle dialog'
  write "$1"
  hear "$1"
  keys Return
}
