#!/usr/bin/env bash
# Tries the Windows packages under Wine, on a screen without OpenGL: installs the setup, opens an invitation, books a
# bed, upgrades while the window is open and uninstalls. Then it installs, upgrades and removes the MSI,
# and uses it on a computer that deletes profiles at log-off.
#
#   BUILT=FOLDER scripts/wine.sh    tries the installers in that folder instead of building them
#   EARLIER=FOLDER                  upgrades from the last release's installers and data. Default: from this version
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/installed_job.sh
. scripts/installed_job.sh
# shellcheck source=scripts/wine_prefix.sh
. scripts/wine_prefix.sh
# shellcheck source=scripts/version.sh
. scripts/version.sh

if [ -z "${BUILT:-}" ]; then
  scripts/windows.sh
  scripts/installers.sh bin/windows
fi
BUILT=$(realpath "${BUILT:-bin/windows}")
[ -z "${EARLIER:-}" ] || EARLIER=$(realpath "$EARLIER")
export BUILT LANG=C.UTF-8
own_network scripts/wine.sh

start_screen 1280x800 -extension GLX -nolisten unix
new_prefix "$work"
trap 'wineserver --kill || true; clean_up' EXIT
drive=$WINEPREFIX/drive_c
profile=$drive/users/$(id -un)
own=$profile/AppData/Local/Programs/Settle
machine="$drive/Program Files/Settle"
files=$drive/office

office() { (cd "$files" && wine settlectl.exe --data data "$@"); }
registry_has() { wine reg query "$1" /s 2>/dev/null | grep -F "$2" >/dev/null; }
in_start_menu() { [ -n "$(find "$drive" -path '*/Start Menu/Programs/Settle.lnk')" ]; }
is_new() { [ -s "$1" ] && ! tail -c 3 "$1" | grep -qa old && grep -q "^$version" <(wine "$1" --version); }
is_old() { [ -s "$1" ] && ! is_new "$1"; }
has_booking() { [ "$(wine "$1" --json bookings | jq -r '.[0].state')" = confirmed ]; }
double_click() { wine start "$1" >>"$work/start.log" 2>&1; }
msi() { wine msiexec "$1" "$(winepath -w "$2")" /qn || [ $? = $((3010 % 256)) ]; } # 3010: finished at the next restart

find_window() {
  app_window=$(xdotool search --onlyvisible --name Settle 2>/dev/null | tail -n 1)
  [ -n "$app_window" ]
}

# start_settle PROGRAM FLAG…
start_settle() {
  rm -f "$work/asks"
  mkfifo "$work/asks"
  exec 9<>"$work/asks"
  asked=0
  : >"$app_log" # or heard could find the last run's answer
  wine "$1" --answer --theme light --size 1280x800 "${@:2}" <"$work/asks" >"$app_log" 2>&1 9<&- &
  app_pid=$!
}

open_window() {
  start_settle "$1"
  until_true 60 find_window || fail "no window came from $1"
  xdotool windowmove "$app_window" 0 0 windowfocus --sync "$app_window"
  still
}

close_window() {
  app_is_well
  wine taskkill /f /im settle.exe >/dev/null
  wait "$app_pid" || true
  app_pid=
}

# ticks FOLDER prints the processor time of a process or thread in /proc, in hundredths of a second.
ticks() { sed 's/.*) //' "$1/stat" | awk '{ print $12 + $13 }'; }

say 'SettleSetup.exe'
wine "${EARLIER:-$BUILT}/SettleSetup.exe" /S
mkdir "$files"
cp "$own/settlectl.exe" "$files"
set_up_office "$files"
wine "$BUILT/SettleSetup.exe" /S
check 'Settle is in the Start menu' in_start_menu
for program in settle settlectl; do
  check "$program.exe is version $version" is_new "$own/$program.exe"
done
cp "$own/settlectl.exe" "$files"
invite_lead
office node --listen 127.0.0.1:7946 --no-discover >"$work/node.log" 2>&1 &
printf old >>"$own/settle.exe" # so that the upgrade can be seen
open_window "$own/settle.exe"
# Unlike Windows, Wine reads only the computer's file types, so it is lent the person's.
for key in .settle Settle.File; do wine reg copy "HKCU\\Software\\Classes\\$key" "HKCR\\$key" /s /f >/dev/null; done
double_click 'C:\office\invitation.settle'
for key in .settle Settle.File; do wine reg delete "HKCR\\$key" /f >/dev/null; done
join_and_book

window_pid=$(xdotool getwindowpid "$app_window")
check "only the node listens, so a firewall would not ask about the window" test "$(ss -Hlntu | awk '{ print $1, $5 }')" = 'tcp 127.0.0.1:7946'
check 'it keeps a log' test -s "$profile/AppData/Local/Settle/settle.log"

go_to 'Find a room' # a text field has the focus there
process=/proc/$window_pid
thread=$process/task/$window_pid # it runs the window; the others watch the data and the network
process_before=$(ticks "$process")
before=$(ticks "$thread")
sleep 20
used=$(($(ticks "$thread") - before))
check "idle for 20 seconds, the window's thread used $((10 * used)) ms of processor time" test "$used" -le 10
say "  and the whole process used $((10 * ($(ticks "$process") - process_before))) ms"

