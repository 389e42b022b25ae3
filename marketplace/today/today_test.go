package today_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/today"
)

// friday is the day of these tests. It is in winter, so UTC is local time.
var friday = core.NewDate(2027, time.January, 15)

func at(days, hour int) core.Instant {
	return core.InstantOf(friday.Time()) + core.Instant((days*24+hour)*3600)
}

// lead is a lead at 09:00 on Friday. A lookup that these tests do not expect panics.
type lead struct {
	stubs
	rows    today.Rows
	people  map[core.ID]guests.ArrivalRow
	entered core.Instant
	roles   core.Roles
	lookups int
	index   command.Index // of a new system
}

type view struct {
	command.View
	roles core.Roles
	index command.Index
}

func (v view) Index() command.Index { return v.index }

func (view) Now() time.Time { return at(0, 9).Time() }
func (v view) Actor() core.Actor {
	return core.Actor{Person: core.ID{0, 1}, Org: "RXX", Roles: v.roles}
}

func (view) System() *core.System {
	return &core.System{Orgs: map[string]*core.Org{"RXX": {}}}
}

func (view) Arrival(core.ID) (*core.Arrival, error) {
	return nil, core.ErrNotFound
}

func newLead(t *testing.T) *lead {
	t.Helper()
	index := markettest.NewWorld(t).Founder.View().Index()
	return &lead{people: map[core.ID]guests.ArrivalRow{}, roles: core.RoleLead, index: index}
}

func (l *lead) View() command.View                         { return view{roles: l.roles, index: l.index} }
func (l *lead) Entered(core.ID) core.Instant               { return l.entered }
func (*lead) OpenCalls() map[core.ID][]bookings.CallStatus { return nil }

func (l *lead) ArrivalRow(id core.ID) guests.ArrivalRow {
	l.lookups++
	return l.people[id]
}

func (l *lead) lands(name string, when core.Instant) today.Landing {
	id := core.ID{byte(len(l.people) + 1)}
	l.people[id] = guests.ArrivalRow{Arrival: id, Name: name, At: when}
	return today.Landing{Arrival: id, At: when}
}

func (l *lead) withoutBed(name string, when core.Instant, cause command.GapCause) today.Landing {
	landing, nights := l.lands(name, when), core.Range{From: when.Date(), To: friday + 30}
	gap := command.Gap{Kind: core.GapBed, Cause: cause, All: true, Nights: nights}
	l.rows.Gaps = append(l.rows.Gaps, today.Gap{Gap: gap, Landing: landing, Org: "RXX"})
	return landing
}

func (l *lead) agenda(q today.Query) today.Agenda { return today.AgendaOf(l, &l.rows, q) }

func titles(tasks []command.Task) (all []string) {
	for _, t := range tasks {
		all = append(all, t.Title)
	}
	return all
}

func TestAnEarlierTaskDoesNotHideAMissingBed(t *testing.T) {
	l := newLead(t)
	ada := l.withoutBed("Ada", at(0, 20), command.CauseNone)
	l.rows.Landings = []today.Landing{ada}
	l.rows.Bookings = []today.Booking{{Arrival: ada.Arrival, HostOrg: "RXX", State: core.StateRequested, Deadline: at(0, 12)}}
	expect.Equal(t, titles(l.agenda(today.Query{Summary: true}).First), []string{"Ada arrives today at 20:00 and has no bed"})
}

func TestNoBedWithinAWeekIsForToday(t *testing.T) {
	l := newLead(t)
	l.withoutBed("Later", at(7, 12), command.CauseNone)
	l.withoutBed("Ben", at(5, 12), command.CauseNone)
	ada := l.withoutBed("Ada", at(6, 12), command.CauseNone)
	l.rows.Bookings = []today.Booking{{Arrival: ada.Arrival, HostOrg: "RXX", State: core.StateRequested, Deadline: at(0, 12)}}
	expect.Equal(t, titles(l.agenda(today.Query{Urgent: true, Limit: 9}).Tasks), []string{
		"Ben arrives on 20 January 2027 and has no bed", "Ada arrives on 21 January 2027 and has no bed",
	})
}

