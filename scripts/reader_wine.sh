#!/usr/bin/env bash
# Reads the Windows window through UI Automation from a second process, as root. That needs Wine 10, so it runs in a
# Debian 13 that is kept in .bin/wine10.
#
#   BUILT=FOLDER scripts/reader_wine.sh    tries the settle.exe in that folder instead of building it
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/installed_job.sh
. scripts/installed_job.sh

[ "$(id -u)" = 0 ] || fail 'this needs root'
root=$PWD/.bin/wine10
uia=./app/desktop/access/uia

# Wine 10.0's RpcServerUnregisterIf sees that a call is running, then makes an event and waits for the call to set it.
# If the call ends in between, it waits for ever, and so does the client. UI Automation passes through there whenever
# it releases a provider. COM has finished with the call by then, so our copy skips the wait: the "test" (85) of
# WaitForCallsToComplete becomes an "xor" (31).
patch_wine() {
  perl -0777 -pi -e '$found = s/\xc7\x43\x58\x01\0\0\0\K[\x85\x31](?=\xed\x0f\x85)/\x31/g; $found == 1 or die' \
    "$root/usr/lib/x86_64-linux-gnu/wine/x86_64-windows/rpcrt4.dll" ||
    fail "Wine's rpcrt4.dll has changed. Update or remove patch_wine in scripts/reader_wine.sh."
}

if [ -z "${SETTLE_OWN_NETWORK:-}" ]; then
  if [ ! -d "$root" ]; then
    new_debian trixie "$root.new" wine,wine64,mingw-w64-common
    mv "$root.new" "$root"
  fi
  patch_wine
  [ -n "${BUILT:-}" ] || scripts/windows.sh
  # Older versions of MinGW lack most of these headers.
  cp "${BUILT:-bin/windows}/settle.exe" "$root"/usr/share/mingw-w64/include/uiautomation*.h "$root/srv"
  cc=x86_64-w64-mingw32-gcc
  $cc -I "$root/srv" -o "$root/srv/client.exe" $uia/testdata/client.c -lole32 -loleaut32 -luuid
  $cc -I "$root/srv" -shared -o "$root/srv/patterns.dll" $uia/testdata/patterns.c -loleaut32 -luuid
  GOOS=windows GOARCH=amd64 CGO_ENABLED=1 CC=$cc go test -c -trimpath -vet=off -tags wine -o "$root/srv/patterns.exe" $uia
fi
own_network scripts/reader_wine.sh

start_screen 1280x800 -extension GLX -nolisten unix
# shellcheck disable=SC2016 # the inner shell fills them in
in_debian=(unshare --mount sh -c 'mount -t proc proc "$0/proc" && exec chroot "$0" "$@"' "$root"
  env -i -C /srv PATH=/usr/bin HOME=/root LANG=C.UTF-8 "DISPLAY=$DISPLAY" 'WINEDEBUG=-all,fixme+uiautomation'
  'WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe=')
wine() { "${in_debian[@]}" wine "$@" >>"$work/wine.log" 2>&1; }
trap '"${in_debian[@]}" wineserver --kill || true; clean_up' EXIT

find_window() { app_window=$(xdotool search --onlyvisible --name Settle 2>/dev/null | tail -n 1) && [ -n "$app_window" ]; }

# open_window FLAG… starts Settle again, on an empty folder.
open_window() {
  [ -z "$app_pid" ] || close_app
  until_true 20 not find_window
  rm -rf "$work/asks" "$root/srv/data"
  mkfifo "$work/asks"
  exec 9<>"$work/asks"
  asked=0
  "${in_debian[@]}" wine settle.exe --answer --data data --size 1200x740 "$@" <"$work/asks" >"$app_log" 2>&1 8<&- 9<&- &
  app_pid=$!
  until_true 60 find_window || fail 'no window came'
  xdotool windowfocus --sync "$app_window"
  still
}

start_client() {
  end_process "${client_pid:-}"
  "${in_debian[@]}" wine client.exe <"$work/commands" >>"$work/client.log" 2>"$work/client-errors.log" 8<&- 9<&- &
  client_pid=$!
}
printed() { grep -qE "$1" "$work/client.log"; }
prints() { until_true 120 printed "$1"; } # Wine takes seconds to list a page
ask() {
  : >"$work/client.log"
  echo "$1" >&8
  if prints '^done'; then return; fi
  heard # fails first if the window has stopped too
  fail "the window still works, but the client did not finish \"$1\": $(tail -n 3 "$work/client.log")"
}
described() { ask list && printed '^element Button: Set up a new system'; }
tab_to() {
  for _ in $(seq 30); do
    : >"$work/client.log"
    press Tab
    prints '^focus' || return
    if printed "^focus $1"; then return; fi
  done
  return 1
}
policy='HKLM\Software\Policies\Settle'

wine wineboot
wine reg delete "$policy" /f || true # from an earlier run
wine reg delete 'HKCU\Control Panel\Accessibility\Blind Access' /f || true
mkfifo "$work/commands"
exec 8<>"$work/commands"
start_client

say 'Called directly'
check 'patterns, text ranges and reference counts are right' wine patterns.exe

say 'Turning it on'
open_window
check 'without a screen reader, nothing is described' not described
ask narrator
ask switch
check "Narrator's mutex turns it on when the window returns to the front" until_true 20 described
wine reg add "$policy" /v ScreenReader /t REG_DWORD /d 0 /f
open_window
check 'the policy turns it off' not described
start_client
open_window --screen-reader on
check 'the option turns it on' described
wine reg delete "$policy" /f
start_client
ask flag
open_window
check "Windows' screen reader flag turns it on" described

say 'From a second process'
ask keep
ask follow
check 'each Tab raises a focus event' tab_to 'Button: Set up a new system'
press Return
check 'a field is named' prints '^focus Edit: \w'
check 'the new page is announced' until_true 20 grep -q 'UiaRaiseNotificationEvent.*Set up' "$app_log"
ask kept
check 'an element that has gone gives nothing' printed '^kept (error|Other:  \|)' # Wine hides the error
press Return
still
ask list
check 'a field gives its error' printed '^element Edit: .* \| Error: '
check 'a searchable list is named' tab_to 'ComboBox: \w'
type_text 'Royal Surrey'
check 'its highlighted option gets the focus' prints '^focus ListItem: Royal Surrey'
press Return ctrl+r
still
ask list
check 'a dialog gives its text' printed '^element Window: Read this page \| Use the up and down'
ask hang
press Down Down Down Escape
still
kill -STOP "$client_pid"
press Tab Tab Tab
check 'the window works while the reader hangs' heard
kill -KILL "$client_pid"
end_process "$client_pid"
press Tab Tab Tab
check 'and after the reader has crashed' heard
close_app
say 'UI Automation works as far as Wine can show.'
