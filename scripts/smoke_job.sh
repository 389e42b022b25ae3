# shellcheck shell=bash
# shellcheck disable=SC2154 # $work, $desktop, $job and $now are those of smoke.sh
# What scripts/smoke.sh does in the window after it has opened every screen,
# with mouse and keyboard alone, from an empty folder: found a system, record an
# arrival's cohort from a file, and book one a room. Each step is checked with
# settlectl. Sourced by smoke.sh; uses its $desktop, $job and expect.

# The file of the cohort lies where the file chooser begins.
mkdir -p "$work/home"
{
  printf 'ref,given_name,family_name,profession,trust_ods,work_site_postcode,arrival_airport,arrival_local,nights_wanted\n'
  for i in $(seq 1 240); do
    printf 'S%03d,Ada,Number%03d,Registered nurse,RA2,GU2 7XX,LHR,2027-%02d-%02dT06:30,28\n' "$i" "$i" $((i % 6 + 1)) $((i % 28 + 1))
  done
} >"$work/home/cohort.csv"

# What settlectl reports of the one booking.
the_booking='if length == 1 then .[0].state else length end'

# at TIME FLAG… opens the desktop on the job's folder.
at() { open_app "$desktop" --data "$job" --now "$1" --size 1280x800 --theme light "${@:2}"; }

at "$now"
press Tab Tab Tab Tab Return # past the demo, joining and offering
still
type_text 'Surrey rehearsal'
press Tab
type_text 'Ada Osei'
press Tab Return
type_text 'Royal Surrey'
press Return Tab Tab Down Tab Return # a practice system, and the further options
still
press Tab Tab space Tab space # also a host and a volunteer
press Tab Tab space # do not require approval: Ada is the only member, and cannot approve herself as a host
bottom
press_green 'send the form'
expect 'founded a system' 1 'length' members
see 'Who guests can call'

# Offer a room: where it is and what it costs.
go_to 'Offer a room for a host'
press Tab # it is her own
type_text '07700 900101'
press Tab Tab
type_text '12 Example Road, Guildford'
press Tab
type_text 'GU2 7XX'
press Tab Tab # past the bills
type_text 150
press Tab
type_text 1
press Tab
type_text 0
press Return
still
# The cap, and the price that would pass.
see 'over the rent cap' '£138.66 or less'
expect 'refused a room over the cap' 0 'length' rooms
press ctrl+a
type_text 110
press Return
expect 'sent the offer' 1 'length' rooms

# The listing opens at the questions that are left.
still
press Return Return # the main home
still
press Tab space Tab # shared
type_text '3/11/2026'
press Tab Tab Tab Tab space # no gas
still
press Tab Tab Tab space # nothing else burns fuel
still
press Tab space Tab space Tab # furnished, and those who must agree do
type_text 'Ruth Vale, ward manager'
press_green publish
expect 'listed a room under the cap' 11000 '.[] | select(.state == "live") | .rent_week_pence' rooms

# The file lies where the file chooser begins; its list is narrowed to it.
go_to 'Import arrivals'
press_green 'choose a file'
type_text cohort
still
press Return
press_green 'import 240 rows'
expect 'imported 240 arrivals' 240 'length' arrivals
close_app

# A cheaper room, whose host has a phone but does not use Settle.
printf 'Title,Host name,Phone,Address,Postcode,Weekly rent\n%s\n' \
  'Garden room,Nora Field,07700 900102,14 Example Road,GU2 7XX,100' >"$work/rooms.csv"
told . import rooms "$work/rooms.csv" >/dev/null
expect 'imported a second room' 2 'length' rooms

# Book it from the chart. Each double click must do what one click does.
now=2027-01-25T09:00:00Z
at "$now"
go_to 'Bookings'
press ctrl+f
still
type_text Number007
still
double_click 400 215
still
see 'Available for Ada' 'Book for £100 a week'
double_click 800 480
still
until_true 20 green || fail 'the chart did not open the call'
see 'Phone Nora Field'
expect 'opened the call, and saved nothing' 0 'length' bookings
# shellcheck disable=SC2086 # two numbers, split on purpose
double_click $button
expect 'booked the room' confirmed "$the_booking" bookings
see 'Booked' # so the second click did not close the dialog
press_green 'say that the host has been told'
close_app

# The day comes, and the day after the last night.
now=2027-02-08T15:00:00Z
at "$now"
go_to 'Bookings'
click 700 435 # the stay, under the people who need a bed
still
press_green 'say that they arrived'
press Return
expect 'marked arrived' arrived "$the_booking" bookings
close_app

now=2027-03-08T11:00:00Z
at "$now"
go_to 'Bookings'
click 340 95 # the list
still
click 900 215
still
press_green 'say that they left'
press Return
expect 'marked left' completed "$the_booking" bookings

go_to 'Nights'
press_green 'export the nights'
press Down Tab space
press_green 'choose where to save'
press_green 'save'
report=$work/home/internal-nights-up-to-2027-03-08.csv
until_true 10 test -s "$report" || fail 'no report was saved'
grep -Eq '^"?Total"?,28,' "$report" || fail "the report does not say 28 nights: $(cat "$report")"
expect 'exported the nights' 28 '.total_nights' report nights --internal
close_app
