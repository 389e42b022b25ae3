#!/usr/bin/env bash
# Measures and writes docs/bench.md: the Go benchmarks behind its table, and the
# desktop on a virtual screen with 100,000 rooms and about 1,000,000 nights.
#
#   RUNS=3 OUT=docs/bench.md scripts/bench.sh
#
#   TRIAL=FOLDER scripts/bench.sh    adds the rows that need the trial lists
#
#   DATA=FOLDER NOW=TIME scripts/bench.sh    measures the desktop on a rehearsal
#   system of your own instead
#
# The output so far is in bin/bench.txt. After a failure the other benchmarks still run,
# and the incomplete page is left in bin/bench.md.
set -euo pipefail
[ -z "${TRIAL:-}" ] || TRIAL=$(cd "$TRIAL" && pwd)
cd "$(dirname "$0")/.."
# shellcheck source=scripts/xvfb.sh
. scripts/xvfb.sh

runs=${RUNS:-3}
out=${OUT:-docs/bench.md}
first_release=18bda42
release_0_2=da9b853
raw=bin/bench.txt
failed=0
load=$(cut -d ' ' -f 1 /proc/loadavg)

# write_page runs however the script ends.
write_page() {
  local machine
  machine="$(awk -F ': ' '/^cpu: /{ sub(/ +$/, "", $2); print $2; exit }' "$raw"), $(nproc) cores, $(go env GOOS), $(go env GOVERSION)"
  machine+=", on $(date -u +'%-d %B %Y') (load average $load to $(cut -d ' ' -f 1 /proc/loadavg))"
  awk -f scripts/medians.awk "$raw" >bin/bench.tsv
  awk -v machine="$machine" -f scripts/bench_page.awk bin/bench.tsv scripts/bench_page.txt >bin/bench.md
}
mkdir -p bin
: >"$raw"
trap 'clean_up; write_page; say "Not complete. The figures so far are in bin/bench.md and $raw."' EXIT

# record COMMAND… runs benchmarks and keeps their output, which is shown only if they fail.
record() {
  if ! "$@" >"$work/last.txt" 2>&1 || ! grep -q '^Benchmark' "$work/last.txt"; then
    say "FAILED: $*: $(tail -n 20 "$work/last.txt")"
    failed=1
  fi
  sed "s/^Benchmark/&${label:-}/" "$work/last.txt" >>"$raw"
}

# measure FOLDER PATTERN [FLAG…] runs the benchmarks of one package.
measure() {
  say "$SECONDS s: $1 $2"
  record go test -C "$1" -vet=off -run '^$' -bench "$2" -count "$runs" -benchtime 0.5s -timeout 30m "${@:3}"
}

# compare_catch_up lets the first release write a log, then both versions fetch it in turn.
compare_catch_up() {
  local old=.bin/$first_release i # a fixed path keeps its build in Go's cache
  local flags=(-test.run '^$' -test.bench SameLog -test.benchtime 2x)
  say "$SECONDS s: catch-up beside $first_release"
  mkdir -p "$old"
  git archive "$first_release" | tar -x -C "$old"
  cp app/replication/bench_samelog_test.go "$old/app/replication"
  go test -C "$old" -vet=off -c -o "$work/old.test" ./app/replication
  rm -r "$old"
  go test -vet=off -c -o "$work/new.test" ./app/replication
  for ((i = 0; i < 3 * runs; i++)); do
    label=First record env SETTLE_BENCH_LOG="$work/log" "$work/old.test" "${flags[@]}"
    record env SETTLE_BENCH_LOG="$work/log" "$work/new.test" "${flags[@]}"
  done
}

# measure_growth also builds version 0.2.0, if the trial lists and that commit are here.
measure_growth() {
  local old=${OLD_SETTLECTL:-$PWD/.bin/settlectl-$release_0_2}
  if [ -n "${TRIAL:-}" ] && [ ! -x "$old" ] && git cat-file -e "$release_0_2^{commit}" 2>/dev/null; then
    git archive --prefix=source/ "$release_0_2" | tar -x -C "$work"
    go build -C "$work/source" -o "$old" ./app/settlectl
  fi
  [ -x "$old" ] || old=
  OLD_SETTLECTL=$old measure bench/growth 'BenchmarkGrowth$' -count 1 -benchtime 7x
}

