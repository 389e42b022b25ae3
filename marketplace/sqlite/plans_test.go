package sqlite_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// plan is a newcomer of RXX with a bed and a lift, both by one host, on three computers.
type plan struct {
	t                   *testing.T
	c                   *clock
	founder, lead, host *sqlite.Store
	room, offer         core.ID
	guest, booking      core.ID
	dates               core.Range
}

// newPlan returns a copy of the plan for one test.
func newPlan(t *testing.T) *plan {
	p := &plan{t: t}
	setUpOnce(t, "plan", func() {
		p.founder, p.c = found(t)
		p.lead = invite(t, p.founder, p.c, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
		p.host = invite(t, p.founder, p.c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost|core.RoleVolunteer)
		p.meet()
		p.room, p.guest = live(t, p.host, p.c, 0), theArrival(t, p.lead, p.c, "RXX")
		p.offer = p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
		p.dates = core.Range{From: core.DateOf(p.c.now) + 35, To: core.DateOf(p.c.now) + 63}
		p.booking = p.book(p.host, p.room)
		p.do(p.host, volunteers.AnswerPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: p.guest, Note: "Two suitcases"}), Accept: true})
	}, &p.c, p.fieldsAnd()...)
	return p
}

// fieldsAnd lists the results for [setUpOnce].
func (p *plan) fieldsAnd(more ...any) []any {
	return append(more, &p.founder, &p.lead, &p.host, &p.room, &p.offer, &p.guest, &p.booking, &p.dates)
}

// meet brings the three computers up to date, and lets a minute pass.
func (p *plan) meet() {
	evenAll(p.t, p.founder, p.lead, p.host)
	p.c.now = p.c.now.Add(time.Minute)
}

// do runs a command, shares it and returns the ID of what it began.
func (p *plan) do(s *sqlite.Store, c command.Command) core.ID {
	p.t.Helper()
	defer p.meet()
	return do(p.t, s, c).Began[0]
}

// book confirms a room for the guest and the plan's dates.
func (p *plan) book(host *sqlite.Store, room core.ID) core.ID {
	p.meet()
	id := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
	p.do(host, bookings.AcceptBooking{Booking: id})
	p.do(p.lead, bookings.ConfirmBooking{Booking: id})
	return id
}

