package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// freeHost ends the booking and the match, so that the host can be erased.
func (p *plan) freeHost() core.ID {
	p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	return p.person(p.host)
}

// refuses expects a command to be refused with these words.
func (p *plan) refuses(s *sqlite.Store, c command.Command, words string) {
	p.t.Helper()
	_, err := s.Do(p.t.Context(), c)
	p.equal(core.CodeOf(err), core.Refused)
	expect.Contains(p.t, core.Sentence(err), words)
}

// readable returns all that a computer can read in the private parts that it holds, apart from keys.
func (p *plan) readable(s *sqlite.Store) string {
	var all strings.Builder
	parts := kept(p.t, s)
	expect.NoError(p.t, s.WithView(p.t.Context(), func(v command.View) error {
		for at := range parts {
			ref := core.Ref{Device: core.DeviceID(at.Device), Seq: at.Seq}
			fmt.Fprintln(&all, sure(v.Text(ref)), sure(v.Opened(ref)))
		}
		return nil
	}))
	return all.String()
}

func (p *plan) nobodyHas(details ...string) {
	p.t.Helper()
	for _, s := range []*sqlite.Store{p.founder, p.lead, p.host} {
		all := p.readable(s)
		for _, detail := range details {
			expect.Lacks(p.t, all, detail)
		}
	}
}

func (p *plan) roomStates(rooms ...core.ID) (all []core.RoomState) {
	for _, id := range rooms {
		all = append(all, sure(p.founder.RoomDetail(p.t.Context(), id)).State)
	}
	return all
}

func (p *plan) eraseNora() rooms.RoomDetail {
	p.signUp(signUpForm)
	room := p.roomAt("4 Invented")
	p.do(p.founder, amend.ErasePerson{Person: room.Owner})
	return room
}

