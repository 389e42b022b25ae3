package sqlite_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func contactDetailsAt(p *storetest.Plan, s *sqlite.Store, person core.ID) string {
	d := storetest.Must(s.Contact(p.T.Context(), person))
	return d.Email + "|" + d.Phone
}

func changeListedContact(p *storetest.Plan, change rooms.ContactChange) {
	p.Do(p.Host, rooms.ChangeRoom{Room: p.Room, Facts: storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Facts, Contact: &change})
}

var contactDetailsOnce = map[string]func(*storetest.Plan){
	"a listing's details become the member's, until they remove them": func(p *storetest.Plan) {
		host := p.Person(p.Host)
		changeListedContact(p, rooms.ContactChange{Email: new("sian@example.org")})
		p.Do(p.Host, amend.SetContact{Phone: new("07700 900321")})
		p.Equal(contactDetailsAt(p, p.Founder, host), "sian@example.org|07700 900321")
		p.Equal(contactDetailsAt(p, p.Lead, host), "|")
		p.Do(p.Host, amend.SetContact{Email: new("")})
		changeListedContact(p, rooms.ContactChange{Email: new("other@example.org"), Phone: new("01632 960111")})
		p.Equal(contactDetailsAt(p, p.Founder, host), "|07700 900321")
	},
	"a lead's number does not come from their listing or an import": func(p *storetest.Plan) {
		host, me := p.Person(p.Host), storetest.Must(p.Host.Me(p.T.Context()))
		p.Do(p.Founder, members.ChangeRoles{Person: host, Org: me.Org, Roles: me.Roles | core.RoleLead})
		was := storetest.Must(p.Host.Contact(p.T.Context(), host)).Phone
		changeListedContact(p, rooms.ContactChange{Phone: new("01632 960111")})
		p.Do(p.Founder, imports.ImportPerson{Person: host, Email: "sian@example.org", Phone: "01632 960112"})
		p.Equal(contactDetailsAt(p, p.Founder, host), "sian@example.org|"+was)
	},
	"a number given as a host is not passed on as a lead's": func(p *storetest.Plan) {
		host := p.Person(p.Host)
		asLead := func() string { return storetest.Must(p.Host.Contact(p.T.Context(), host)).AsLead().Phone }
		p.Do(p.Host, amend.SetContact{Phone: new("07700 900321")})
		me := storetest.Must(p.Host.Me(p.T.Context()))
		p.Do(p.Founder, members.ChangeRoles{Person: host, Org: me.Org, Roles: me.Roles | core.RoleLead})
		p.Equal(asLead(), "")
		p.Equal(contactDetailsAt(p, p.Host, host), "|07700 900321")
		p.Do(p.Host, amend.SetContact{Phone: new("07700 900321")})
		p.Equal(asLead(), "07700 900321")
	},
	"a booking has the host's current number": func(p *storetest.Plan) {
		for _, listed := range []string{"", "07700 900321"} {
			p.Do(p.Host, amend.SetContact{Phone: new("07700 900321")})
			changeListedContact(p, rooms.ContactChange{Phone: &listed})
			p.Do(p.Host, amend.SetContact{Phone: new("07700 900322")})
			p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
			p.Booking = p.Book(p.Host, p.Room)
			p.Equal(p.Stay(p.Lead).Phone, "07700 900322")
		}
		changeListedContact(p, rooms.ContactChange{Phone: new("01632 960111")})
		p.Equal(p.Stay(p.Host).Phone, "01632 960111")
		p.Equal(p.Stay(p.Lead).Phone, "01632 960111")
	},
	"a driver's number goes into the pack, unless they leave it out": func(p *storetest.Plan) {
		p.Do(p.Host, amend.SetContact{Phone: new("07700 900321")})
		last := p.Lift().Pairing
		for _, want := range []string{"07700 900321", ""} {
			p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: last})
			last = p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: p.Guest})
			p.Do(p.Host, volunteers.AcceptPairing{Pairing: last, NoPhone: want == ""})
			open := storetest.Must(p.Lead.Pairings(p.T.Context(), volunteers.PairingFilter{Arrival: p.Guest, Open: true}))
			expect.Len(p.T, open, 1)
			p.Equal(open[0].VolunteerPhone, want)
		}
	},
	"someone who signed up can read their details once they join": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		nora := roomAt(p, "4 Invented").Owner
		hers := (&stores{p.T, sqlite.Options{Now: p.Clock.Now}}).Join(p.Founder, members.InvitePerson{Person: nora}).(*sqlite.Store)
		storetest.Exchange(p.T, p.Founder, hers)
		storetest.Exchange(p.T, p.Founder, hers)
		p.Equal(contactDetailsAt(p, hers, nora), "nora@example.org|07700 900101")
		p.Share()
		p.Equal(contactDetailsAt(p, p.Host, nora)+contactDetailsAt(p, p.Lead, nora), "||")
		storetest.Do(p.T, hers, amend.SetContact{Phone: new("07700 900102")})
		p.Equal(contactDetailsAt(p, hers, nora), "nora@example.org|07700 900102")
	},
	"someone who joins after they were asked gets their guest's name": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		room, ctx := roomAt(p, "4 Invented"), p.T.Context()
		offer := p.Do(p.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1, Volunteer: room.Owner, Org: room.Facts.HostOrg}})
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		booking := p.Do(p.Lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest})
		hers := (&stores{p.T, sqlite.Options{Now: p.Clock.Now}}).Join(p.Founder, members.InvitePerson{Person: room.Owner}).(*sqlite.Store)
		storetest.Exchange(p.T, p.Founder, hers)
		home := storetest.Do(p.T, hers, rooms.AddHome{LodgerLimit: 1, Address: "4 Invented Road"}).Began[0]
		storetest.Do(p.T, hers, rooms.ClaimRoom{Room: room.ID, Home: home})
		storetest.Exchange(p.T, p.Lead, hers)
		p.Equal(storetest.Must(hers.BookingDetail(ctx, booking)).Guest, "Adaeze Nwosu")
		p.Equal(storetest.Must(hers.Pairings(ctx, volunteers.PairingFilter{Offer: offer}))[0].Guest, "Adaeze Nwosu")
	},
	"a form's ID is not a room's reference": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		p.Equal(roomAt(p, "4 Invented").Reference, "")
		room := roomAt(p, "4 Invented") // as an earlier version stored it
		p.Do(p.Founder, rooms.ChangeRoom{Room: room.ID, Facts: room.Facts, Contact: &rooms.ContactChange{Reference: new("1")}})
		p.Equal(importSignUps(p, signUpForm).Accepted(), 0)
	},
}

