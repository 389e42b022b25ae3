package today_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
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
	expect.Equal(t, l.lookups, 7) // only what is shown is worded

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
			"[import_stays enter_scheme_details import_rooms import_arrivals view_rent_cap invite_colleagues]",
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
		l.rows.Setup = today.Setup{Rooms: true, NoPayer: c[0], NoOutOfHours: c[1]}
		said := l.agenda(today.Query{Summary: true}).FirstSteps[0].Detail
		expect.Equal(t, [2]bool{strings.Contains(said, "who pays"), strings.Contains(said, "out-of-hours")}, c)
	}
}

// home is a Home page on Friday 15 January 2027. Ruth leads Ada, who lands at RXX on 19 February. Sam hosts and
// volunteers at RA2, where Maya is the coordinator and registrar. Ruth is the reader unless a case says otherwise.
type home struct {
	stubs
	today.Rows
	nameless                bool
	w                       *markettest.World
	ruth, sam, maya, reader *markettest.Device
	ada                     core.ID
	query                   today.Query

	// What lookups return. A booking that the world has is looked up there instead.
	arrival guests.ArrivalRow
	row     bookings.BookingRow
	titles  map[core.ID]string // by booking, where they differ from row
	room    *core.Room
	whole   *core.Booking
	keeper  command.KeeperRow
	calls   map[core.ID][]bookings.CallStatus
	journey *arrivals.Journey
	rent    []payment.Change
	unread  notice.UnreadableCause
}

var (
	morning         = at(0, 9)
	someID, otherID = core.ID{1}, core.ID{2}
	fortnight       = core.Range{From: friday + 35, To: friday + 49}
)

func newHome(t *testing.T) *home {
	w := markettest.NewWorldWith(t, markettest.Options{Now: morning.Time()})
	h := &home{w: w, maya: w.Founder, ruth: w.Join("Ruth", "RXX", core.RoleLead), query: today.Query{Limit: 50}}
	h.sam, h.reader, h.ada = w.Join("Sam", "RA2", core.RoleHost|core.RoleVolunteer), h.ruth, h.ruth.Arrival()
	h.arrival = guests.ArrivalRow{Arrival: h.ada, Name: "Ada", Org: "RXX", At: at(35, 6), Airport: "LHR"}
	h.row = bookings.BookingRow{Arrival: h.ada, Guest: "Ada", RoomTitle: "Attic", HostName: "Sam", Dates: fortnight}
	return h
}

func (h *home) View() command.View { return h.reader.View() }

func (*home) OrgName(code string) string { return code }

func (*home) RoomTitle(core.ID) string { return "Attic" }

func (h *home) GuestName(_, id core.ID) string { return h.ArrivalName(id) }

func (h *home) ArrivalRow(core.ID) guests.ArrivalRow { return h.arrival }

func (h *home) Journey(core.ID) *arrivals.Journey { return h.journey }

func (h *home) CheckedBooking(id core.ID) (*core.Room, *core.Booking) { return h.Booking(id) }

func (*home) AddressKnown(core.ID) bool { return false }

func (h *home) Keeper(*core.Room) command.KeeperRow { return h.keeper }

func (*home) Entered(core.ID) core.Instant { return 0 }

func (h *home) Calls(id core.ID) []bookings.CallStatus { return h.calls[id] }

func (h *home) OpenCalls() map[core.ID][]bookings.CallStatus { return h.calls }

func (*home) Market() *cohort.Market { return nil }

func (h *home) RentReview(string) payment.Review { return payment.Review{Changes: h.rent} }

func (h *home) WhyNoAddress(core.ID) notice.UnreadableCause { return h.unread }

func (h *home) WhyUnreadable(core.Ref) notice.UnreadableCause { return h.unread }

func (*home) DescribePlan(p *coming.Plan) { p.LeadName = "Ruth" }

func (*home) OwnHelp(id core.ID) coming.Plan { return coming.Plan{ID: id, LeadName: "Ruth"} }

func (*home) WhoPays(booking core.ID) payment.Stay {
	trustPays := &core.PaymentSet{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}}
	facts := bookings.PaymentFacts{OrgName: "The trust", Entries: []*core.Entry{{Fact: trustPays}}}
	b := payment.Booking{BookingRow: bookings.BookingRow{Booking: booking, Dates: fortnight, Week: 7000}, Everyone: []core.ID{{1}}}
	return b.WhoPays(facts, nil)
}

func (h *home) Party(*core.Booking) ([]string, core.Needs) {
	if h.nameless {
		return nil, 0
	}
	return []string{"Ada"}, 0
}

func (h *home) PersonName(id core.ID) string {
	return map[core.ID]string{h.ruth.Person: "Ruth", h.sam.Person: "Sam", h.maya.Person: "Maya"}[id]
}

func (h *home) ArrivalName(id core.ID) string {
	if id == h.ada {
		return "Ada"
	}
	return "Bea"
}

func (h *home) BookingRow(id core.ID) bookings.BookingRow {
	row := h.row
	row.Booking = id
	if title, ok := h.titles[id]; ok {
		row.RoomTitle = title
	}
	return row
}

func (h *home) Booking(id core.ID) (*core.Room, *core.Booking) {
	if room, err := h.View().RoomOfBooking(id); err == nil {
		return room, h.w.Booking(id)
	}
	return h.room, h.whole
}

// book books Ada into a new room of Sam's.
func (h *home) book() core.ID { return h.ruth.Booked(h.sam, h.sam.Room(), h.ada, fortnight) }

