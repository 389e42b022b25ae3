package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// calling is a newcomer of RXX for whom the nearest of four rooms is asked, on a Monday. The founder leads RA2.
type calling struct {
	plan
	rooms []core.ID
	sent  command.Batch
}

func newCalling(t *testing.T) *calling {
	p := &calling{plan: plan{t: t}}
	p.founder, p.c = found(t)
	p.c.set(core.NewDate(2027, time.February, 1))
	p.lead = invite(t, p.founder, p.c, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
	p.host = invite(t, p.founder, p.c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	p.meet()
	for cell := range int32(4) {
		p.rooms = append(p.rooms, live(t, p.host, p.c, 2+2*cell))
	}
	p.guest = theArrival(t, p.lead, p.c, "RXX")
	p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Site = "RA201" })
	p.dates = core.Range{From: core.DateOf(p.c.now) + 35, To: core.DateOf(p.c.now) + 63}
	p.sent = p.propose(p.lead, "RXX")
	do(t, p.lead, p.sent)
	return p
}

func (p *calling) propose(s *sqlite.Store, org string) command.Batch {
	return command.Batch{Commands: sure(s.Market(p.t.Context())).Propose(p.t.Context(), cohort.Choice{Org: org}, nil).Calls()}
}

// stands compares the guest's bookings, each as the room's number and its state.
func (p *calling) stands(s *sqlite.Store, want string) {
	p.t.Helper()
	var got []string
	for _, b := range p.unfilteredPage(s).Bookings {
		got = append(got, fmt.Sprint(slices.Index(p.rooms, b.Room), " ", b.State))
	}
	slices.Sort(got)
	p.equal(strings.Join(got, ", "), want)
}

// request is the guest's open booking of a room, once all have heard of it.
func (p *calling) request(room int) bookings.BookingRow {
	p.meet()
	all := p.unfilteredPage(p.host).Bookings
	return all[slices.IndexFunc(all, func(b bookings.BookingRow) bool { return b.Room == p.rooms[room] && b.State.Open() })]
}

func (p *calling) wait(hours time.Duration, on *sqlite.Store) {
	p.c.now = p.c.now.Add(hours * time.Hour)
	p.equal(on.Ripen(p.t.Context()), nil)
}

func (p *calling) colleague() *sqlite.Store {
	p.meet()
	s := invite(p.t, p.founder, p.c, p.t.TempDir(), "Mair Jones", "RXX", core.RoleLead)
	even(p.t, p.founder, s)
	p.meet()
	even(p.t, p.founder, s)
	return s
}

