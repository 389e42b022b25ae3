package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// vacated is a plan whose guest has left early, with a request for some of her nights.
type vacated struct {
	*plan
	request bookings.RequestBooking
}

func newVacated(t *testing.T) vacated {
	p := newPlan(t)
	next := theArrival(t, p.lead, p.c, "RXX")
	p.day(3)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	return vacated{p, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{next}, Dates: core.Range{From: p.dates.From + 10, To: p.dates.To + 10}}}
}

func (p vacated) hits(s *sqlite.Store, suggest bool) []bookings.RoomHit {
	return sure(s.FindRooms(p.t.Context(), bookings.RoomSearch{Dates: p.request.Dates, Suggest: suggest}))
}

func (p vacated) isProposed(s *sqlite.Store) bool {
	return slices.ContainsFunc(sure(s.Market(p.t.Context())).Rooms, func(r cohort.Room) bool {
		return r.ID == p.room && slices.ContainsFunc(r.Free, core.Range{From: p.request.Dates.From, To: p.dates.To}.Overlaps)
	})
}

const tellHostFirst = "Tell the host first"

func TestNoRequestTellsAHostThatTheirGuestHasGone(t *testing.T) {
	p := newVacated(t)
	r := p.request
	after := bookings.RequestBooking{Room: p.room, Arrivals: r.Arrivals, Dates: core.Range{From: p.dates.To, To: p.dates.To + 28}}
	later := p.do(p.lead, after)
	p.do(p.host, bookings.AcceptBooking{Booking: later})
	p.refuses(p.lead, bookings.ProposeChange{Booking: later, Dates: core.Range{From: p.dates.To - 1, To: after.Dates.To}}, tellHostFirst)
	p.do(p.lead, bookings.CancelBooking{Booking: later, Side: core.SideGuest})

	draft := p.do(p.lead, bookings.DraftBooking{Room: p.room, Arrivals: r.Arrivals, Dates: r.Dates})
	for _, c := range []command.Command{
		r, bookings.RequestBooking{Booking: draft}, bookings.BookByPhone{Request: &r}, bookings.CallHosts{Arrivals: r.Arrivals, Nights: r.Dates, Rooms: []core.ID{p.room}},
	} {
		p.refuses(p.lead, c, tellHostFirst)
	}
	p.do(p.founder, members.RecordOrganisation{Code: "RTK", Name: "Third Trust", Type: core.OrgTrust, ValidFrom: core.DateOf(p.c.now) - 365})
	stranger := invite(t, p.founder, p.c, t.TempDir(), "Uma Shah", "RTK", core.RoleLead)
	evenAll(t, p.founder, stranger)
	p.refuses(stranger, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{theArrival(t, stranger, p.c, "RTK")}, Dates: r.Dates}, tellHostFirst)
	for _, s := range []*sqlite.Store{p.lead, stranger} {
		p.equal(p.hits(s, false)[0].Findings.Has(rooms.Untold), true)
		expect.Len(t, p.hits(s, true), 0)
	}
	p.equal(p.isProposed(p.lead), false)

	p.do(p.lead, sure(phonecall.OpenNotice(t.Context(), p.lead, p.booking)).Told(core.InstantOf(p.c.now)))
	p.equal(p.hits(p.lead, true)[0].Findings.Has(rooms.Untold), false)
	p.equal(p.isProposed(p.lead), true)
	p.do(p.lead, r)
}

func TestAnotherListingOfTheSameBedAlsoWaitsUntilTheHostIsTold(t *testing.T) {
	relist := func(p *plan, title string) core.ID {
		room := live(p.t, p.host, p.c, 0)
		p.do(p.host, rooms.ChangeRoom{Room: room, Facts: sure(p.host.RoomDetail(p.t.Context(), room)).Facts, Words: &rooms.RoomWords{Title: title}})
		return room
	}
	for name, c := range map[string]struct {
		list  func(*plan) core.ID
		waits bool
	}{
		"with the same title": {func(p *plan) core.ID { return relist(p, "quiet double room") }, true},
		"that has been joined with it": {func(p *plan) core.ID {
			room := relist(p, "Back bedroom")
			p.do(p.host, merge.KeepListing{Keep: room, Other: p.room})
			return room
		}, true},
		"but not the host's other room": {func(p *plan) core.ID { return relist(p, "Loft") }, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := newVacated(t)
			p.room = c.list(p.plan)
			p.request.Room = p.room
			isThatRoom := func(h bookings.RoomHit) bool { return h.Room == p.room }
			hits := p.hits(p.lead, false)
			p.equal(hits[slices.IndexFunc(hits, isThatRoom)].Findings.Has(rooms.Untold), c.waits)
			p.equal(slices.ContainsFunc(p.hits(p.lead, true), isThatRoom), !c.waits)
			p.equal(p.isProposed(p.lead), !c.waits)
			if c.waits {
				p.refuses(p.lead, p.request, tellHostFirst)
				p.request.Told = sure(phonecall.DepartureBefore(t.Context(), p.lead, p.request)).Told
			}
			p.do(p.lead, p.request)
		})
	}
}

func TestAListingFromAMergedRecordAlsoWaitsUntilTheHostIsTold(t *testing.T) {
	p := newTwice(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	p.booking = p.book(p.founder, p.sameRoom)
	p.do(p.founder, rooms.ChangeRoom{Room: p.ownRoom, Facts: p.listing(p.ownRoom).Facts, Words: &rooms.RoomWords{Title: "Another title"}})
	p.merge()
	next := theArrival(t, p.lead, p.c, "RXX")
	p.day(3)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	nights := core.Range{From: p.dates.From + 10, To: p.dates.To + 10}
	p.refuses(p.lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{next}, Dates: nights}, tellHostFirst)
}

func TestAHostWhoIsALeadIsNotToldWhyTheirRoomIsNotProposed(t *testing.T) {
	p := newVacated(t)
	p.do(p.founder, members.ChangeRoles{Person: p.person(p.host), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	p.equal(p.hits(p.host, false)[0].Findings.Has(rooms.Untold), false)
	expect.Len(t, sure(p.host.RoomDetail(t.Context(), p.room)).Untold, 0)
	expect.Len(t, p.hits(p.host, true), 0)
	p.equal(p.isProposed(p.host), false)
}

func TestTheNightsOfAGuestWhoHasGoneAreFreeIfNobodyNeedsToTellTheHost(t *testing.T) {
	p := newPlan(t)
	p.day(3)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.host, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	expect.Len(t, sure(p.lead.RoomDetail(t.Context(), p.room)).Untold, 0)
}
