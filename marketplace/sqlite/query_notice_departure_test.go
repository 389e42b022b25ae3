package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/feature/phonecall"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/sqlite"
)

// vacated is a plan whose guest has left early, with a request for some of her nights.
type vacated struct {
	*plan
	request m.RequestBooking
}

func newVacated(t *testing.T) vacated {
	p := newPlan(t)
	next := arrival(t, p.lead, p.c, "RXX")
	p.day(3)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, m.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	return vacated{p, m.RequestBooking{Room: p.room, Arrivals: []m.ID{next}, Dates: m.Range{From: p.dates.From + 10, To: p.dates.To + 10}}}
}

func (p vacated) hits(s *sqlite.Store, suggest bool) []m.RoomHit {
	return sure(s.FindRooms(p.t.Context(), m.RoomSearch{Dates: p.request.Dates, Suggest: suggest}))
}

func (p vacated) isProposed(s *sqlite.Store) bool {
	return slices.ContainsFunc(sure(s.Market(p.t.Context())).Rooms, func(r cohort.Room) bool {
		return r.ID == p.room && slices.ContainsFunc(r.Free, m.Range{From: p.request.Dates.From, To: p.dates.To}.Overlaps)
	})
}

const tellHostFirst = "Tell the host first"

func TestNoRequestTellsAHostThatTheirGuestHasGone(t *testing.T) {
	p := newVacated(t)
	r := p.request
	after := m.RequestBooking{Room: p.room, Arrivals: r.Arrivals, Dates: m.Range{From: p.dates.To, To: p.dates.To + 28}}
	later := p.do(p.lead, after)
	p.do(p.host, m.AcceptBooking{Booking: later})
	p.refuses(p.lead, m.ProposeChange{Booking: later, Dates: m.Range{From: p.dates.To - 1, To: after.Dates.To}}, tellHostFirst)
	p.do(p.lead, m.CancelBooking{Booking: later, Side: m.SideGuest})

	draft := p.do(p.lead, m.DraftBooking{Room: p.room, Arrivals: r.Arrivals, Dates: r.Dates})
	for _, c := range []m.Command{
		r, m.RequestBooking{Booking: draft}, m.BookByPhone{Request: &r}, m.CallHosts{Arrivals: r.Arrivals, Nights: r.Dates, Rooms: []m.ID{p.room}},
	} {
		p.refuses(p.lead, c, tellHostFirst)
	}
	p.do(p.founder, m.RecordOrganisation{Code: "RTK", Name: "Third Trust", Type: m.OrgTrust, ValidFrom: m.DateOf(p.c.now) - 365})
	stranger := invite(t, p.founder, p.c, t.TempDir(), "Uma Shah", "RTK", m.RoleLead)
	evenAll(t, p.founder, stranger)
	p.refuses(stranger, m.RequestBooking{Room: p.room, Arrivals: []m.ID{arrival(t, stranger, p.c, "RTK")}, Dates: r.Dates}, tellHostFirst)
	for _, s := range []*sqlite.Store{p.lead, stranger} {
		p.equal(p.hits(s, false)[0].Findings.Has(fit.Untold), true)
		expect.Len(t, p.hits(s, true), 0)
	}
	p.equal(p.isProposed(p.lead), false)

	p.do(p.lead, sure(phonecall.Open(t.Context(), p.lead, p.booking)).Told(m.InstantOf(p.c.now)))
	p.equal(p.hits(p.lead, true)[0].Findings.Has(fit.Untold), false)
	p.equal(p.isProposed(p.lead), true)
	p.do(p.lead, r)
}

func TestAnotherListingOfTheSameBedAlsoWaitsUntilTheHostIsTold(t *testing.T) {
	relist := func(p *plan, title string) m.ID {
		room := live(p.t, p.host, p.c, 0)
		p.do(p.host, m.ChangeRoom{Room: room, Facts: sure(p.host.RoomDetail(p.t.Context(), room)).Facts, Words: &m.RoomWords{Title: title}})
		return room
	}
	for name, c := range map[string]struct {
		list  func(*plan) m.ID
		waits bool
	}{
		"with the same title": {func(p *plan) m.ID { return relist(p, "quiet double room") }, true},
		"that has been joined with it": {func(p *plan) m.ID {
			room := relist(p, "Back bedroom")
			p.do(p.host, membermerge.KeepListing{Keep: room, Other: p.room})
			return room
		}, true},
		"but not the host's other room": {func(p *plan) m.ID { return relist(p, "Loft") }, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := newVacated(t)
			p.room = c.list(p.plan)
			p.request.Room = p.room
			isThatRoom := func(h m.RoomHit) bool { return h.Room == p.room }
			hits := p.hits(p.lead, false)
			p.equal(hits[slices.IndexFunc(hits, isThatRoom)].Findings.Has(fit.Untold), c.waits)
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
	p.do(p.lead, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
	p.booking = p.book(p.founder, p.sameRoom)
	p.do(p.founder, m.ChangeRoom{Room: p.ownRoom, Facts: p.listing(p.ownRoom).Facts, Words: &m.RoomWords{Title: "Another title"}})
	p.merge()
	next := arrival(t, p.lead, p.c, "RXX")
	p.day(3)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, m.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	nights := m.Range{From: p.dates.From + 10, To: p.dates.To + 10}
	p.refuses(p.lead, m.RequestBooking{Room: p.ownRoom, Arrivals: []m.ID{next}, Dates: nights}, tellHostFirst)
}

func TestAHostWhoIsALeadIsNotToldWhyTheirRoomIsNotProposed(t *testing.T) {
	p := newVacated(t)
	p.do(p.founder, m.ChangeRoles{Person: p.person(p.host), Org: "RXX", Roles: m.RoleHost | m.RoleLead})
	p.equal(p.hits(p.host, false)[0].Findings.Has(fit.Untold), false)
	expect.Len(t, sure(p.host.RoomDetail(t.Context(), p.room)).Untold, 0)
	expect.Len(t, p.hits(p.host, true), 0)
	p.equal(p.isProposed(p.host), false)
}

func TestTheNightsOfAGuestWhoHasGoneAreFreeIfNobodyNeedsToTellTheHost(t *testing.T) {
	p := newPlan(t)
	p.day(3)
	p.do(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.host, m.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	expect.Len(t, sure(p.lead.RoomDetail(t.Context(), p.room)).Untold, 0)
}