func asSam(h *home) { h.reader = h.sam }

func asMaya(h *home) { h.reader = h.maya }

func asIs(*home) {}

func (h *home) agenda() today.Agenda { return today.AgendaOf(h, &h.Rows, h.query) }

// page writes out tasks, with their kinds in round brackets and their buttons in square ones.
func page(tasks []command.Task) (text string) {
	for _, task := range tasks {
		text += fmt.Sprintf("(%s) %s. %s %s%s", task.Kind, task.Title, task.Detail, task.Also, task.Why)
		for _, way := range task.Ways() {
			text += "[" + way.Label + "]"
		}
		text += "\n"
	}
	return text
}

const nothing = ""

// reads checks that a text has some phrases, separated by " … ". It must lack any that starts with "never ".
func reads(t *testing.T, text, phrases string) {
	t.Helper()
	if phrases == nothing {
		expect.Equal(t, text, nothing)
	}
	for phrase := range strings.SplitSeq(phrases, " … ") {
		if unwanted, never := strings.CutPrefix(phrase, "never "); never {
			expect.Lacks(t, text, unwanted)
		} else {
			expect.Contains(t, text, phrase)
		}
	}
}

type homeCases []struct {
	name    string
	change  func(*home)
	phrases string // see reads
}

// checkHome starts each case afresh from the same situation, and checks the reader's tasks.
func checkHome(t *testing.T, start func(*home), cases homeCases) {
	t.Helper()
	checkText(t, func(h *home) string { return page(h.agenda().Tasks) }, start, cases)
}

func checkText(t *testing.T, text func(*home) string, start func(*home), cases homeCases) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			h := newHome(t)
			start(h)
			c.change(h)
			reads(t, text(h), c.phrases)
		})
	}
}

// stubs is a source with no rent, no texts for plans and nothing unreadable. Any other lookup panics.
type stubs struct{ today.Source }

func (stubs) DescribePlan(*coming.Plan) {}

func (stubs) Introduce(*notice.Agreement) {}

func (stubs) OwnHelp(core.ID) coming.Plan { return coming.Plan{} }

func (stubs) WhoPays(core.ID) payment.Stay { return payment.Stay{} }

func (stubs) RentReview(string) payment.Review { return payment.Review{} }

func (stubs) WhyNoAddress(core.ID) notice.UnreadableCause { return 0 }

func (stubs) WhyUnreadable(core.Ref) notice.UnreadableCause { return 0 }

func (stubs) SharingRoute() (none computer.Route) { return none }

// desk is a member of a world, with made-up records. A lookup that these tests do not expect panics.
type desk struct {
	stubs
	view command.View
}

func (d desk) View() command.View { return d.view }

func (desk) PersonName(core.ID) string { return "Sam" }

func (desk) OrgName(code string) string { return code }

func (desk) RoomTitle(core.ID) string { return "Attic" }

func (desk) GuestName(_, _ core.ID) string { return "Adaeze" }

func (desk) ArrivalRow(core.ID) guests.ArrivalRow { return guests.ArrivalRow{Name: "Adaeze"} }

func (desk) BookingRow(core.ID) bookings.BookingRow {
	return bookings.BookingRow{Guest: "Adaeze", RoomTitle: "Attic"}
}

func (desk) Booking(core.ID) (*core.Room, *core.Booking) { return &core.Room{}, &core.Booking{} }

func (desk) CheckedBooking(core.ID) (*core.Room, *core.Booking) { return nil, nil }

func (desk) Keeper(*core.Room) command.KeeperRow { return command.KeeperRow{} }

func (desk) AddressKnown(core.ID) bool { return false }

func (desk) Entered(core.ID) core.Instant { return 0 }

func (desk) OpenCalls() map[core.ID][]bookings.CallStatus { return nil }

// colleagues are the people around a room at RA2 whose guest works for RXX.
type colleagues struct {
	*markettest.World
	host, guestsLead core.ID
	all              map[string]*markettest.Device
}

func newColleagues(t *testing.T) colleagues {
	w := markettest.NewWorld(t)
	all := map[string]*markettest.Device{
		"host": w.Join("Sam Reed", "RA2", core.RoleHost|core.RoleVolunteer), "host's lead": w.Join("Tom Price", "RA2", core.RoleLead),
		"guest's lead": w.Join("Ruth Vale", "RXX", core.RoleLead), "another lead": w.Join("Nia Marsh", "RTP", core.RoleLead),
		"another host": w.Join("Hana Holt", "RA2", core.RoleHost), "registrar": w.Join("Vic Stone", "RA2", core.RoleRegistrar),
	}
	return colleagues{w, all["host"].Person, all["guest's lead"].Person, all}
}

func (c colleagues) tasksOf(who string, rows today.Rows) []command.Task {
	return today.AgendaOf(desk{view: c.all[who].View()}, &rows, today.Query{Every: true, Limit: 50}).Tasks
}

// whose lists everyone's tasks, as "who: kind".
func (c colleagues) whose(rows today.Rows) (all []string) {
	for who := range c.all {
		for _, task := range c.tasksOf(who, rows) {
			all = append(all, fmt.Sprint(who, ": ", task.Kind))
		}
	}
	slices.Sort(all)
	return all
}

func tasksFor(kind core.TaskKind, people ...string) (all []string) {
	for _, who := range people {
		all = append(all, fmt.Sprint(who, ": ", kind))
	}
	return all
}