check 'the setup upgrades while the window is open' wine "$BUILT/SettleSetup.exe" /S
check 'settle.exe is the new one' is_new "$own/settle.exe"
go_to Bookings
see 'Anjali Menon'
say '  the open window still works'
close_window
start_settle "$own/settle.exe" --background
heard
check 'with --background it starts without crashing' app_is_well
check 'and without a window' not find_window
wine "$own/settle.exe"
check 'and starting it again shows the window' until_true 60 find_window
uninstall() { wine "$own/uninstall.exe" /S "_?=$(winepath -w "$own")"; } # with _?= it waits, and cannot delete itself
check 'uninstalling is refused while the window is open' not uninstall
close_window
log_on='HKCU\Software\Microsoft\Windows\CurrentVersion\Run'
wine reg add "$log_on" /v Settle /d "$(winepath -w "$own/settle.exe") --background" /f >/dev/null
uninstall
check 'uninstalling removes the programs' test "$(ls "$own")" = uninstall.exe
check 'and the Start menu entry' not in_start_menu
check 'and starting at log-on' not registry_has "$log_on" settle.exe
check 'and the file type' not registry_has 'HKCU\Software\Classes' Settle.File
check 'and keeps the data' has_booking "$files/settlectl.exe"

say 'Settle.msi'
earlier_msi=${EARLIER:-$work/old}/Settle.msi
if [ -z "${EARLIER:-}" ]; then
  mkdir "$work/old"
  cp bin/windows/settle.ico "$work/old"
  msiextract -C "$work/new" "$BUILT/Settle.msi" >/dev/null
  find "$work/new" -name '*.exe' -exec cp {} "$work/old" \;
  # Windows Installer compares the versions inside the programs, so these copies are relabelled 0.1.9.
  python3 - "$work"/old/*.exe <<'END'
import pathlib, struct, sys
for path in map(pathlib.Path, sys.argv[1:]):
    program = bytearray(path.read_bytes())
    version_info = program.rindex(struct.pack("<II", 0xFEEF04BD, 0x10000))
    struct.pack_into("<HHHH", program, version_info + 8, 1, 0, 0, 9)
    path.write_bytes(program + b"old")
END
  FROM=$work/old VERSION=0.1.9 SIGN_CERT='' scripts/installers.sh "$work/old" msi
fi
earlier_version=$(msiinfo export "$earlier_msi" Property | tr -d '\r' | awk '$1 == "ProductVersion" { print $2 }')
check "version $earlier_version installs" msi /i "$earlier_msi"
check 'into Program Files' is_old "$machine/settle.exe"
check 'this version upgrades it' msi /i "$BUILT/Settle.msi"
for program in settle settlectl; do
  check "$program.exe is the new one" is_new "$machine/$program.exe"
done
apps='HKLM\Software\Microsoft\Windows\CurrentVersion\Uninstall'
environment='HKLM\System\CurrentControlSet\Control\Session Manager\Environment'
check 'only this version is listed' not registry_has "$apps" "$earlier_version"
check 'Settle is in the Start menu' in_start_menu
check 'settlectl is on the PATH' registry_has "$environment" 'Program Files\Settle'
check 'the earlier version is refused now' not msi /i "$earlier_msi"
wine "$BUILT/SettleSetup.exe" /S
check 'the setup installs nothing beside it' test ! -e "$own/settle.exe"
double_click 'C:\office\invitation.settle'
check 'a double click starts Settle' until_true 60 find_window
wine taskkill /f /im settle.exe >/dev/null
check 'it uninstalls' msi /x "$BUILT/Settle.msi"
check 'and removes the programs' test ! -e "$machine"
check 'and the PATH entry' not registry_has "$environment" 'Program Files\Settle'
check 'and keeps the data' has_booking "$files/settlectl.exe"

say 'A profile that is deleted at log-off'
passphrase='four words that last'
set_policy() { wine reg add 'HKLM\Software\Policies\Settle' /v "$1" /t "$2" /d "$3" /f >/dev/null; }
has_saved_password() { registry_has 'HKCU\Software\Wine\Credential Manager' Settle; }
log_off() {
  wineserver --kill
  wineserver --wait
  rm -rf "$profile" "$WINEPREFIX/user.reg"
  HOME=$work/home DISPLAY='' wineboot --update >>"$work/wineboot.log" 2>&1
  wineserver --wait # or the next window could join a desktop that has no display
}
office_opens() { office status >>"$work/office.log" 2>&1; }
msi /i "$BUILT/Settle.msi"
office invite --org RA2 --person 'Noor Haddad' --roles lead --address 127.0.0.1:7946 --out noor.settle >>"$work/office.log" 2>&1
rm -rf "$profile/AppData/Local/Settle"
set_policy Data REG_SZ 'C:\kept\%USERNAME%'
set_policy Passphrase REG_DWORD 1
open_window "$machine/settle.exe"
double_click 'C:\office\noor.settle'
see 'Noor Haddad'
press Return
see 'Choose a passphrase'
type_text "$passphrase"
press Tab Tab # past the button that shows it
type_text "$passphrase"
press Return
see 'colleagues contact you'
press Escape
say '  joining asks for a passphrase'
close_window
check 'so does a data folder from before the policy' not office_opens
printf '%s\n' "$passphrase" >"$files/passphrase.txt"
export SETTLE_PASSPHRASE_FILE=passphrase.txt
check 'which settlectl takes from a file' office_opens
check 'Windows has saved passwords before the log-off' has_saved_password
log_off
check 'and none after it' not has_saved_password
check 'the older folder still opens' office_opens
open_window "$machine/settle.exe"
see 'Settle is locked'
type_text "$passphrase"
press Return
go_to Bookings
see 'Anjali Menon'
say '  and so does the window'
close_window
say 'The Windows packages work under Wine.'