func TestTodayComesFirstWithEachPersonOnce(t *testing.T) {
	l := newLead(t)
	for range 60 {
		l.withoutBed("Earlier", at(-10, 12), command.CauseNone)
	}
	l.withoutBed("Monday evening", at(3, 18), command.CauseNone)
	l.withoutBed("Mo", at(3, 6), command.CauseNone)
	ada := l.withoutBed("Ada", at(0, 20), command.CauseNone)
	l.withoutBed("Lin", at(-5, 12), command.CauseSuspended)
	l.rows.Landings = []today.Landing{ada, l.lands("Ravi", at(1, 1))}
	l.rows.Bookings = []today.Booking{{Arrival: ada.Arrival, HostOrg: "RXX", State: core.StateRequested, Deadline: at(0, 22)}}

	a := l.agenda(today.Query{Summary: true})
	expect.Equal(t, titles(a.First), []string{
		"Lin needs another bed from 15 January 2027 to 14 February 2027",
		"Ada arrives today at 20:00 and has no bed",
		"Mo arrives on 18 January 2027 and has no bed",
		"Ravi arrives tonight at 01:00",
	})
	expect.Equal(t, a.Lines[1].Only.Kind, command.TaskAnswerRequest) // although Ada is named above
	a.Lines[1].Only = nil
	expect.Equal(t, a.Lines, []today.Line{
		{Kind: command.TaskPlaceArrival, Count: 64, Title: "64 people need a bed in the next 3 weeks (including 3 named above)", Named: true, Button: "Find beds", NoBed: true, Urgent: true},
		{Kind: command.TaskAnswerRequest, Count: 1, Title: "1 room request needs an answer", Button: "View requests"},
	})
	expect.Equal(t, l.lookups, 6) // only what is shown is worded

	reached := map[core.ID]bool{}
	for offset := 0; offset < 100; offset += 25 {
		for _, task := range l.agenda(today.Query{Kind: command.TaskPlaceArrival, Offset: offset, Limit: 25}).Tasks {
			reached[task.About] = true
		}
	}
	expect.Equal(t, len(reached), 64)
}

func TestNothingIsLateBeforeItWasEntered(t *testing.T) {
	for name, c := range map[string]struct {
		lands, entered core.Instant
		late           bool
	}{
		"entered today, after landing":     {at(-9, 8), at(0, 8), false},
		"entered yesterday, after landing": {at(-9, 8), at(-1, 8), true},
		"entered today, before landing":    {at(0, 8), at(0, 7), true},
		"not landed":                       {at(0, 10), at(-9, 8), false},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLead(t)
			l.entered = c.entered
			l.withoutBed("Ada", c.lands, command.CauseNone)
			expect.Equal(t, l.agenda(today.Query{Limit: 1}).Tasks[0].Overdue, c.late)
		})
	}
}

func TestFirstStepsFollowRolesAndProgress(t *testing.T) {
	for name, c := range map[string]struct {
		roles core.Roles
		setup today.Setup
		want  string
	}{
		"founder": {
			core.RoleCoordinator | core.RoleHost,
			today.Setup{NoPayer: true},
			"[enter_scheme_details import_rooms import_arrivals import_stays view_rent_cap invite_colleagues]",
		},
		"working alone":  {core.RoleCoordinator, today.Setup{Rooms: true, Arrivals: true, Bookings: true}, "[make_backup invite_colleagues]"},
		"registrar":      {core.RoleRegistrar, today.Setup{}, "[use_shared_folder set_up_always_on invite_colleagues]"},
		"lists imported": {core.RoleLead, today.Setup{Rooms: true, Arrivals: true}, "[book_first_beds]"},
		"system in use":  {core.RoleLead, today.Setup{Rooms: true, Arrivals: true, Bookings: true}, "[]"},
		"lead":           {core.RoleLead, today.Setup{Rooms: true}, "[import_arrivals]"},
		"host":           {core.RoleHost | core.RoleVolunteer, today.Setup{Rooms: true, OwnOffers: true}, "[list_room]"},
		"imported host":  {core.RoleHost, today.Setup{Rooms: true, RoomToClaim: true}, "[claim_room]"},
		"volunteer":      {core.RoleVolunteer, today.Setup{}, "[offer_help]"},
		"skipped":        {core.RoleVolunteer, today.Setup{Hidden: []string{today.HideSetting(today.StepOffer)}}, "[]"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLead(t)
			l.roles, l.rows.Setup = c.roles, c.setup
			var got []core.TaskKind
			for _, step := range l.agenda(today.Query{Summary: true}).FirstSteps {
				got = append(got, step.Kind)
			}
			expect.Equal(t, fmt.Sprint(got), c.want)
		})
	}
}

