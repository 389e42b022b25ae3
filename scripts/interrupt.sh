#!/usr/bin/env bash
# Upgrades a data folder of 0.12.0, then moves its recovery file, with a kill or a full disk at each file operation. After
# each fault the records must be whole, and a backup must open on another computer.
#
#   scripts/interrupt.sh SETTLECTL_OF_0.12.0
#
# SETTLECTL names the new program. Default: bin/settlectl. TRIES limits the faults of each type. Default: 25.
set -euo pipefail

old=$(realpath "${1:?Name the settlectl of 0.12.0.}")
new=$(realpath "${SETTLECTL:-$(dirname "$0")/../bin/settlectl}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export SETTLE_KEYRING=off GOMAXPROCS=1 # strace counts each thread's calls apart
shopt -s nullglob
exec </dev/null

recovery='recovery-key-keep-apart.txt'
fault='no fault'
fail() { printf 'FAILED after %s: %s\n' "$fault" "$*" >&2; exit 1; }

# on PROGRAM FOLDER DAY ARGUMENT… runs a command on a day of one March.
on() { "$1" --data "now/$2" --now "2037-03-0$3T09:00:00Z" "${@:4}" 2>err.txt || fail "${*:4}: $(cat err.txt)"; }
guests() { on "$1" "$2" 9 --json arrivals | jq -c '[.[].name] | sort'; }
keep() { cp -a now "$1"; }
return_to() { rm -rf now && cp -a "$1" now; }

set_up() {
  mkdir -p now/drive now/stick safe
  on "$old" data 1 found --system 'Riverside' --org RA2 --person 'Ann Example' --rehearsal
  on "$old" data 1 backup --folder "$work/now/drive"
  local day=1
  for name in Ada Bea Chi; do
    day=$((day + 1))
    printf 'First name,Last name,Arrival date,Trust\n%s,Obi,2037-04-2%s,RA2\n' "$name" "$day" >list.csv
    on "$old" data "$day" import arrivals list.csv
  done
  echo 'a long invented passphrase' >passphrase.txt
  on "$old" data 4 passphrase set --passphrase-file passphrase.txt
  export SETTLE_PASSPHRASE_FILE=$work/passphrase.txt
  cp "now/data/$recovery" safe/
}

is_moved() { cmp -s "now/stick/$recovery" "safe/$recovery"; }

check() {
  local waiting=(now/data/*recovery-key*.txt) plain=(now/drive/*/*.db) backups=(now/drive/*/*.db now/drive/*/*.backup)
  is_moved || ((${#waiting[@]} > 0)) || fail 'the recovery file is lost'
  is_moved || ((${#plain[@]} > 0)) || fail 'the last old backup has gone before the recovery file was moved'
  SETTLE_PASSPHRASE_FILE='' on "$new" other 9 restore "${backups[-1]}" --recovery "safe/$recovery"
  [ "$(SETTLE_PASSPHRASE_FILE='' guests "$new" other)" = "$expected" ] || fail 'the latest backup lacks records'

  ((${#waiting[@]} == 0)) || on "$new" data 6 backup --move-recovery now/stick
  is_moved || fail 'the recovery file that was moved is not the original'
  on "$new" data 7 verify
  [ "$(guests "$new" data)" = "$expected" ] || fail 'the data folder lacks records'
  local left=(now/drive/*/*.db now/data/*recovery-key* now/data/snapshot.db*)
  ((${#left[@]} == 0)) || fail "these are left: ${left[*]}"
}

# traced CALLS [STRACE OPTION…] runs the step, which may fail.
traced() {
  strace -f -o trace.txt -e "trace=$1" "${@:2}" "$new" --data now/data --now 2037-03-05T09:00:00Z "${step[@]}" || true
} >/dev/null 2>&1

# interrupt START CALLS FAULT spreads faults over the calls that the step makes. A full disk stays full.
interrupt() {
  local total stride at onwards=+ injected=0
  [ "$3" = error=ENOSPC ] || onwards=
  return_to "$1"
  traced "$2"
  total=$(grep -cE '^[0-9]+ +\w+\(' trace.txt || true)
  stride=$((total / ${TRIES:-25} + 1))
  for ((at = 1; at <= total; at += stride)); do
    fault="$3 at call $at of $2, in ${step[*]}"
    return_to "$1"
    traced "$2" -e "inject=$2:$3:when=$at$onwards"
    grep -qE 'INJECTED|killed by' trace.txt || continue
    check >/dev/null
    injected=$((injected + 1))
  done
  printf '  %s: %d of %s at %s\n' "${step[*]}" "$injected" "$3" "$2"
  survived=$((survived + injected))
}

interrupt_all() {
  for calls in rename,renameat,renameat2 unlink,unlinkat fsync,fdatasync pwrite64; do interrupt "$1" "$calls" signal=KILL; done
  for calls in write pwrite64 fsync,fdatasync; do interrupt "$1" "$calls" error=ENOSPC; done
}

set_up >/dev/null
keep before
expected=$(guests "$old" data)
[ "$(jq 'map(strings) | length' <<<"$expected")" = 3 ] || fail "0.12.0 lists these guests: $expected"
return_to before
on "$new" data 5 rooms >/dev/null
keep upgraded

survived=0
step=(rooms) # any command upgrades the folder
interrupt_all before
step=(backup --move-recovery now/stick)
interrupt_all upgraded
((survived > 0)) || fail 'strace injected nothing'
echo "Nothing was lost after $survived faults."