data=${DATA:-$work/large} now=${NOW:-2026-11-02T10:00:00Z}
SETTLE_BENCH_FOLDER=$work/large measure marketplace/sqlite 'AtSize/^(search|nights)'
measure marketplace/sqlite 'Benchmark(Act|Import|Match)$'
measure marketplace/sqlite 'BenchmarkReplies$' -benchtime 1x
measure marketplace/sqlite 'BenchmarkLetterSpace$' -count 1 -benchtime 1x
measure app/internal/records 'BenchmarkImportStays$' -benchtime 1x
measure marketplace/intake/internal/shadowlist 'BenchmarkRead$' -benchtime 1x
measure app/settlectl 'BenchmarkDemo$' -benchtime 1x
measure_growth
measure marketplace/match 'BenchmarkSmallCohorts$' -count 1 -benchtime 400x
measure marketplace/sqlite 'BenchmarkRebuild$' -count 1 -benchtime "${runs}x"
measure marketplace/cohort 'BenchmarkPropose$'
measure marketplace/assign 'BenchmarkAssign$' -count 1 -benchtime 1s
measure internal/painter 'BenchmarkScroll$' -benchtime 2s
measure bench/home 'Benchmark(Home|Notes)$' -count 1 -benchtime 9x
SETTLE_BENCH_CHART=$work/chart measure bench/home 'BenchmarkChart$' -count 1 -benchtime 21x
measure bench/safety 'BenchmarkSafety$' -count 1 -benchtime 25x
SETTLE_BENCH_MEMBERS=$work/members measure bench/members 'Members/(join|lead|commands)' -count 1 -benchtime 25x
SETTLE_BENCH_MEMBERS=$work/members measure bench/members 'Members/import' -count 1 -benchtime "${runs}x"
SETTLE_BENCH_MEMBERS=$work/members measure bench/node 'BenchmarkNode$' -count 1 -benchtime 1x
measure app/replication 'Benchmark(Share|Act)$'
SETTLE_ENTRIES=50000 SETTLE_SECONDS=15 measure app/replication 'Benchmark(CatchUpLong|FiftyStores)$' -count 1 -benchtime 1x
measure app/internal/folder 'BenchmarkFolder$' -count 1 -benchtime 1x
if git cat-file -e "$first_release^{commit}" 2>/dev/null; then
  compare_catch_up
fi
# The page is complete without these two, so their subshells discard a failure.
(measure bench/peers NATS)
(measure bench/peers Rqlite -count 1)

say "$SECONDS s: the desktop"
go build -tags migrated_fynedo -o bin/settle .
go build -o "$work/frames" ./scripts/frames

# The screen is kept in a file too, which scripts/frames reads.
Xvfb() { exec Xvfb -fbdir "$work" "$@"; }
start_screen 1280x800
mkdir -p "$work/home"

settle() {
  env -u DBUS_SESSION_BUS_ADDRESS HOME="$work/home" LANG=en_GB.UTF-8 FYNE_SCALE=1 \
    timeout 60 bin/settle --data "$data" --now "$now" "$@" 2>"$app_log"
}

# first_paint prints the milliseconds to first paint that the desktop reports.
first_paint() {
  local told
  told=$(settle --exit-after-paint | grep -Eo '[0-9]+(\.[0-9]+)?' | tail -n 1 || true)
  [ -n "$told" ] || fail "the desktop did not say when it painted first"
  printf '%s\n' "$told"
}

# median prints the median of the numbers in a file.
median() { sort -n "$1" | awk '{ v[NR] = $1 } END { printf "%.4g\n", (v[int((NR + 1) / 2)] + v[int((NR + 2) / 2)]) / 2 }'; }

# figure METRIC VALUE keeps a figure of the desktop.
figure() { printf 'BenchmarkDesktop 1 %s %s\n' "$2" "$1" >>"$raw"; }

# The first start reads from a cold disk and is left out.
for ((i = 0; i <= runs; i++)); do first_paint >>"$work/paints"; done
sed -i 1d "$work/paints"
figure paint-ms "$(median "$work/paints")"

memory() { awk '/^VmRSS/ { printf "%.0f", $2 / 1024 }' "/proc/$app_pid/status"; }

# frames FILE [LEFT]: the wheel turns by 300 notches in about five seconds over the
# list; what is painted a second goes to FILE. Down and up again by turns.
turn=5
frames() {
  "$work/frames" "$work/Xvfb_screen0" 6 "${2:-500}" 400 350 >>"$1" &
  local counting=$!
  xdotool click --repeat 300 --delay 15 "$turn"
  wait "$counting"
  turn=$((9 - turn))
}

open_app "$PWD/bin/settle" --data "$data" --now "$now"
figure home-MiB "$(memory)"
close_app

open_app "$PWD/bin/settle" --data "$data" --now "$now" --route 'bookings?view=list&state=any'
move 800 600
for ((i = 0; i < runs; i++)); do frames "$work/plain"; done
figure plain-fps "$(median "$work/plain")"
turn=5
close_app

open_app "$PWD/bin/settle" --data "$work/chart" --now 2037-01-06T09:00:00Z --route bookings
click 400 215 # the first person who needs a bed
move 800 600
for ((i = 0; i < runs; i++)); do frames "$work/weeks" 290; done
figure chart-fps "$(median "$work/weeks")"
turn=5
close_app

open_app "$PWD/bin/settle" --data "$data" --now "$now" --route find
figure find-MiB "$(memory)"
move 800 600
frames "$work/loading"
figure loading-fps "$(median "$work/loading")"
frames "$work/photos" && : >"$work/photos" # back up: what is loaded now is measured
for ((i = 0; i < runs; i++)); do frames "$work/photos"; done
figure photos-fps "$(median "$work/photos")"
turn=5
for ((i = 0; i < 6; i++)); do xdotool click --repeat 300 --delay 15 5; done
figure scrolled-MiB "$(memory)"
close_app

[ "$failed" = 0 ] || exit 1
trap clean_up EXIT
write_page
cp bin/bench.md "$out"
say "Written to $out in $SECONDS s. Every figure is in bin/bench.tsv."
