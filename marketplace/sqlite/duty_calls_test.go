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
	"settle.example/settle/marketplace/sqlite/storetest"
)

// calling is a newcomer of RXX for whom the nearest of four rooms is asked, on a Monday. The founder leads RA2.
type calling struct {
	storetest.Plan
	rooms []core.ID
	sent  command.Batch
}

func newCalling(t *testing.T) *calling {
	p := &calling{Plan: storetest.Plan{T: t}}
	p.Founder, p.Clock = storetest.Found(t)
	p.Clock.SetDay(core.NewDate(2027, time.February, 1))
	p.Lead = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
	p.Host = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	p.Share()
	for cell := range int32(4) {
		p.rooms = append(p.rooms, storetest.AddRoom(t, p.Host, p.Clock, 2+2*cell))
	}
	p.Guest = storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
	p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Site = "RA201" })
	p.Dates = core.Range{From: core.DateOf(p.Clock.Time) + 35, To: core.DateOf(p.Clock.Time) + 63}
	p.sent = p.propose(p.Lead, "RXX")
	storetest.Do(t, p.Lead, p.sent)
	return p
}

func (p *calling) propose(s *sqlite.Store, org string) command.Batch {
	return command.Batch{Commands: storetest.Must(s.Market(p.T.Context())).Propose(p.T.Context(), cohort.Choice{Org: org}, nil).Calls()}
}

// stands compares the guest's bookings, each as the room's number and its state.
func (p *calling) stands(s *sqlite.Store, want string) {
	p.T.Helper()
	var got []string
	for _, b := range unfilteredPage(&p.Plan, s).Bookings {
		got = append(got, fmt.Sprint(slices.Index(p.rooms, b.Room), " ", b.State))
	}
	slices.Sort(got)
	p.Equal(strings.Join(got, ", "), want)
}

// request is the guest's open booking of a room, once all have heard of it.
func (p *calling) request(room int) bookings.BookingRow {
	p.Share()
	all := unfilteredPage(&p.Plan, p.Host).Bookings
	return all[slices.IndexFunc(all, func(b bookings.BookingRow) bool { return b.Room == p.rooms[room] && b.State.Open() })]
}

func (p *calling) wait(hours time.Duration, on *sqlite.Store) {
	p.Clock.Time = p.Clock.Time.Add(hours * time.Hour)
	p.Equal(on.Ripen(p.T.Context()), nil)
}

func (p *calling) colleague() *sqlite.Store {
	p.Share()
	s := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Mair Jones", "RXX", core.RoleLead)
	storetest.Exchange(p.T, p.Founder, s)
	p.Share()
	storetest.Exchange(p.T, p.Founder, s)
	return s
}

