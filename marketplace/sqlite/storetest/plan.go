package storetest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// Plan is a newcomer of RXX with a bed and a lift, both by one host, on three computers.
type Plan struct {
	T                   *testing.T
	Clock               *Clock
	Founder, Lead, Host *sqlite.Store
	Room, Offer         core.ID
	Guest, Booking      core.ID
	Dates               core.Range
}

// NewPlan returns a copy of the plan for one test.
func NewPlan(t *testing.T) *Plan {
	p := &Plan{T: t}
	SetUpOnce(t, "plan", func() {
		p.Founder, p.Clock = Found(t)
		p.Lead = Invite(t, p.Founder, p.Clock, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
		p.Host = Invite(t, p.Founder, p.Clock, t.TempDir(), "Siân Rees", "RA2", core.RoleHost|core.RoleVolunteer)
		p.Share()
		p.Room, p.Guest = AddRoom(t, p.Host, p.Clock, 0), AddArrival(t, p.Lead, p.Clock, "RXX")
		p.Offer = p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
		p.Dates = core.Range{From: core.DateOf(p.Clock.Time) + 35, To: core.DateOf(p.Clock.Time) + 63}
		p.Booking = p.Book(p.Host, p.Room)
		p.Do(p.Host, volunteers.AnswerPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: p.Guest, Note: "Two suitcases"}), Accept: true})
	}, &p.Clock, p.FieldsAnd()...)
	return p
}

// FieldsAnd lists the results for [SetUpOnce].
func (p *Plan) FieldsAnd(more ...any) []any {
	return append(more, &p.Founder, &p.Lead, &p.Host, &p.Room, &p.Offer, &p.Guest, &p.Booking, &p.Dates)
}

// Share brings the three computers up to date, and lets a minute pass.
func (p *Plan) Share() {
	ExchangeAll(p.T, p.Founder, p.Lead, p.Host)
	p.Clock.Time = p.Clock.Time.Add(time.Minute)
}

// Do runs a command, shares it and returns the ID of what it began.
func (p *Plan) Do(s *sqlite.Store, c command.Command) core.ID {
	p.T.Helper()
	defer p.Share()
	return Do(p.T, s, c).Began[0]
}

// Book confirms a room for the guest and the plan's dates.
func (p *Plan) Book(host *sqlite.Store, room core.ID) core.ID {
	p.Share()
	id := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
	p.Do(host, bookings.AcceptBooking{Booking: id})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: id})
	return id
}

// WantTask expects a task with these words, and returns its ways.
func (p *Plan) WantTask(s *sqlite.Store, words string) []command.Way {
	p.T.Helper()
	tasks := Must(s.Today(p.T.Context())).Tasks
	i := slices.IndexFunc(tasks, func(t command.Task) bool { return strings.Contains(t.Title+" "+t.Detail, words) })
	expect.AtLeast(p.T, i, 0, words)
	return tasks[i].Ways()
}

// Page returns the guest's page, as a store shows it.
func (p *Plan) Page(s *sqlite.Store) arrivals.ArrivalDetail {
	return Must(s.ArrivalDetail(p.T.Context(), p.Guest))
}

// Stay returns the booking's page, as a store shows it.
func (p *Plan) Stay(s *sqlite.Store) bookings.BookingDetail {
	return Must(s.BookingDetail(p.T.Context(), p.Booking))
}

// Lift returns the host's first match.
func (p *Plan) Lift() *volunteers.PairingRow {
	return &Must(p.Host.Pairings(p.T.Context(), volunteers.PairingFilter{}))[0]
}

// Change edits the guest's record on a store.
func (p *Plan) Change(by *sqlite.Store, edit func(*arrivals.ArrivalSeen)) {
	d := p.Page(by)
	seen := d.Seen()
	edit(seen)
	p.Do(by, arrivals.ChangeArrival{Arrival: p.Guest, Facts: seen.Facts, Personal: &seen.Personal})
}

// Equal expects 2 values to be the same, and lets the test continue if they are not.
func (p *Plan) Equal(got, want any) {
	p.T.Helper()
	if got != want {
		p.T.Errorf("got %v, want %v", got, want)
	}
}

// AccessLog returns the entries of a kind in the founder's access log.
func (p *Plan) AccessLog(kind accesslog.Kind) accesslog.Log {
	return Must(accesslog.Read(p.T.Context(), p.Founder)).Where(accesslog.Filter{Kind: kind})
}

// BookNextRoom confirms a week with the founder, from the day that the first booking ends.
func (p *Plan) BookNextRoom() core.ID {
	room := AddRoom(p.T, p.Founder, p.Clock, 1)
	p.Share()
	next := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 7}})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: next})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
	return next
}

// HearFrom brings in the work of another computer.
func (p *Plan) HearFrom(s *sqlite.Store) {
	Exchange(p.T, p.Founder, s)
	p.Share()
}

// WantRefused expects a command to be refused with these words.
func (p *Plan) WantRefused(s *sqlite.Store, c command.Command, words string) {
	p.T.Helper()
	_, err := s.Do(p.T.Context(), c)
	p.Equal(core.CodeOf(err), core.Refused)
	expect.Contains(p.T, core.Sentence(err), words)
}

// Journey returns the guest's journey, as a store shows it.
func (p *Plan) Journey(s *sqlite.Store) *arrivals.Journey {
	return new(Must(s.Journey(p.T.Context(), p.Guest)))
}

// Person returns the user of a store.
func (p *Plan) Person(s *sqlite.Store) core.ID { return Must(s.Me(p.T.Context())).Person }

// Tick records the state of a step in the guest's journey.
func (p *Plan) Tick(s *sqlite.Store, step string, state core.StepState, on core.Date) {
	p.T.Helper()
	p.Do(s, p.Journey(s).Tick(step, state, on))
}

// SetDay sets the clock to some days after the landing.
func (p *Plan) SetDay(n int) {
	p.Clock.Time = p.Clock.Time.AddDate(0, 0, int(p.Dates.From-core.DateOf(p.Clock.Time))+n)
}

// CountTasks counts someone's tasks of a kind, including those about journeys.
func (p *Plan) CountTasks(s *sqlite.Store, kind core.TaskKind) int {
	all := append(Must(s.Today(p.T.Context())).Tasks, Must(s.Agenda(p.T.Context(), today.Query{Journeys: true})).Journeys...)
	return len(slices.DeleteFunc(all, func(t command.Task) bool { return t.Kind != kind }))
}

// RunToDay lets time pass until some days after the booking's first night.
func (p *Plan) RunToDay(day core.Date) {
	p.Clock.RunOn(p.T, int(p.Dates.From+day-core.DateOf(p.Clock.Time)), p.Founder, p.Lead, p.Host)
}

// MoveLanding moves the guest's landing to some days after the booking's first night.
func (p *Plan) MoveLanding(day core.Date) {
	p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Facts.At = core.LandingOn(p.Dates.From + day) })
}