// share asks instead for a double room, number 4, for the guest and a friend.
func (p *calling) share(friendFirst bool) (friend core.ID) {
	p.do(p.lead, bookings.StopCalls{Arrival: p.guest})
	home := p.do(p.host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane"})
	p.rooms = append(p.rooms, p.do(p.host, room(func(l *rooms.ListRoom) { l.Facts.Home, l.Facts.Guests = home, 2 })))
	friend = theArrival(p.t, p.lead, p.c, "RXX")
	both := []core.ID{p.guest, friend}
	if friendFirst {
		slices.Reverse(both)
	}
	p.do(p.lead, bookings.CallHosts{Arrivals: both, Nights: p.dates, Rooms: p.rooms[4:]})
	return friend
}

var callings = map[string]func(*calling){
	"either of two who share does not come": func(p *calling) {
		for _, first := range []bool{true, false} {
			p.do(p.lead, arrivals.CloseArrival{Arrival: p.share(first)})
			p.equal(p.request(4).People, 1)
		}
		p.stands(p.host, "0 withdrawn, 4 requested, 4 withdrawn, 4 withdrawn, 4 withdrawn")
	},
	"a yes for two is not confirmed unseen when one does not come": func(p *calling) {
		friend := p.share(false)
		p.do(p.host, bookings.AcceptBooking{Booking: p.request(4).Booking})
		p.equal(len(cohort.Confirmations(sure(p.lead.Calls(p.t.Context())))), 1)
		p.do(p.lead, arrivals.CloseArrival{Arrival: friend})
		p.equal(len(cohort.Confirmations(sure(p.lead.Calls(p.t.Context())))), 0)
	},
	"the family comes after all": func(p *calling) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Needs = core.NeedCouple | core.NeedChildren })
		p.wait(49, p.lead)
		p.stands(p.lead, "0 requested")
		p.do(p.host, bookings.AcceptBooking{Booking: p.request(0).Booking})
		p.reads(p.lead, "The request did not mention these needs: arrives with a partner")
		p.equal(len(cohort.Confirmations(sure(p.lead.Calls(p.t.Context())))), 0)
	},
	"a turn that began on a Saturday ends before midnight": func(p *calling) {
		p.wait(5*24, p.lead)
		p.meet()
		p.reads(p.host, "by 9 February 2027.")
	},
	"a taxi or a hotel outdates the pack": func(p *calling) {
		for gap, want := range map[core.GapKind]string{core.GapPickup: "the pickup has changed", core.GapBed: "the nights arranged outside Settle have changed"} {
			p.tick(p.lead, core.StepPack, core.StepDone, 0)
			p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: gap})
			p.equal(p.journey(p.lead).Step(core.StepPack).Changed, want)
		}
	},
	"pressed twice": func(p *calling) {
		p.equal(len(do(p.t, p.lead, p.sent).Refs), 0)
		p.equal(len(p.propose(p.lead, "RXX").Commands), 0)
		p.stands(p.lead, "0 requested")
	},
	"each no asks the next, and then the next best is offered": func(p *calling) {
		for room := range 3 {
			p.do(p.host, bookings.DeclineBooking{Booking: p.request(room).Booking})
		}
		p.reads(p.founder, "no more reserve rooms to request")
		p.do(p.lead, p.reads(p.lead, "The next best room is Quiet double room")[0].Do)
		p.stands(p.host, "0 declined, 1 declined, 2 declined, 3 requested")
		p.do(p.host, bookings.DeclineBooking{Booking: p.request(3).Booking})
		p.reads(p.lead, "All suitable hosts have already been asked")
	},
	"silence asks the next, and a late yes counts": func(p *calling) {
		p.meet()
		p.reads(p.host, "Accept or decline by 3 February")
		p.equal(p.request(0).AnswerBy(core.InstantOf(p.c.now)).Date(), core.NewDate(2027, time.February, 3))
		p.wait(47, p.lead)
		p.stands(p.lead, "0 requested")
		p.wait(48, p.lead)
		p.wait(72, p.lead) // a weekend
		p.stands(p.lead, "0 requested, 1 requested")
		p.do(p.host, bookings.AcceptBooking{Booking: p.request(0).Booking})
		p.stands(p.host, "0 accepted, 1 withdrawn")
		p.do(p.lead, command.Batch{Commands: cohort.Confirmations(sure(p.lead.Calls(p.t.Context())))})
		p.stands(p.host, "0 confirmed, 1 withdrawn")
	},
	"after three silences the gap offers the next best": func(p *calling) {
		for range 3 {
			p.wait(7*24, p.lead)
		}
		p.equal(sure(p.lead.Gaps(p.t.Context(), arrivals.GapFilter{})).Rows[0].Act.Label, "Request next best room")
	},
	"of two who say yes one is given back": func(p *calling) {
		p.wait(49, p.lead)
		p.do(p.host, command.Batch{Commands: []command.Command{bookings.AcceptBooking{Booking: p.request(0).Booking}, bookings.AcceptBooking{Booking: p.request(1).Booking}}})
		p.equal(len(cohort.Confirmations(sure(p.lead.Calls(p.t.Context())))), 0)
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.request(1).Booking})
		p.stands(p.host, "0 withdrawn, 1 confirmed")
	},
	"a colleague's computer steps in, and the first one wakes unaware": func(p *calling) {
		other := p.colleague()
		p.wait(59, other)
		p.stands(other, "0 requested")
		p.wait(2, other)
		p.stands(other, "0 requested, 1 requested")
		p.wait(1, p.lead)
		even(p.t, p.lead, other)
		p.stands(p.lead, "0 requested, 1 requested, 1 withdrawn")
		p.equal(p.request(1).Guest, "Adaeze Nwosu")
		p.do(p.host, bookings.DeclineBooking{Booking: p.request(1).Booking})
		p.stands(p.host, "0 requested, 1 declined, 1 withdrawn, 2 requested")
	},
	"the lead has left": func(p *calling) {
		other := p.colleague()
		do(p.t, p.host, bookings.DeclineBooking{Booking: p.request(0).Booking})
		do(p.t, p.founder, members.RevokeDevice{Device: sure(p.lead.Me(p.t.Context())).Device, Reason: core.ReasonLeft})
		even(p.t, p.founder, p.host)
		even(p.t, p.founder, other)
		p.stands(other, "0 declined, 1 requested")
	},
	"two trusts ask for one room, cut off from each other": func(p *calling) {
		theArrival(p.t, p.founder, p.c, "RA2")
		rival := p.propose(p.founder, "RA2").Commands[0].(bookings.CallHosts)
		rival.Rooms = p.rooms[:3]
		won := do(p.t, p.founder, rival).Began[1]
		p.meet()
		p.do(p.host, bookings.AcceptBooking{Booking: won})
		p.stands(p.host, "0 withdrawn, 1 requested")
		p.reads(p.lead, "The room requested for Adaeze Nwosu has been taken by someone else")
	},
	"a reserve that is asked for somebody else is left to them": func(p *calling) {
		p.do(p.founder, bookings.RequestBooking{Room: p.rooms[1], Arrivals: []core.ID{theArrival(p.t, p.founder, p.c, "RA2")}, Dates: p.dates})
		p.do(p.host, bookings.DeclineBooking{Booking: p.request(0).Booking})
		p.stands(p.host, "0 declined, 2 requested")
	},
	"the flight moves": func(p *calling) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 86400 })
		p.stands(p.host, "0 requested, 0 withdrawn")
		p.equal(p.request(0).Dates, core.Range{From: p.dates.From + 3, To: p.dates.To + 3})
		_, err := p.lead.Do(p.t.Context(), p.sent)
		p.equal(core.CodeOf(err), core.Changed)
	},
	"a hotel for the first nights": func(p *calling) {
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{To: p.dates.From + 2}})
		p.equal(p.request(0).Dates, core.Range{From: p.dates.From + 2, To: p.dates.To})
	},
	"with no number of nights, only their own home ends the search": func(p *calling) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{To: p.dates.From + 1}})
		p.equal(p.request(0).Dates, core.Range{From: p.dates.From + 1, To: p.dates.To})
		p.do(p.lead, arrivals.RecordOwnHome{Arrival: p.guest})
		p.stands(p.lead, "0 withdrawn, 0 withdrawn")
	},
	"a bed is found by hand, and cancelled later": func(p *calling) {
		p.do(p.lead, bookings.CancelBooking{Booking: p.book(p.host, p.rooms[3])})
		p.wait(100, p.lead)
		p.stands(p.lead, "0 withdrawn, 3 cancelled")
	},
	"closed, withdrawn by hand or stopped, nobody else is asked": func(p *calling) {
		p.do(p.lead, arrivals.CloseArrival{Arrival: p.guest})
		p.do(p.lead, guests.ReopenArrival{Arrival: p.guest})
		p.do(p.lead, p.sent)
		p.do(p.lead, bookings.WithdrawBooking{Booking: p.request(0).Booking})
		p.do(p.lead, p.sent)
		do(p.t, p.lead, bookings.StopCalls{Arrival: p.guest})
		p.stands(p.lead, "0 withdrawn, 0 withdrawn, 0 withdrawn")
	},
	"for tomorrow all are asked at once": func(p *calling) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 34 * 86400 })
		p.stands(p.host, "0 requested, 0 withdrawn, 1 requested, 2 requested")
	},
	"step-free is not confirmed unseen": func(p *calling) {
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Needs = core.NeedStepFree })
		p.do(p.lead, bookings.StopCalls{Arrival: p.guest})
		p.do(p.lead, p.sent)
		p.do(p.host, bookings.AcceptBooking{Booking: p.request(0).Booking})
		p.equal(len(cohort.Confirmations(sure(p.lead.Calls(p.t.Context())))), 0)
		p.reads(p.lead, "needs a step-free home")
		booking := p.request(0).Booking
		expect.Equal(p.t, sure(p.lead.BookingDetail(p.t.Context(), booking)).Cautions, []string{bookings.StepFreeCaution})
		p.do(p.lead, bookings.ConfirmBooking{Booking: booking})
		expect.Equal(p.t, sure(p.lead.BookingDetail(p.t.Context(), booking)).Cautions, []string{"The guest needs a step-free home, but " +
			"this home may have steps. Check with the host, and find another room if this one is not suitable."})
	},
}