// share asks instead for a double room, number 4, for the guest and a friend.
func (p *calling) share(friendFirst bool) (friend core.ID) {
	p.Do(p.Lead, bookings.StopCalls{Arrival: p.Guest})
	home := p.Do(p.Host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane"})
	p.rooms = append(p.rooms, p.Do(p.Host, storetest.Listing(func(l *rooms.ListRoom) { l.Facts.Home, l.Facts.Guests = home, 2 })))
	friend = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
	both := []core.ID{p.Guest, friend}
	if friendFirst {
		slices.Reverse(both)
	}
	p.Do(p.Lead, bookings.CallHosts{Arrivals: both, Nights: p.Dates, Rooms: p.rooms[4:]})
	return friend
}

var callings = map[string]func(*calling){
	"either of two who share does not come": func(p *calling) {
		for _, first := range []bool{true, false} {
			p.Do(p.Lead, arrivals.CloseArrival{Arrival: p.share(first)})
			p.Equal(p.request(4).People, 1)
		}
		p.stands(p.Host, "0 withdrawn, 4 requested, 4 withdrawn, 4 withdrawn, 4 withdrawn")
	},
	"a yes for two is not confirmed unseen when one does not come": func(p *calling) {
		friend := p.share(false)
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.request(4).Booking})
		p.Equal(len(cohort.Confirmations(storetest.Must(p.Lead.Calls(p.T.Context())))), 1)
		p.Do(p.Lead, arrivals.CloseArrival{Arrival: friend})
		p.Equal(len(cohort.Confirmations(storetest.Must(p.Lead.Calls(p.T.Context())))), 0)
	},
	"the family comes after all": func(p *calling) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Needs = core.NeedCouple | core.NeedChildren })
		p.wait(49, p.Lead)
		p.stands(p.Lead, "0 requested")
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.request(0).Booking})
		p.WantTask(p.Lead, "The request did not mention these needs: arrives with a partner")
		p.Equal(len(cohort.Confirmations(storetest.Must(p.Lead.Calls(p.T.Context())))), 0)
	},
	"a turn that began on a Saturday ends before midnight": func(p *calling) {
		p.wait(5*24, p.Lead)
		p.Share()
		p.WantTask(p.Host, "by 9 February 2027.")
	},
	"a taxi or a hotel outdates the pack": func(p *calling) {
		for gap, want := range map[core.GapKind]string{core.GapPickup: "the pickup has changed", core.GapBed: "the nights arranged outside Settle have changed"} {
			p.Tick(p.Lead, core.StepPack, core.StepDone, 0)
			p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: gap})
			p.Equal(p.Journey(p.Lead).Step(core.StepPack).Changed, want)
		}
	},
	"pressed twice": func(p *calling) {
		p.Equal(len(storetest.Do(p.T, p.Lead, p.sent).Refs), 0)
		p.Equal(len(p.propose(p.Lead, "RXX").Commands), 0)
		p.stands(p.Lead, "0 requested")
	},
	"each no asks the next, and then the next best is offered": func(p *calling) {
		for room := range 3 {
			p.Do(p.Host, bookings.DeclineBooking{Booking: p.request(room).Booking})
		}
		p.WantTask(p.Founder, "no more reserve rooms to request")
		p.Do(p.Lead, p.WantTask(p.Lead, "The next best room is Quiet double room")[0].Do)
		p.stands(p.Host, "0 declined, 1 declined, 2 declined, 3 requested")
		p.Do(p.Host, bookings.DeclineBooking{Booking: p.request(3).Booking})
		p.WantTask(p.Lead, "All suitable hosts have already been asked")
	},
	"silence asks the next, and a late yes counts": func(p *calling) {
		p.Share()
		p.WantTask(p.Host, "Accept or decline by 3 February")
		p.Equal(p.request(0).AnswerBy(core.InstantOf(p.Clock.Time)).Date(), core.NewDate(2027, time.February, 3))
		p.wait(47, p.Lead)
		p.stands(p.Lead, "0 requested")
		p.wait(48, p.Lead)
		p.wait(72, p.Lead) // a weekend
		p.stands(p.Lead, "0 requested, 1 requested")
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.request(0).Booking})
		p.stands(p.Host, "0 accepted, 1 withdrawn")
		p.Do(p.Lead, command.Batch{Commands: cohort.Confirmations(storetest.Must(p.Lead.Calls(p.T.Context())))})
		p.stands(p.Host, "0 confirmed, 1 withdrawn")
	},
	"after three silences the gap offers the next best": func(p *calling) {
		for range 3 {
			p.wait(7*24, p.Lead)
		}
		p.Equal(storetest.Must(p.Lead.Gaps(p.T.Context(), arrivals.GapFilter{})).Rows[0].Act.Label, "Request next best room")
	},
	"of two who say yes one is given back": func(p *calling) {
		p.wait(49, p.Lead)
		p.Do(p.Host, command.Batch{Commands: []command.Command{bookings.AcceptBooking{Booking: p.request(0).Booking}, bookings.AcceptBooking{Booking: p.request(1).Booking}}})
		p.Equal(len(cohort.Confirmations(storetest.Must(p.Lead.Calls(p.T.Context())))), 0)
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.request(1).Booking})
		p.stands(p.Host, "0 withdrawn, 1 confirmed")
	},
	"a colleague's computer steps in, and the first one wakes unaware": func(p *calling) {
		other := p.colleague()
		p.wait(59, other)
		p.stands(other, "0 requested")
		p.wait(2, other)
		p.stands(other, "0 requested, 1 requested")
		p.wait(1, p.Lead)
		storetest.Exchange(p.T, p.Lead, other)
		p.stands(p.Lead, "0 requested, 1 requested, 1 withdrawn")
		p.Equal(p.request(1).Guest, "Adaeze Nwosu")
		p.Do(p.Host, bookings.DeclineBooking{Booking: p.request(1).Booking})
		p.stands(p.Host, "0 requested, 1 declined, 1 withdrawn, 2 requested")
	},
	"the lead has left": func(p *calling) {
		other := p.colleague()
		storetest.Do(p.T, p.Host, bookings.DeclineBooking{Booking: p.request(0).Booking})
		storetest.Do(p.T, p.Founder, members.RevokeDevice{Device: storetest.Must(p.Lead.Me(p.T.Context())).Device, Reason: core.ReasonLeft})
		storetest.Exchange(p.T, p.Founder, p.Host)
		storetest.Exchange(p.T, p.Founder, other)
		p.stands(other, "0 declined, 1 requested")
	},
	"two trusts ask for one room, cut off from each other": func(p *calling) {
		storetest.AddArrival(p.T, p.Founder, p.Clock, "RA2")
		rival := p.propose(p.Founder, "RA2").Commands[0].(bookings.CallHosts)
		rival.Rooms = p.rooms[:3]
		won := storetest.Do(p.T, p.Founder, rival).Began[1]
		p.Share()
		p.Do(p.Host, bookings.AcceptBooking{Booking: won})
		p.stands(p.Host, "0 withdrawn, 1 requested")
		p.WantTask(p.Lead, "The room requested for Adaeze Nwosu has been taken by someone else")
	},
	"a reserve that is asked for somebody else is left to them": func(p *calling) {
		p.Do(p.Founder, bookings.RequestBooking{Room: p.rooms[1], Arrivals: []core.ID{storetest.AddArrival(p.T, p.Founder, p.Clock, "RA2")}, Dates: p.Dates})
		p.Do(p.Host, bookings.DeclineBooking{Booking: p.request(0).Booking})
		p.stands(p.Host, "0 declined, 2 requested")
	},
	"the flight moves": func(p *calling) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 86400 })
		p.stands(p.Host, "0 requested, 0 withdrawn")
		p.Equal(p.request(0).Dates, core.Range{From: p.Dates.From + 3, To: p.Dates.To + 3})
		_, err := p.Lead.Do(p.T.Context(), p.sent)
		p.Equal(core.CodeOf(err), core.Changed)
	},
	"a hotel for the first nights": func(p *calling) {
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{To: p.Dates.From + 2}})
		p.Equal(p.request(0).Dates, core.Range{From: p.Dates.From + 2, To: p.Dates.To})
	},
	"with no number of nights, only their own home ends the search": func(p *calling) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{To: p.Dates.From + 1}})
		p.Equal(p.request(0).Dates, core.Range{From: p.Dates.From + 1, To: p.Dates.To})
		p.Do(p.Lead, arrivals.RecordOwnHome{Arrival: p.Guest})
		p.stands(p.Lead, "0 withdrawn, 0 withdrawn")
	},
	"a bed is found by hand, and cancelled later": func(p *calling) {
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Book(p.Host, p.rooms[3])})
		p.wait(100, p.Lead)
		p.stands(p.Lead, "0 withdrawn, 3 cancelled")
	},
	"closed, withdrawn by hand or stopped, nobody else is asked": func(p *calling) {
		p.Do(p.Lead, arrivals.CloseArrival{Arrival: p.Guest})
		p.Do(p.Lead, guests.ReopenArrival{Arrival: p.Guest})
		p.Do(p.Lead, p.sent)
		p.Do(p.Lead, bookings.WithdrawBooking{Booking: p.request(0).Booking})
		p.Do(p.Lead, p.sent)
		storetest.Do(p.T, p.Lead, bookings.StopCalls{Arrival: p.Guest})
		p.stands(p.Lead, "0 withdrawn, 0 withdrawn, 0 withdrawn")
	},
	"for tomorrow all are asked at once": func(p *calling) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 34 * 86400 })
		p.stands(p.Host, "0 requested, 0 withdrawn, 1 requested, 2 requested")
	},
	"step-free is not confirmed unseen": func(p *calling) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Needs = core.NeedStepFree })
		p.Do(p.Lead, bookings.StopCalls{Arrival: p.Guest})
		p.Do(p.Lead, p.sent)
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.request(0).Booking})
		p.Equal(len(cohort.Confirmations(storetest.Must(p.Lead.Calls(p.T.Context())))), 0)
		p.WantTask(p.Lead, "needs a step-free home")
		booking := p.request(0).Booking
		expect.Equal(p.T, storetest.Must(p.Lead.BookingDetail(p.T.Context(), booking)).Cautions, []string{bookings.StepFreeCaution})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: booking})
		expect.Equal(p.T, storetest.Must(p.Lead.BookingDetail(p.T.Context(), booking)).Cautions, []string{"The guest needs a step-free home, but " +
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
	s, c := storetest.Found(t)
	r, today := rand.New(rand.NewPCG(5, 6)), core.DateOf(c.Time)
	for house := range 6 {
		home := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 1 + r.IntN(2), Address: "1 Mill Lane"}).Began[0]
		for room := range 3 {
			id := storetest.Do(t, s, storetest.Listing(func(l *rooms.ListRoom) {
				l.Words.Title = fmt.Sprint("Room ", 3*house+room) // or each could be the same bed
				f := &l.Facts
				f.Home, f.GapDays, f.NoticeDays, f.MinNights, f.MaxNights = home, r.IntN(4), r.IntN(30), r.IntN(20), 20*r.IntN(3)
			})).Began[0]
			away := today + core.Date(r.IntN(150))
			storetest.Do(t, s, rooms.BlockDates{Room: id, Ranges: []core.Range{{From: away, To: away + 5}}})
		}
	}
	sent := 0
	for wave := range 4 {
		for i := range 12 {
			storetest.Do(t, s, storetest.Nurse(today+core.Date(3+r.IntN(120)), "Ada", fmt.Sprint("Obi ", wave, i), func(a *arrivals.RecordArrival) { a.Facts.Nights = 5 + r.IntN(50) }))
		}
		calls := storetest.Must(s.Market(t.Context())).Propose(t.Context(), cohort.Choice{}, nil).Calls()
		for _, call := range calls {
			call := call.(bookings.CallHosts)
			for _, id := range call.Rooms {
				storetest.Do(t, s, command.Preview{Commands: []command.Command{bookings.RequestBooking{Room: id, Arrivals: call.Arrivals, Dates: call.Nights}}})
			}
		}
		storetest.Do(t, s, command.Batch{Commands: calls})
		sent += len(calls)
		for _, call := range storetest.Must(s.Calls(t.Context())) {
			if wave%2 == 1 && call.State == bookings.CallAsking {
				storetest.Do(t, s, bookings.AcceptBooking{Booking: call.Booking})
			}
		}
	}
	if got := len(cohort.Confirmations(storetest.Must(s.Calls(t.Context())))); got != sent || sent < 24 {
		t.Errorf("got %d yeses to %d requests, want all of at least 24", got, sent)
	}
}