// sure returns v, and panics if there is an error.
func sure[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// reads expects a task with these words, and returns its ways.
func (p *plan) reads(s *sqlite.Store, words string) []command.Way {
	p.t.Helper()
	tasks := sure(s.Today(p.t.Context())).Tasks
	i := slices.IndexFunc(tasks, func(t command.Task) bool { return strings.Contains(t.Title+" "+t.Detail, words) })
	expect.AtLeast(p.t, i, 0, words)
	return tasks[i].Ways()
}

// page returns the guest's page, as a store shows it.
func (p *plan) page(s *sqlite.Store) arrivals.ArrivalDetail {
	return sure(s.ArrivalDetail(p.t.Context(), p.guest))
}

// stay returns the booking's page, as a store shows it.
func (p *plan) stay(s *sqlite.Store) bookings.BookingDetail {
	return sure(s.BookingDetail(p.t.Context(), p.booking))
}

// lift returns the host's first match.
func (p *plan) lift() *volunteers.PairingRow {
	return &sure(p.host.Pairings(p.t.Context(), volunteers.PairingFilter{}))[0]
}

// change edits the guest's record on a store.
func (p *plan) change(by *sqlite.Store, edit func(*arrivals.ArrivalSeen)) {
	d := p.page(by)
	seen := d.Seen()
	edit(seen)
	p.do(by, arrivals.ChangeArrival{Arrival: p.guest, Facts: seen.Facts, Personal: &seen.Personal})
}

// equal expects 2 values to be the same, and lets the test continue if they are not.
func (p *plan) equal(got, want any) {
	p.t.Helper()
	if got != want {
		p.t.Errorf("got %v, want %v", got, want)
	}
}

func (p *plan) anotherLaptop() *sqlite.Store {
	cluster := stores{p.t, sqlite.Options{Now: p.c.Now}}
	return cluster.Join(p.founder, members.InvitePerson{Person: sure(p.host.Me(p.t.Context())).Person}).(*sqlite.Store)
}

var plans = map[string]func(*plan){
	"an early guest's bed is offered to nobody else": func(p *plan) {
		p.c.now = p.c.now.AddDate(0, 0, 33)
		p.do(p.host, bookings.MarkArrived{Booking: p.booking})
		before := core.Range{From: p.dates.From - 2, To: p.dates.From}
		p.equal(len(sure(p.lead.FindRooms(p.t.Context(), bookings.RoomSearch{Dates: before, Limit: 9}))), 0)
		_, err := p.lead.Do(p.t.Context(), bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{theArrival(p.t, p.lead, p.c, "RXX")}, Dates: before})
		p.equal(core.CodeOf(err), core.NotFree)
	},
	"an early guest who moves before her first night has left": func(p *plan) {
		p.day(-2)
		p.do(p.host, bookings.MarkArrived{Booking: p.booking})
		p.day(-1)
		p.dates.From--
		room := live(p.t, p.host, p.c, 1)
		p.meet()
		other := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: p.dates, Instead: p.booking})
		p.do(p.host, bookings.AcceptBooking{Booking: other})
		p.do(p.lead, bookings.MoveBooking{Booking: p.booking, To: other})
		p.equal(p.stay(p.lead).LeftOn, p.dates.From)
		p.equal(sure(p.lead.FindRooms(p.t.Context(), bookings.RoomSearch{Dates: p.dates, Limit: 9}))[0].Room, p.room)
	},
	"a search is for the usual stay if no number of nights is recorded": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.day(-3)
		search, _ := p.reads(p.lead, "has no bed")[0].Do.(bookings.RequestBooking)
		p.equal(search.Dates.Nights(), core.UsualNights)
	},
	"a task and a cohort seek the same nights after a short booking is lost": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.dates.To = p.dates.From + 14
		p.do(p.host, bookings.CancelBooking{Booking: p.book(p.host, p.room), Reason: core.ReasonHostUnwell})
		search, _ := p.reads(p.lead, "cancelled")[0].Do.(bookings.RequestBooking)
		p.equal(search.Dates, p.dates)
		expect.Equal(p.t, sure(p.lead.Market(p.t.Context())).People[0].Missing, []core.Range{p.dates})
	},
	"a hotel for the first night leaves a task if no number of nights is recorded": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{From: p.dates.From, To: p.dates.From + 1}})
		for _, day := range []int{-3, 0, 2} {
			p.day(day)
			p.reads(p.lead, "has no home recorded from "+(p.dates.From+1).Long())
		}
		p.do(p.lead, arrivals.RecordOwnHome{Arrival: p.guest})
		p.equal(p.tasksOf(p.lead, "no_next_home"), 0)
	},
	"a withdrawal that crosses a confirmation is a task for the leads": func(p *plan) {
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		even(p.t, p.founder, colleague)
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		hostsNews := p.tasksOf(p.host, command.TaskSeeBooking)
		do(p.t, colleague, bookings.WithdrawBooking{Booking: p.booking})
		even(p.t, p.founder, colleague)
		p.meet()
		p.equal(p.stay(p.lead).State, core.StateConfirmed)
		p.reads(colleague, "Lea Osei tried to withdraw the request")
		p.reads(p.lead, "is still confirmed")
		p.equal(p.tasksOf(p.host, command.TaskSeeBooking), hostsNews)
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.equal(p.tasksOf(p.lead, command.TaskSeeBooking), 0)
	},
	"a late withdrawal does not hide a change of guests from the host": func(p *plan) {
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		twin := p.do(p.host, room(func(l *rooms.ListRoom) {
			l.Facts.Home, l.Facts.Guests = sure(p.host.RoomDetail(p.t.Context(), p.room)).Facts.Home, 2
		}))
		sharer := theArrival(p.t, p.lead, p.c, "RXX")
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: twin, Arrivals: []core.ID{p.guest, sharer}, Dates: p.dates})
		even(p.t, p.founder, colleague)
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		before := p.tasksOf(p.host, command.TaskSeeBooking)
		p.do(p.lead, bookings.RemoveGuest{Booking: p.booking, Arrival: sharer})
		do(p.t, colleague, bookings.WithdrawBooking{Booking: p.booking})
		even(p.t, p.founder, colleague)
		p.meet()
		p.reads(p.lead, "is still confirmed")
		p.equal(p.tasksOf(p.host, command.TaskSeeBooking), before+1)
	},
	"a late withdrawal does not hide an undone arrival from the host": func(p *plan) {
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.day(0)
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		even(p.t, p.founder, colleague)
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		do(p.t, colleague, bookings.WithdrawBooking{Booking: p.booking})
		p.meet()
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking})
		p.do(p.lead, bookings.UndoArrival{Booking: p.booking})
		even(p.t, p.founder, colleague)
		p.meet()
		p.reads(p.lead, "is still confirmed")
		p.reads(p.host, "If this is wrong, open the booking")
	},
	"older dates that overwrite newer ones are a task": func(p *plan) {
		laptop, longer := p.anotherLaptop(), core.Range{From: p.dates.From, To: p.dates.To + 7}
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		agree := bookings.AnswerChange{Booking: p.booking, Agree: true}
		evenAll(p.t, p.founder, colleague, laptop)
		p.do(colleague, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To - 7}})
		even(p.t, colleague, laptop)
		p.do(laptop, agree)
		p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: longer})
		p.do(p.host, agree)
		p.hearFrom(laptop)
		p.do(p.lead, p.reads(p.lead, "The newer one was "+longer.String())[0].Do)
		p.do(p.host, agree)
		p.equal(p.stay(p.lead).Dates, longer)
		p.equal(p.page(p.lead).BedGap, command.Gap{})
	},
	"nights that were blocked offline are a task at every stage, until the room is kept": func(p *plan) {
		laptop := p.anotherLaptop()
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		even(p.t, p.founder, laptop)
		week := []core.Range{{From: p.dates.From + 7, To: p.dates.From + 14}}
		do(p.t, laptop, rooms.BlockDates{Room: p.room, Ranges: week})
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		even(p.t, p.founder, laptop)
		p.meet()
		words := "7 blocked nights from " + week[0].String()
		p.reads(p.lead, words)
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.reads(p.lead, words)
		p.day(0)
		p.do(p.host, bookings.MarkArrived{Booking: p.booking})
		p.do(p.lead, p.reads(p.lead, words)[1].Do)
		p.day(9)
		p.equal(p.page(p.lead).BedGap.Kind, core.GapKind(0))
	},
	"who did not come, and came after all, stays on": func(p *plan) {
		p.c.now = p.c.now.AddDate(0, 0, 37)
		p.do(p.host, bookings.MarkNoShow{Booking: p.booking})
		p.do(p.host, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 1})
		p.equal(p.stay(p.host).Gap.Label(), "Staying, not booked")
		again := p.do(p.lead, p.reads(p.lead, "the booking has ended")[0].Do)
		p.do(p.host, bookings.AcceptBooking{Booking: again})
		p.do(p.lead, bookings.ConfirmBooking{Booking: again})
		p.do(p.lead, bookings.MarkArrived{Booking: again})
		p.c.now = p.c.now.AddDate(0, 0, 2)
		p.equal(len(p.page(p.lead).Tasks), 0)
		p.equal(sure(p.founder.Today(p.t.Context())).NightsMonth, 3)
	},
	"dates to which the host said no are not proposed again": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 86400 })
		p.equal(p.lift().Lands, p.page(p.lead).At)
		p.do(p.lead, p.reads(p.lead, "Propose the new dates")[0].Do)
		p.do(p.host, bookings.AnswerChange{Booking: p.booking})
		p.equal(p.reads(p.lead, "not available for the new dates")[0].Label, "Find a room")
	},
	"a hotel covers its own nights alone": func(p *plan) {
		p.do(p.host, bookings.CancelBooking{Booking: p.booking})
		p.equal(p.page(p.lead).BedGap.Label(), "Host cancelled")
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{To: p.dates.From + 3}})
		p.do(p.lead, p.reads(p.lead, "another bed from 10 December")[1].Do)
		p.equal(len(p.page(p.lead).Tasks), 0)
		p.do(p.lead, arrivals.Unarrange{Arrival: p.guest, Gap: core.GapBed})
		p.reads(p.lead, "another bed from 7 December")
	},
	"a new bed replaces a suspended one": func(p *plan) {
		p.do(p.founder, bookings.MoveRoom{Room: p.room, To: core.RoomSuspended})
		p.reads(p.host, "is suspended")
		p.equal(p.stay(p.lead).Gap.Label(), "Room suspended")
		p.book(p.founder, live(p.t, p.founder, p.c, 1))
		p.reads(p.host, "Your booking has been cancelled")
	},
	"a later flight takes bed and driver along": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 86400 })
		ways := p.reads(p.lead, "arrives on 8 December 2026, but their bed is booked from 7")
		p.do(p.lead, ways[0].Do)
		p.do(p.lead, ways[len(ways)-1].Do)
		p.equal(p.lift().Note, "Two suitcases")
		p.do(p.host, bookings.AnswerChange{Booking: p.booking, Agree: true})
		p.equal(len(p.page(p.lead).Tasks), 0)
	},
	"a driver who is not needed is told": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapPickup})
		p.do(p.lead, p.reads(p.lead, "Tell the volunteer not to collect them")[0].Do)
		p.reads(p.host, "has been cancelled")
	},
	"a driver reads the flight that came later": func(p *plan) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) {
			a.Personal.Flight, a.Personal.Terminal, a.Personal.Note = "BA 76", "5", "For leads"
		})
		p.equal(strings.Join(p.lift().Details(), ", "), "flight BA 76, LHR, terminal 5, going to Guildford GU2, note: Two suitcases")
		p.equal(p.stay(p.lead).Pickups[0].Terminal, "5")
		p.do(p.lead, amend.EraseSubject{Subject: p.guest})
		p.equal(p.lift().Flight, "")
	},
	"a new laptop gets calendar and names": func(p *plan) {
		do(p.t, p.founder, members.RevokeDevice{Device: p.host.Device(), Reason: core.ReasonLost})
		p.host = p.anotherLaptop()
		p.meet()
		p.equal(p.stay(p.host).KeptHere, true)
		p.equal(p.stay(p.host).Guest+", "+p.lift().Guest, "Adaeze Nwosu, Adaeze Nwosu")
		p.equal(p.stay(p.host).Address, "1 Mill Lane, Guildford")
		home := sure(p.host.Homes(p.t.Context()))[0].Home
		p.do(p.host, rooms.GiveAddress{Home: home, Rooms: []core.ID{p.room}, Address: "2 Oak Road", Phone: "07700 900123"})
		p.equal(p.stay(p.lead).Address+", "+p.stay(p.lead).Phone, "2 Oak Road, 07700 900123")
	},
	"a yes waits for a computer that is off": func(p *plan) {
		p.host = p.anotherLaptop()
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To, To: p.dates.To + 7}})
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.c.now = p.c.now.AddDate(0, 0, 1)
		p.reads(p.founder, "cannot go ahead until the computer")
		p.do(p.host, p.reads(p.host, "cannot go ahead until the computer")[0].Do)
		p.equal(p.stay(p.lead).State, core.StateAccepted)
	},
	"a lead who moves reads no more what they wrote": func(p *plan) {
		p.equal(len(sure(p.lead.Arrivals(p.t.Context(), guests.ArrivalFilter{Text: "nwosu"}))), 1)
		p.do(p.founder, members.ChangeRoles{Person: sure(p.lead.Me(p.t.Context())).Person, Org: "RTP", Roles: core.RoleLead})
		d := p.page(p.lead)
		p.equal(d.Given+d.Bookings[0].Guest+d.Pairings[0].Guest, d.Alias+d.Alias)
	},
	"the address follows a newcomer to another trust": func(p *plan) {
		p.lead = invite(p.t, p.founder, p.c, p.t.TempDir(), "Ola Berg", "RTP", core.RoleLead)
		p.meet()
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.Org = "RTP" })
		p.equal(p.stay(p.lead).Address, "1 Mill Lane, Guildford")
	},
	"a host notes a night, and a lead another guest for it": func(p *plan) {
		night := core.Range{From: core.DateOf(p.c.now) - 1, To: core.DateOf(p.c.now)}
		do(p.t, p.host, bookings.NoteStay{Room: p.room, Arrivals: []core.ID{p.guest}, Nights: night})
		p.c.now = p.c.now.Add(time.Minute)
		p.do(p.lead, bookings.NoteStay{Room: p.room, Arrivals: []core.ID{theArrival(p.t, p.lead, p.c, "RXX")}, Nights: night})
		p.reads(p.lead, "Adaeze Nwosu: Siân Rees recorded that the guest")
		p.reads(p.host, "” on 1 November")
		p.equal(sure(p.founder.Today(p.t.Context())).NightsMonth, 1)
	},
	"a guest is noted in two rooms": func(p *plan) {
		p.c.now = p.c.now.AddDate(0, 0, 40)
		other := live(p.t, p.founder, p.c, 1)
		p.do(p.host, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.do(p.lead, bookings.NoteStay{Room: other, Arrivals: []core.ID{p.guest}, Nights: core.Range{From: p.dates.From + 3, To: p.dates.From + 5}})
		p.do(p.lead, p.reads(p.lead, "recorded as staying in 2 rooms")[0].Do)
		p.equal(sure(p.founder.Today(p.t.Context())).NightsMonth, 5)
	},
	"a buddy has a place again twelve weeks on": func(p *plan) {
		offer := p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		for _, guest := range []core.ID{p.guest, theArrival(p.t, p.lead, &clock{now: p.c.now.AddDate(0, 0, 90)}, "RXX")} {
			p.do(p.host, volunteers.AnswerPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: guest}), Accept: true})
		}
		for days, want := range map[core.Date]int{30: 0, 180: 1} {
			p.equal(len(sure(p.lead.Offers(p.t.Context(), volunteers.OfferFilter{Kind: new(core.OfferBuddy), OpenOnly: true, Begins: p.dates.From + days}))), want)
		}
	},
	"one list on two computers": func(p *plan) {
		d := p.page(p.lead)
		facts, room := d.Seen().Facts, core.RoomFacts{HostOrg: "RXX", Outcode: "GU1", Area: "Guildford"}
		for i, s := range []*sqlite.Store{p.lead, p.founder} {
			var guest, bed core.ID
			for n, name := range []string{"Ewa", []string{"Li", "Omar"}[i]} { // the second rows only number alike
				facts.Import, room.Import = [16]byte{1, byte(n)}, [16]byte{2, byte(n)}
				guest = do(p.t, s, imports.ImportArrival{Facts: facts, Personal: core.Personal{Given: name}}).Began[0]
				bed = do(p.t, s, imports.ImportRoom{Facts: room, Words: rooms.RoomWords{Title: "Annexe"}, Week: 9000}).Began[0]
			}
			dates := core.Range{From: p.dates.From + core.Date(i), To: p.dates.To + core.Date(i)}
			do(p.t, s, bookings.AcceptBooking{Booking: do(p.t, s, bookings.RequestBooking{Room: bed, Arrivals: []core.ID{guest}, Dates: dates}).Began[0]})
		}
		p.meet()
		p.equal(sure(p.lead.CountArrivals(p.t.Context(), guests.ArrivalFilter{})), 4)
		p.equal(sure(p.lead.CountRooms(p.t.Context(), rooms.RoomFilter{HostOrg: "RXX", State: new(core.RoomLive)})), 2)
		p.do(p.lead, p.reads(p.lead, "are both booked into “Annexe")[0].Do)
	},
}

// TestPlansAsTheyReallyGo follows each turn of events to the person who has to hear of it, and takes the act offered.
func TestPlansAsTheyReallyGo(t *testing.T) {
	for name, play := range plans {
		t.Run(name, func(t *testing.T) { play(newPlan(t)) })
	}
}