func TestCallsAsTheyReallyGo(t *testing.T) {
	for name, play := range callings {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(newCalling(t))
		})
	}
}

// TestProposedRoomsAreNeverRefused places wave after wave in rooms with every kind of term, and accepts all requests.
func TestProposedRoomsAreNeverRefused(t *testing.T) {
	s, c := found(t)
	r, today := rand.New(rand.NewPCG(5, 6)), core.DateOf(c.now)
	for range 6 {
		home := do(t, s, rooms.AddHome{LodgerLimit: 1 + r.IntN(2), Address: "1 Mill Lane"}).Began[0]
		for range 3 {
			id := do(t, s, room(func(l *rooms.ListRoom) {
				f := &l.Facts
				f.Home, f.GapDays, f.NoticeDays, f.MinNights, f.MaxNights = home, r.IntN(4), r.IntN(30), r.IntN(20), 20*r.IntN(3)
			})).Began[0]
			away := today + core.Date(r.IntN(150))
			do(t, s, rooms.BlockDates{Room: id, Ranges: []core.Range{{From: away, To: away + 5}}})
		}
	}
	sent := 0
	for wave := range 4 {
		for i := range 12 {
			do(t, s, nurse(today+core.Date(3+r.IntN(120)), "Ada", fmt.Sprint("Obi ", wave, i), func(a *arrivals.RecordArrival) { a.Facts.Nights = 5 + r.IntN(50) }))
		}
		calls := sure(s.Market(t.Context())).Propose(t.Context(), cohort.Choice{}, nil).Calls()
		for _, call := range calls {
			call := call.(bookings.CallHosts)
			for _, id := range call.Rooms {
				do(t, s, command.Preview{Commands: []command.Command{bookings.RequestBooking{Room: id, Arrivals: call.Arrivals, Dates: call.Nights}}})
			}
		}
		do(t, s, command.Batch{Commands: calls})
		sent += len(calls)
		for _, call := range sure(s.Calls(t.Context())) {
			if wave%2 == 1 && call.State == bookings.CallAsking {
				do(t, s, bookings.AcceptBooking{Booking: call.Booking})
			}
		}
	}
	if got := len(cohort.Confirmations(sure(s.Calls(t.Context())))); got != sent || sent < 24 {
		t.Errorf("got %d yeses to %d requests, want all of at least 24", got, sent)
	}
}