func TestContactDetailsAreGivenOnce(t *testing.T) {
	for name, play := range contactDetailsOnce {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(storetest.NewPlan(t))
		})
	}
}

func TestAChangeToOneRoomDoesNotReadItsHostsOtherRooms(t *testing.T) {
	s, c := storetest.Found(t)
	statementsToBlock := func(room core.ID) int {
		before := sqlite.WriterStatements(s)
		from := core.DateOf(c.Time) + 100
		storetest.Do(t, s, rooms.BlockDates{Room: room, Ranges: []core.Range{{From: from, To: from + 7}}})
		return sqlite.WriterStatements(s) - before
	}
	withOneRoom := statementsToBlock(lodging(t, s))
	for range 10 {
		lodging(t, s)
	}
	expect.AtMost(t, statementsToBlock(lodging(t, s)), withOneRoom, "statements with 12 rooms")
}

// TestTheAddressFollowsAnAcceptanceByRules: the device that keeps the calendar cannot open the host's address, and the
// host's own, which can, says it once it hears of the acceptance.
func TestTheAddressFollowsAnAcceptanceByRules(t *testing.T) {
	keeper, c := storetest.Found(t)
	ctx := context.Background()
	host := storetest.Invite(t, keeper, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	lead := storetest.Invite(t, keeper, c, t.TempDir(), "Tom Price", "RTP", core.RoleLead)
	storetest.Exchange(t, keeper, host)
	storetest.Exchange(t, keeper, lead)
	today := core.DateOf(c.Time)
	room := storetest.Do(t, keeper, imports.ImportRoom{
		Facts: core.RoomFacts{HostOrg: "RA2", Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Import: [16]byte{7}},
		Week:  10000, Reference: "Q1",
	}).Began[0]
	arrival := storetest.Do(t, lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	storetest.Exchange(t, keeper, host)
	storetest.Do(t, keeper, rooms.NameOwner{Room: room, Person: storetest.PersonAt(t, host)})
	storetest.Exchange(t, keeper, host)
	home := storetest.Do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	storetest.Do(t, host, rooms.ClaimRoom{Room: room, Home: home})
	rules := storetest.Do(t, host, rooms.SetInstantRules{Room: room, RoomRules: core.RoomRules{On: true, For: core.InstantAny}}).Refs[0]
	storetest.Exchange(t, keeper, host) // claimed, the calendar is the host's
	storetest.Do(t, host, rooms.HandKeeper{Room: room, To: keeper.Device()})
	storetest.Exchange(t, keeper, host)
	storetest.Exchange(t, keeper, lead)

	booking := storetest.Do(t, lead, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today + 35, To: today + 63},
	}).Began[0]
	storetest.Exchange(t, keeper, lead)
	storetest.Do(t, lead, bookings.ConfirmBooking{Booking: booking})
	d, err := lead.BookingDetail(ctx, booking)
	if err != nil || d.Fold.State != core.StateConfirmed || d.Fold.Via != core.ViaRules || d.Fold.Consent != rules || d.Via != core.ViaRules || !d.Agreed() {
		t.Fatalf("it stands at %v, via %v (%v)", d.Fold.State, d.Fold.Via, err)
	}
	if d.Address != "" {
		t.Fatalf("the keeper knew the address: %q", d.Address)
	}
	storetest.Exchange(t, keeper, lead)
	storetest.Exchange(t, keeper, host)
	storetest.Exchange(t, keeper, lead)
	if d, err = lead.BookingDetail(ctx, booking); err != nil || d.Address != "1 Mill Lane, Guildford" {
		t.Errorf("the guest's lead reads %q (%v)", d.Address, err)
	}
	r, err := lead.RoomDetail(ctx, room)
	expect.NoError(t, err)
	expect.Equal(t, r.Room.Instant.Ref, rules)
	expect.Equal(t, r.Room.Instant.On, true)
	stranger := storetest.Invite(t, keeper, c, t.TempDir(), "Eve Stranger", "RXX", core.RoleLead)
	storetest.Exchange(t, keeper, stranger)
	if d, err := stranger.BookingDetail(ctx, booking); err != nil || d.Address != "" {
		t.Errorf("a lead elsewhere reads %q (%v)", d.Address, err)
	}
}