func TestArrivalsComeStraightAfterMissingBeds(t *testing.T) {
	l := newLead(t)
	l.withoutBed("Mo", at(3, 6), command.CauseNone)
	for i, name := range []string{"Ada", "Ben", "Cy", "Di", "Eve"} {
		l.rows.Landings = append(l.rows.Landings, l.lands(name, at(0, 12+i)))
	}
	l.rows.Gaps = append(l.rows.Gaps, today.Gap{Gap: command.Gap{Kind: core.GapPickup}, Landing: l.rows.Landings[4]})
	a := l.agenda(today.Query{Summary: true, Arriving: true})
	expect.Equal(t, titles(a.First)[1:3], []string{"Eve arrives today at 16:00", "Ada arrives today"})
	expect.Equal(t, []int{a.Arriving, a.ArrivingShown, a.TotalTasks}, []int{5, 3, 5})
	expect.Equal(t, l.agenda(today.Query{Kind: command.TaskPlaceArrival}).Placing.Before, friday+4)
}

func (l *lead) Booking(core.ID) (*core.Room, *core.Booking) {
	l.lookups++
	return nil, nil
}

func TestTheFullListSearchesEveryBookingForNews(t *testing.T) {
	l := newLead(t)
	for range 70 {
		l.rows.Bookings = append(l.rows.Bookings, today.Booking{HostOrg: "RXX", NewsAt: at(0, 8)})
	}
	l.agenda(today.Query{Every: true})
	expect.Equal(t, l.lookups, 70)
	expect.Equal(t, l.agenda(today.Query{Summary: true}).OlderNews, true)
}

func TestASharedTaskCountsEachRoom(t *testing.T) {
	l := newLead(t)
	l.rows.Listings = []today.Listings{{Managed: make([]today.Listing, today.FewListings), ManagedCount: 85}}
	expect.Equal(t, l.agenda(today.Query{}).Separate, 85)
}

// caller is a lead who has asked hosts for a bed.
type caller struct {
	*lead
	calls map[core.ID][]bookings.CallStatus
}

func (c caller) OpenCalls() map[core.ID][]bookings.CallStatus { return c.calls }
func (caller) RoomTitle(core.ID) string                       { return "Loft" }

func TestAskingHostsKeepsTheLandingInSight(t *testing.T) {
	l := newLead(t)
	ada := l.withoutBed("Ada", at(0, 20), command.CauseNone)
	l.people[ada.Arrival] = guests.ArrivalRow{Arrival: ada.Arrival, Name: "Ada", At: ada.At, Org: "RXX"}
	request := bookings.CallRequest{Room: &core.Room{}, Booking: &core.Booking{}}
	request.Event, request.Booking.State = core.TurnAsked, core.StateRequested
	request.Booking.RequestedAt, request.Booking.Facts.Deadline = at(-9, 9), at(0, 20)
	call := bookings.CallStatus{
		Call: &core.Call{}, State: bookings.CallAsking, Nights: l.rows.Gaps[0].Nights,
		Requests: []bookings.CallRequest{request, request, request},
	}
	l.rows.Requested = map[core.ID][]core.Range{ada.Arrival: {call.Nights}}
	src := caller{l, map[core.ID][]bookings.CallStatus{ada.Arrival: {call}}}
	a := today.AgendaOf(src, &l.rows, today.Query{Kind: command.TaskPlaceArrival, Limit: 1})
	expect.Equal(t, a.Tasks[0].Title, "Ada arrives today at 20:00 and still needs a bed")
	expect.Equal(t, strings.Split(a.Tasks[0].Detail, ". ")[0], "3 hosts have not answered yet (“Loft”, “Loft”, “Loft”)")
	expect.Equal(t, a.Placing, today.Placing{Asked: true, Title: "1 person is waiting for a host"})
}

func TestGetStartedNamesOnlyWhatIsMissing(t *testing.T) {
	for _, c := range [][2]bool{{true, true}, {true, false}, {false, true}} {
		l := newLead(t)
		l.rows.Setup.NoPayer, l.rows.Setup.NoOutOfHours = c[0], c[1]
		said := l.agenda(today.Query{Summary: true}).FirstSteps[0].Detail
		expect.Equal(t, [2]bool{strings.Contains(said, "who pays"), strings.Contains(said, "out-of-hours")}, c)
	}
}
