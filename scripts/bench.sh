#!/usr/bin/env bash
# Measures and writes docs/bench.md: the Go benchmarks behind its table, and the
# desktop on a virtual screen with 100,000 rooms and about 1,000,000 nights.
#
#   RUNS=3 OUT=docs/bench.md scripts/bench.sh
#
#   DATA=FOLDER NOW=TIME scripts/bench.sh    measures the desktop on a rehearsal
#   system of your own instead
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/xvfb.sh
. scripts/xvfb.sh

runs=${RUNS:-3}
out=${OUT:-docs/bench.md}
first_release=18bda42
raw=$work/bench.txt
load=$(cut -d ' ' -f 1 /proc/loadavg)

# record COMMAND… runs benchmarks and keeps their output, which is shown only if they fail.
record() {
  "$@" >"$work/last.txt" 2>&1 || fail "$* failed: $(tail -n 20 "$work/last.txt")"
  grep -q '^Benchmark' "$work/last.txt" || fail "$* ran no benchmark"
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

data=${DATA:-$work/large} now=${NOW:-2026-11-02T10:00:00Z}
SETTLE_BENCH_FOLDER=$work/large measure marketplace/sqlite 'AtSize/^(search|nights)'
measure marketplace/sqlite 'Benchmark(Act|Import|Match)$'
measure marketplace/sqlite 'BenchmarkReplies$' -benchtime 1x
measure marketplace/match 'BenchmarkSmallCohorts$' -count 1 -benchtime 400x
measure marketplace/sqlite 'BenchmarkRebuild$' -count 1 -benchtime "${runs}x"
measure marketplace/cohort 'BenchmarkPropose$'
measure marketplace/assign 'BenchmarkAssign$' -count 1 -benchtime 1s
measure internal/painter 'BenchmarkScroll$' -benchtime 2s
measure bench/home 'BenchmarkHome$' -count 1 -benchtime 9x
measure bench/safety 'BenchmarkSafety$' -count 1 -benchtime 25x
SETTLE_BENCH_MEMBERS=$work/members measure bench/members 'Members/(join|lead|commands)' -count 1 -benchtime 25x
SETTLE_BENCH_MEMBERS=$work/members measure bench/members 'Members/import' -count 1 -benchtime "${runs}x"
SETTLE_BENCH_MEMBERS=$work/members measure bench/node 'BenchmarkNode$' -count 1 -benchtime 1x
measure app/replication 'Benchmark(Share|Act)$'
SETTLE_ENTRIES=50000 SETTLE_SECONDS=15 measure app/replication 'Benchmark(CatchUpLong|FiftyStores)$' -count 1 -benchtime 1x
if git cat-file -e "$first_release^{commit}" 2>/dev/null; then
  compare_catch_up
fi
(measure bench/peers NATS) || say "Continuing without NATS."
(measure bench/peers Rqlite -count 1) || say "Continuing without rqlite."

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

# The first start reads from a cold disk and is left out.
for ((i = 0; i <= runs; i++)); do first_paint >>"$work/paints"; done
sed -i 1d "$work/paints"
paint=$(median "$work/paints")

memory() { awk '/^VmRSS/ { printf "%.0f", $2 / 1024 }' "/proc/$app_pid/status"; }

# frames FILE: the wheel turns by 300 notches in about five seconds over the
# list; what is painted a second goes to FILE. Down and up again by turns.
turn=5
frames() {
  "$work/frames" "$work/Xvfb_screen0" 6 500 400 350 >>"$1" &
  local counting=$!
  xdotool click --repeat 300 --delay 15 "$turn"
  wait "$counting"
  turn=$((9 - turn))
}

open_app "$PWD/bin/settle" --data "$data" --now "$now"
home=$(memory)
close_app

open_app "$PWD/bin/settle" --data "$data" --now "$now" --route 'bookings?view=list&state=any'
move 800 600
for ((i = 0; i < runs; i++)); do frames "$work/plain"; done
turn=5
close_app

open_app "$PWD/bin/settle" --data "$data" --now "$now" --route find
fresh=$(memory)
move 800 600
frames "$work/loading"
frames "$work/photos" && : >"$work/photos" # back up: what is loaded now is measured
for ((i = 0; i < runs; i++)); do frames "$work/photos"; done
turn=5
for ((i = 0; i < 6; i++)); do xdotool click --repeat 300 --delay 15 5; done
scrolled=$(memory)
close_app

medians=$work/medians.txt
awk -f scripts/medians.awk "$raw" >"$medians"

# figure NAME UNIT prints the greatest median of the benchmarks whose names
# match, or "not run".
figure() {
  awk -F '\t' -v name="$1" -v unit="$2" '
    $2 ~ "^" name "$" && $3 == unit && (!seen || $4 > most) { most = $4; seen = 1 }
    END { if (seen) printf (most < 10 ? "%.1f" : "%.0f"), most; else printf "not run" }' "$medians"
}
seconds() {
  awk -F '\t' -v name="$1" '$2 == name && $3 == "ns/op" { printf "%.2g s", $4 / 1e9; seen = 1 } END { if (!seen) printf "not run" }' "$medians"
}
hundredths() { printf '%s ms p50, %s ms p99' "$(figure "$1" p50-ms)" "$(figure "$1" p99-ms)"; }
# number NAME UNIT is the median of one benchmark.
number() {
  awk -F '\t' -v name="$1" -v unit="$2" '
    $2 == name && $3 == unit { value = $4 }
    END { if (value == "") printf "not run"; else printf (value < 1000 ? "%.3g" : "%.0f"), value }' "$medians"
}
milliseconds() { number "$1" ns/op | awk '{ if ($1 + 0) printf "%.3g", $1 / 1e6; else print }'; }
against_first() {
  awk -v new="$(number SameLog "$1")" -v old="$(number FirstSameLog "$1")" \
    'BEGIN { if (old + 0 > 0) printf "%.2f", new / old; else printf "not run" }'
}
commands() { printf '%s · %s · %s ms' "$(figure Home/commands "$1-status-ms")" "$(figure Home/commands "$1-today-ms")" "$(figure Home/commands "$1-gaps-ms")"; }
reloads() { printf '%s · %s · %s ms' "$(figure "Home/$1-home" p50-ms)" "$(figure "Home/$1-gaps" p50-ms)" "$(figure "Home/$1-list" p50-ms)"; }
with_safety() { printf '%s · %s times' "$(number "Safety/3/$1" times)" "$(number "Safety/40/$1" times)"; }
by_members() { printf '%s · %s ms: %s times' "$(number "Members/$1" "$2-200-ms")" "$(number "Members/$1" "$2-2000-ms")" "$(number "Members/$1" "$2-times")"; }
spread() { printf '%s ms p50, %s ms p95' "$(figure "$1" p50-ms)" "$(figure "$1" p95-ms)"; }
act() {
  awk -F '\t' -v name="$1" '
    $2 ~ name && $3 ~ /^µs\/p/ && $4 > most[$3] { most[$3] = $4 }
    END { printf "%.2f ms p50, %.1f ms p99", most["µs/p50"] / 1000, most["µs/p99"] / 1000 }' "$medians"
}

{
  cat <<'END'
# How fast it is

Written by `make bench`; do not edit. Figures are medians of several runs, except that the rebuild is a mean, and the long
catch-up, the fifty machines and rqlite run once. p50, p95 and p99 are taken within a run.
The aims were set on two cores of an AMD EPYC. A slower processor misses some times and rates, so compare the ratios.
[Large systems](scale.md#aims-that-are-not-met) explains the misses that have been profiled.

END
  printf 'Measured on %s, %s cores, %s, %s, on %s. Load average at the start and the end: %s and %s.\n\n' \
    "$(awk -F ': ' '/^cpu: /{ sub(/ +$/, "", $2); print $2; exit }' "$raw")" "$(nproc)" "$(go env GOOS)" "$(go env GOVERSION)" "$(date -u +'%-d %B %Y')" \
    "$load" "$(cut -d ' ' -f 1 /proc/loadavg)"
  printf '| what | aim, at most | measured |\n| --- | --- | --- |\n'
  printf '| search: free rooms for dates, near a place, with features, first 50, at 100,000 rooms and 36,000 stays (about 1,000,000 nights) | 5 ms p50, 10 ms p95 | %s |\n' "$(spread AtSize/search_near)"
  printf '| the same search, the cheapest anywhere | the same | %s |\n' "$(spread AtSize/search_cheapest)"
  printf '| the same search where nothing matches, the slowest of its kinds | the same | %s |\n' "$(spread 'AtSize/search_hopeless_.*')"
  printf '| one act, command to appended, folded and committed, without the flush | 2 ms p50, 5 ms p99 | %s |\n' "$(act 'Act/.*flush=false')"
  printf '| one act with the flush | – | %s |\n' "$(act 'Act/.*flush=true')"
  printf '| import of 438 rooms with about 3,400 ranges | 1 s | %s |\n' "$(seconds Import)"
  printf '| previewing and saving 600 replies, against 60 | 12 times | %s s: %s times |\n' "$(number Replies s-600)" "$(number Replies times)"
  printf '| processor time of status · today · gaps with 2,400 arrivals; gaps decrypts about 840 names | 5 times status | %s |\n' "$(commands new)"
  printf '| the same after ten finished years, with 24,000 more arrivals and 8,000 stays | 1.5 times the row above | %s |\n' "$(commands old)"
  printf '| the same with all 2,400 journeys started and 400 bookings | – | %s |\n' "$(commands begun)"
  printf '| Home · Gaps · All arrivals after a change, with 2,400 arrivals: query and layout, without painting | 100 ms | %s |\n' "$(reloads new)"
  printf '| the same with all 2,400 journeys started and 400 bookings | 100 ms | %s |\n' "$(reloads begun)"
  for role in host lead registrar; do
    printf '| processor time for a new host, on the computer of a %s, with 200 · 2,000 members | 3 times | %s |\n' "$role" "$(by_members join "$role")"
    printf '| the same for a new lead | 3 times | %s |\n' "$(by_members lead "$role")"
  done
  printf '| processor time of status with 200 · 2,000 members | 3 times | %s |\n' "$(by_members commands status)"
  printf '| importing 200 people with invitations, against without, with 200 · 2,000 members | 2 times | %s · %s times |\n' \
    "$(number Members/import inviting-200-times)" "$(number Members/import inviting-2000-times)"
  printf '| a proposal for 240 people and 800 rooms | 2 s | %s |\n' "$(seconds Propose)"
  printf '| its cost at worst: over the lower bound · over exact search, in 200 cases of 14 people | 2 %% | %s %% · %s %% |\n' \
    "$(figure 'Assign/240.*' %over-bound)" "$(figure Assign/exact %over-optimum)"
  printf '| processor time of a search among 800 rooms with 50 stops, their incidents and 5,000 sets of answers, against none: 3 leads · 40 leads | 1.2 times | %s |\n' "$(with_safety search)"
  printf '| the same for a proposal for 24 of 240 people who are waiting, including reading the store | 1.2 times | %s |\n' "$(with_safety propose)"
  printf '| the same for settlectl search rooms, then for place --dry-run, each in a new process | 1.2 times | %s; %s |\n' \
    "$(with_safety cold-search)" "$(with_safety cold-place)"
  printf '| buddies · pickups for 240 arrivals from 1,000 offers, including reading the store | 1 s | %s · %s |\n' \
    "$(seconds Match/buddy)" "$(seconds Match/pickup)"
  printf '| people matched in 400 small cohorts, as a share of what trying every assignment finds | 100 %% | %s %% |\n' \
    "$(number SmallCohorts %of-exact)"
  printf '| rebuild of %s entries from the log alone | 2 s for 100,000 | %s |\n' \
    "$(awk -F '\t' '$2 == "Rebuild" && $3 == "entries" { print $4 }' "$medians")" "$(seconds Rebuild)"
  printf '| nights by month, over about 1,000,000 nights | 100 ms | %s |\n' "$(spread AtSize/nights_by_month)"
  printf '| nights by month, both organisations, area and staff group | 100 ms | %s |\n' "$(spread AtSize/nights_by_all)"
  printf '| desktop: first paint, warm | 500 ms | %s ms |\n' "$paint"
  printf '| desktop: memory at first paint, on Home and on Find | 250 MiB | %s MiB, %s MiB |\n' "$home" "$fresh"
  printf '| desktop: memory after long scrolling over photos | 350 MiB | %s MiB |\n' "$scrolled"
  printf '| desktop: scrolling 36,000 plain rows | at least 50 frames a second | %s |\n' "$(median "$work/plain")"
  printf '| desktop: scrolling rows with photos | at least 40 frames a second | %s; %s on the first way down, while photos are being read |\n' \
    "$(median "$work/photos")" "$(median "$work/loading")"
  printf '| the painter for Windows: one frame of scrolling rooms with photos at 1910 × 1040 · with the software painter of Fyne | 12 ms | %s ms · %s ms |\n' \
    "$(milliseconds Scroll/ours)" "$(milliseconds Scroll/fyne)"
  printf '| a machine that has just joined catches up over loopback: %s entries, admitted, verified, folded, on disk | 0.5 s | %s |\n' \
    "$(number Share/catch-up entries)" "$(seconds Share/catch-up)"
  printf '| the same on one log, in turn: this version · the [preview](upgrading.md#find-your-version) (%s) | 1.1 times | %s · %s: %s times (processor time: %s times) |\n' \
    "$first_release" "$(seconds SameLog)" "$(seconds FirstSameLog)" "$(against_first ns/op)" "$(against_first cpu-s)"
  printf '| of others, 20,000: NATS mirror · flushing always · rqlite, with the start of its process | – | %s · %s · %s (start: %s s) |\n' \
    "$(seconds NATS/catch-up/flush=false)" "$(seconds NATS/catch-up/flush=true)" "$(seconds Rqlite/catch-up)" "$(figure Rqlite/catch-up start-s)"
  printf '| an act on one machine, answered by a query on another | 5 ms p50, 50 ms p99 | %s |\n' "$(hundredths Act)"
  printf '| of others: NATS mirror · flushing always · rqlite | – | %s · %s · %s |\n' \
    "$(hundredths NATS/act/flush=false/mirror)" "$(hundredths NATS/act/flush=true/mirror)" "$(hundredths Rqlite/act)"
  printf '| fifty machines in one process, each with its store: cold join · acts that reach all, for 15 seconds | 15 s · 300 a second, 100 %% | %s s · %s a second, %s %% |\n' \
    "$(figure FiftyStores join-s)" "$(number FiftyStores 'acts/s')" "$(number FiftyStores '%delivered')"
  printf '| one node in a system of 2,000 members: most memory with 1,000 computers | 250 MiB | %s MiB |\n' "$(number Node peak-MiB)"
  printf '| its processor time for one change, with 127 · 1,000 computers | 8 times | %s · %s ms: %s times |\n' \
    "$(number Node few-cpu-ms)" "$(number Node many-cpu-ms)" "$(number Node times)"
  printf '| until all 1,000 have a change, the slowest of 10 | 2 s | %s s |\n' "$(number Node many-slowest-s)"
  printf '| until all have caught up from one address: when they start · when the node restarts | 300 s | %s · %s s |\n' \
    "$(number Node monday-s)" "$(number Node restart-s)"
  printf '| catch-up of %s entries: memory of both sides · µs an entry in the first and the last tenth | 64 MiB each · the same | %s MiB · %s, %s |\n' \
    "$(number CatchUpLong/both entries)" "$(number CatchUpLong/both MiB/peak)" "$(number CatchUpLong/both µs/first)" "$(number CatchUpLong/both µs/last)"
  printf '| bytes on the wire for each byte of entries | 1.1 | %s |\n' "$(number CatchUpLong/both wire/entry-bytes)"
  printf '| bundle of %s entries: saved · imported · imported again, which changes nothing | 1 s | %s s · %s s · %s s |\n' \
    "$(number Share/bundle entries)" "$(number Share/bundle export-s)" "$(number Share/bundle import-s)" "$(number Share/bundle again-s)"
  cat <<'END'

Both ends of a catch-up, and all fifty machines, share the two cores. bench/peers says what the others are and do not do.
The desktop runs in a window of 1280 × 800 on a virtual screen. It is rendered in software, on the same cores. A separate
tool counts frames: it samples the screen's memory 500 times a second while the wheel turns 66 notches a second. Memory is
the resident size, including about 70 MiB for software rendering. A virtual machine's disk may acknowledge a flush before
it is durable. The system of 100,000 rooms is written directly as the projections that its log would give.
Those of 200 and 2,000 members are built with real commands: see [large systems](scale.md).
Compare two trees within minutes: a virtual machine's speed changes by half from one quarter of an hour to the next.

## Separate measurements

`make bench` does not repeat these. Profile a catch-up with `go test ./app/replication -run '^$' -bench SameLog -cpuprofile FILE`.

A catch-up spends about 45 % of its processor time in the receiver's single writer, mostly inserting rows. Folding, verifying
and compressing take about 9 % each. A NATS mirror only stores the bytes. Working out each arrival's gaps, which the
preview did not do, takes about 5 %. Without the fast decoder of facts (sync/oplog/exact.go), a catch-up takes 14 % more.

`settlectl gaps` spends half its time or more decrypting the names that it prints. Each needs one X25519 multiplication, and
keeping decrypted names on disk would undo their encryption. The window keeps them in memory.

Measured, and not worth it:

- Verifying during the previous write: 7 % slower. Inserting on another goroutine: no gain. More threads: 9 to 20 % slower.
- A heap two to four times as large: 5 to 9 % faster, for 1.5 to 2 times the memory or more.
- Profile-guided builds, SQLite with -O3, 8 KiB pages: 3 % at most.
- Folds that yield to the writer: fifty stores fall from 200 acts a second to 42.
- A 32 MiB write-ahead log at all times: 31 acts a second instead of 75 on a busy disk.
- Seals without the writer's own ring: 5 to 10 % more acts, but what they hold could be lost.
- Sorting rooms by id as they are read: 79 ms instead of 1.7 for a late page of 100,000.
END
} >"$work/bench.md"
cp "$work/bench.md" "$out"
say "Written to $out in $SECONDS s"
