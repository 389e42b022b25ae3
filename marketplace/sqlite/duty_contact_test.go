package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

func (p *plan) reaches(s *sqlite.Store, person core.ID) string {
	d := sure(s.Contact(p.t.Context(), person))
	return d.Email + "|" + d.Phone
}

func (p *plan) listContact(change rooms.ContactChange) {
	p.do(p.host, rooms.ChangeRoom{Room: p.room, Facts: sure(p.host.RoomDetail(p.t.Context(), p.room)).Facts, Contact: &change})
}

var contactDetailsOnce = map[string]func(*plan){
	"a listing's details become the member's, until they remove them": func(p *plan) {
		host := p.person(p.host)
		p.listContact(rooms.ContactChange{Email: new("sian@example.org")})
		p.do(p.host, amend.SetContact{Phone: new("07700 900321")})
		p.equal(p.reaches(p.founder, host), "sian@example.org|07700 900321")
		p.equal(p.reaches(p.lead, host), "|")
		p.do(p.host, amend.SetContact{Email: new("")})
		p.listContact(rooms.ContactChange{Email: new("other@example.org"), Phone: new("01632 960111")})
		p.equal(p.reaches(p.founder, host), "|07700 900321")
	},
	"a lead's number does not come from their listing or an import": func(p *plan) {
		host, me := p.person(p.host), sure(p.host.Me(p.t.Context()))
		p.do(p.founder, members.ChangeRoles{Person: host, Org: me.Org, Roles: me.Roles | core.RoleLead})
		was := sure(p.host.Contact(p.t.Context(), host)).Phone
		p.listContact(rooms.ContactChange{Phone: new("01632 960111")})
		p.do(p.founder, imports.ImportPerson{Person: host, Email: "sian@example.org", Phone: "01632 960112"})
		p.equal(p.reaches(p.founder, host), "sian@example.org|"+was)
	},
	"a number given as a host is not passed on as a lead's": func(p *plan) {
		host := p.person(p.host)
		asLead := func() string { return sure(p.host.Contact(p.t.Context(), host)).AsLead().Phone }
		p.do(p.host, amend.SetContact{Phone: new("07700 900321")})
		me := sure(p.host.Me(p.t.Context()))
		p.do(p.founder, members.ChangeRoles{Person: host, Org: me.Org, Roles: me.Roles | core.RoleLead})
		p.equal(asLead(), "")
		p.equal(p.reaches(p.host, host), "|07700 900321")
		p.do(p.host, amend.SetContact{Phone: new("07700 900321")})
		p.equal(asLead(), "07700 900321")
	},
	"a booking has the host's current number": func(p *plan) {
		for _, listed := range []string{"", "07700 900321"} {
			p.do(p.host, amend.SetContact{Phone: new("07700 900321")})
			p.listContact(rooms.ContactChange{Phone: &listed})
			p.do(p.host, amend.SetContact{Phone: new("07700 900322")})
			p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
			p.booking = p.book(p.host, p.room)
			p.equal(p.stay(p.lead).Phone, "07700 900322")
		}
		p.listContact(rooms.ContactChange{Phone: new("01632 960111")})
		p.equal(p.stay(p.host).Phone, "01632 960111")
		p.equal(p.stay(p.lead).Phone, "01632 960111")
	},
	"a driver's number goes into the pack, unless they leave it out": func(p *plan) {
		p.do(p.host, amend.SetContact{Phone: new("07700 900321")})
		last := p.lift().Pairing
		for _, want := range []string{"07700 900321", ""} {
			p.do(p.lead, volunteers.TakeBackPairing{Pairing: last})
			last = p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: p.guest})
			p.do(p.host, volunteers.AcceptPairing{Pairing: last, NoPhone: want == ""})
			open := sure(p.lead.Pairings(p.t.Context(), volunteers.PairingFilter{Arrival: p.guest, Open: true}))
			expect.Len(p.t, open, 1)
			p.equal(open[0].VolunteerPhone, want)
		}
	},
	"someone who signed up can read their details once they join": func(p *plan) {
		p.signUp(signUpForm)
		nora := p.roomAt("4 Invented").Owner
		hers := (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, members.InvitePerson{Person: nora}).(*sqlite.Store)
		even(p.t, p.founder, hers)
		even(p.t, p.founder, hers)
		p.equal(p.reaches(hers, nora), "nora@example.org|07700 900101")
		p.meet()
		p.equal(p.reaches(p.host, nora)+p.reaches(p.lead, nora), "||")
		do(p.t, hers, amend.SetContact{Phone: new("07700 900102")})
		p.equal(p.reaches(hers, nora), "nora@example.org|07700 900102")
	},
	"someone who joins after they were asked gets their guest's name": func(p *plan) {
		p.signUp(signUpForm)
		room, ctx := p.roomAt("4 Invented"), p.t.Context()
		offer := p.do(p.founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1, Volunteer: room.Owner, Org: room.Facts.HostOrg}})
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		booking := p.do(p.lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest})
		hers := (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, members.InvitePerson{Person: room.Owner}).(*sqlite.Store)
		even(p.t, p.founder, hers)
		home := do(p.t, hers, rooms.AddHome{LodgerLimit: 1, Address: "4 Invented Road"}).Began[0]
		do(p.t, hers, rooms.ClaimRoom{Room: room.ID, Home: home})
		even(p.t, p.lead, hers)
		p.equal(sure(hers.BookingDetail(ctx, booking)).Guest, "Adaeze Nwosu")
		p.equal(sure(hers.Pairings(ctx, volunteers.PairingFilter{Offer: offer}))[0].Guest, "Adaeze Nwosu")
	},
	"a form's ID is not a room's reference": func(p *plan) {
		p.signUp(signUpForm)
		p.equal(p.roomAt("4 Invented").Reference, "")
		room := p.roomAt("4 Invented") // as an earlier version stored it
		p.do(p.founder, rooms.ChangeRoom{Room: room.ID, Facts: room.Facts, Contact: &rooms.ContactChange{Reference: new("1")}})
		p.equal(p.signUp(signUpForm).Accepted(), 0)
	},
}

func TestContactDetailsAreGivenOnce(t *testing.T) {
	for name, play := range contactDetailsOnce {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(newPlan(t))
		})
	}
}

func TestAChangeToOneRoomDoesNotReadItsHostsOtherRooms(t *testing.T) {
	s, c := found(t)
	statementsToBlock := func(room core.ID) int {
		before := sqlite.WriterStatements(s)
		from := core.DateOf(c.now) + 100
		do(t, s, rooms.BlockDates{Room: room, Ranges: []core.Range{{From: from, To: from + 7}}})
		return sqlite.WriterStatements(s) - before
	}
	withOneRoom := statementsToBlock(lodging(t, s))
	for range 10 {
		lodging(t, s)
	}
	expect.AtMost(t, statementsToBlock(lodging(t, s)), withOneRoom, "statements with 12 rooms")
}