var erasedMembers = map[string]func(*plan){
	"a guest who relies on her comes first": func(p *plan) {
		erase := amend.ErasePerson{Person: p.person(p.host)}
		p.refuses(p.founder, erase, "needs the address")
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		p.refuses(p.host, erase, "is expecting help")
		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.do(p.founder, erase)
	},
	"her details go with their copies, and the guest's stay": func(p *plan) {
		address := p.stay(p.lead).Address
		p.do(p.host, amend.SetContact{Email: new("rees@example.org"), Phone: new("07700 900555")})
		p.do(p.host, volunteers.GivePhone{Pairing: p.lift().Pairing, Phone: "07700 900556"})
		p.do(p.host, bookings.WriteLetter{About: p.booking, Text: "Mind the cat"})
		p.do(p.founder, safety.Approve{People: []core.ID{p.person(p.host)}, Checks: safety.AllChecks})
		host := p.freeHost()
		request := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		details := []string{"Siân", address, "rees@example.org", "900555", "900556", "Mind the cat", "Quiet double"}
		for _, detail := range details {
			expect.Contains(p.t, p.readable(p.host), detail)
		}
		p.do(p.founder, amend.ErasePerson{Person: host})
		p.nobodyHas(details...)
		expect.Contains(p.t, p.readable(p.lead), "Two suitcases")
		expect.Equal(p.t, p.roomStates(p.room), []core.RoomState{core.RoomRetired})
		p.equal(sure(p.lead.BookingDetail(p.t.Context(), request)).State, core.StateDeclined)
		p.equal(sure(p.founder.OfferDetail(p.t.Context(), p.offer)).State, core.OfferClosed)
		p.equal(digest(p.t, p.lead), digest(p.t, p.host))
	},
	"that she was unwell is erased too": func(p *plan) {
		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.do(p.host, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonHostUnwell})
		p.equal(p.stay(p.lead).Fold.Reason, core.ReasonHostUnwell)
		p.do(p.founder, amend.ErasePerson{Person: p.person(p.host)})
		p.equal(p.stay(p.lead).Fold.Reason, core.ReasonHostUnavailable)
	},
	"what her computer wrote while it was off goes too": func(p *plan) {
		do(p.t, p.founder, amend.ErasePerson{Person: p.freeHost()})
		p.c.now = p.c.now.AddDate(0, 0, 1)
		do(p.t, p.host, amend.SetContact{Phone: new("07700 900557")})
		do(p.t, p.host, bookings.WriteLetter{About: p.booking, Text: "Mind the cat"})
		second := live(p.t, p.host, p.c, 0)
		p.meet()
		p.nobodyHas("900557", "Mind the cat", "Quiet double")
		expect.Equal(p.t, p.roomStates(p.room, second), []core.RoomState{core.RoomRetired, core.RoomRetired})
	},
	"a booking accepted while offline keeps its address until it ends": func(p *plan) {
		address, host := p.stay(p.lead).Address, p.freeHost()
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		do(p.t, p.host, bookings.AcceptBooking{Booking: p.booking})
		even(p.t, p.host, p.lead)
		do(p.t, p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.c.now = p.c.now.AddDate(0, 0, 1)
		p.do(p.founder, amend.ErasePerson{Person: host})
		p.equal(p.stay(p.lead).Address, address)
		p.reads(p.lead, "no longer")
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		p.nobodyHas(address)
	},
	"she erases herself, and colleagues' computers erase what they entered": func(p *plan) {
		host := p.freeHost()
		p.do(p.founder, amend.SetContact{Person: host, Phone: new("07700 900558")})
		p.do(p.host, amend.ErasePerson{})
		p.nobodyHas("900558", "Siân")
		p.refuses(p.founder, amend.SetContact{Person: host, Phone: new("07700 900559")}, "have been erased")
		p.refuses(p.host, volunteers.MoveOffer{Offer: p.offer, To: core.OfferOpen}, "have been erased")
	},
	"a stop and an open incident outlast her own erasure": func(p *plan) {
		host := p.freeHost()
		p.do(p.founder, safety.StopPlacements{Subject: host, Why: "She shouted at her guest."})
		p.do(p.host, amend.ErasePerson{})
		stops := sure(safety.ReadAll(p.t.Context(), p.lead, safety.Stops))
		expect.Len(p.t, stops, 1)
		p.equal(stops[0].Name, "Siân Rees")
		x := sure(safety.ReadAll(p.t.Context(), p.founder, safety.Incidents))[0]
		p.equal(fmt.Sprint(x.Open, x.Title, x.Text), "trueSafety incident about Siân ReesShe shouted at her guest.")
		again := p.signUp("Name,Email\nSiân Rees,rees@example.org\n").People
		p.equal(again.New, 0)
		expect.Contains(p.t, fmt.Sprint(again.Remarks), "Placements with them are stopped")
	},
	"an old form leaves her out, but not her namesake": func(p *plan) {
		p.eraseNora()
		s := p.signUp(signUpForm + "5,1/4/27 9:40,anonymous,,Nora Field,third@example.org,,Buddy;,,,\n")
		p.equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New), "1 0 1")
		for _, part := range []*intake.Plan{s.People, s.Rooms, s.Offers} {
			expect.Len(p.t, part.Rejected, 0)
			expect.Contains(p.t, fmt.Sprint(part.LeftOut), "have been erased")
		}
		p.nobodyHas("nora@example.org", "900101", "4 Invented")
		p.equal(p.roomAt("9 Made-up").HostName, "Nora Field")
	},
	"she can come back as a new member": func(p *plan) {
		old := p.eraseNora()
		p.do(p.founder, imports.ImportPerson{Name: "Nora Field", Org: "RA2", Roles: members.ImportedRoles, Email: "nora@example.org"})
		s := p.signUp(signUpForm)
		p.equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New), "0 1 1")
		expect.NotEqual(p.t, p.roomAt("4 Invented").Owner, old.Owner)
	},
	"her name alone brings her back, and a stop still covers her address": func(p *plan) {
		const form = "Name,Email,Address,Postcode,Rent\nIda Moss,ida@example.org,2 Test Row,GU2 7XX,90\n"
		p.signUp(form)
		ida := p.roomAt("2 Test").Owner
		p.do(p.founder, safety.StopPlacements{Subject: ida})
		p.do(p.founder, amend.ErasePerson{Person: ida})
		p.do(p.founder, members.InvitePerson{Name: "Ida Moss", Org: "RA2", Roles: core.RoleHost})
		p.equal(p.signUp(form).Rooms.New, 1)
		room := p.roomAt("2 Test").ID
		expect.NoError(p.t, p.lead.WithView(p.t.Context(), func(v command.View) error {
			p.equal(sure(command.RoomClearance(v, sure(v.Room(room)))).Stopped, true)
			return nil
		}))
	},
	"a namesake who was there all along does not get her details": func(p *plan) {
		const form = "Name,Email\nIda Moss,ida@example.org\n"
		p.signUp(form)
		theMembers := sure(p.founder.Members(p.t.Context()))
		ida := theMembers[slices.IndexFunc(theMembers, func(r query.MemberRow) bool { return r.Name == "Ida Moss" })].Person.ID
		p.do(p.founder, members.InvitePerson{Name: "Ida Moss", Org: "RA2", Roles: core.RoleHost})
		p.do(p.founder, amend.ErasePerson{Person: ida})
		p.equal(p.signUp(form).Accepted(), 0)
	},
	"lists without email addresses leave her out by name or reference": func(p *plan) {
		const rooms, offers = "Ref,Host,Address,Postcode,Rent\nR1,Ida Moss,2 Test Row,GU2 7XX,90\n", "Volunteer,Kind\nIda Moss,Buddy\n"
		p.signUp("Name,Mobile\nIda Moss,07700 900104\n")
		p.equal(p.importRooms(rooms).Accepted, 1)
		p.do(p.founder, amend.ErasePerson{Person: p.roomAt("2 Test").Owner})
		p.equal(p.importRooms(rooms).Accepted, 0)
		p.equal(p.importRooms("Ref,Address,Postcode,Rent,Supply\nR1,2 Test Row,GU2 7XX,95,home\nR2,3 Test Row,GU2 7XY,95,home\n").Accepted, 1)
		o := intake.OffersBy(sure(assets.Builtin()), sure(p.founder.Members(p.t.Context())))
		o.Answers = p.answers()
		expect.Contains(p.t, fmt.Sprint(sure(intake.PlanOffers(p.t.Context(), p.founder, p.table(offers), o)).LeftOut), "have been erased")
		p.nobodyHas("Ida Moss", "2 Test Row")
		p.equal(p.signUp("Name,Mobile\nMoss Ida,\nIda Mosse,07700 900105\n").People.New, 1)
	},
	"another host at her address keeps it": func(p *plan) {
		const list = "Name,Email,Address,Postcode,Rent,Title\nIda Moss,ida@example.org,2 Test Row,GU2 7XX,90,Front\n" +
			"Jo Moss,jo@example.org,2 Test Row,GU2 7XX,90,Back\n"
		p.importRooms(list)
		p.signUp(list)
		for i, room := range p.managed() {
			expect.Contains(p.t, p.readable(p.founder), "2 Test Row", i)
			p.do(p.founder, amend.ErasePerson{Person: room.Owner})
		}
		p.nobodyHas("2 Test Row", "Moss")
	},
}

func TestErasedMembers(t *testing.T) {
	for name, play := range erasedMembers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(newPlan(t))
		})
	}
}
