package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// freeHost ends the booking and the match, so that the host can be erased.
func freeHost(p *storetest.Plan) core.ID {
	p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	return p.Person(p.Host)
}

// readableAt returns all that a computer can read in the private parts that it holds, apart from keys.
func readableAt(p *storetest.Plan, s *sqlite.Store) string {
	var all strings.Builder
	parts := kept(p.T, s)
	expect.NoError(p.T, s.WithView(p.T.Context(), func(v command.View) error {
		for at := range parts {
			ref := core.Ref{Device: core.DeviceID(at.Device), Seq: at.Seq}
			fmt.Fprintln(&all, storetest.Must(v.Text(ref)), storetest.Must(v.Opened(ref)))
		}
		return nil
	}))
	return all.String()
}

func wantNobodyHas(p *storetest.Plan, details ...string) {
	p.T.Helper()
	for _, s := range []*sqlite.Store{p.Founder, p.Lead, p.Host} {
		all := readableAt(p, s)
		for _, detail := range details {
			expect.Lacks(p.T, all, detail)
		}
	}
}

func roomStates(p *storetest.Plan, rooms ...core.ID) (all []core.RoomState) {
	for _, id := range rooms {
		all = append(all, storetest.Must(p.Founder.RoomDetail(p.T.Context(), id)).State)
	}
	return all
}

func eraseNora(p *storetest.Plan) rooms.RoomDetail {
	importSignUps(p, signUpForm)
	room := roomAt(p, "4 Invented")
	p.Do(p.Founder, amend.ErasePerson{Person: room.Owner})
	return room
}

var erasedMembers = map[string]func(*storetest.Plan){
	"a guest who relies on her comes first": func(p *storetest.Plan) {
		erase := amend.ErasePerson{Person: p.Person(p.Host)}
		p.WantRefused(p.Founder, erase, "needs the address")
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		p.WantRefused(p.Host, erase, "is expecting help")
		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		p.Do(p.Founder, erase)
	},
	"her details go with their copies, and the guest's stay": func(p *storetest.Plan) {
		address := p.Stay(p.Lead).Address
		p.Do(p.Host, amend.SetContact{Email: new("rees@example.org"), Phone: new("07700 900555")})
		p.Do(p.Host, volunteers.GivePhone{Pairing: p.Lift().Pairing, Phone: "07700 900556"})
		p.Do(p.Host, bookings.WriteLetter{About: p.Booking, Text: "Mind the cat"})
		p.Do(p.Founder, safety.Approve{People: []core.ID{p.Person(p.Host)}, Checks: safety.AllChecks})
		host := freeHost(p)
		request := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		details := []string{"Siân", address, "rees@example.org", "900555", "900556", "Mind the cat", "Quiet double"}
		for _, detail := range details {
			expect.Contains(p.T, readableAt(p, p.Host), detail)
		}
		p.Do(p.Founder, amend.ErasePerson{Person: host})
		wantNobodyHas(p, details...)
		expect.Contains(p.T, readableAt(p, p.Lead), "Two suitcases")
		expect.Equal(p.T, roomStates(p, p.Room), []core.RoomState{core.RoomRetired})
		p.Equal(storetest.Must(p.Lead.BookingDetail(p.T.Context(), request)).State, core.StateDeclined)
		p.Equal(storetest.Must(p.Founder.OfferDetail(p.T.Context(), p.Offer)).State, core.OfferClosed)
		p.Equal(storetest.Digest(p.T, p.Lead), storetest.Digest(p.T, p.Host))
	},
	"that she was unwell is erased too": func(p *storetest.Plan) {
		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonHostUnwell})
		p.Equal(p.Stay(p.Lead).Fold.Reason, core.ReasonHostUnwell)
		p.Do(p.Founder, amend.ErasePerson{Person: p.Person(p.Host)})
		p.Equal(p.Stay(p.Lead).Fold.Reason, core.ReasonHostUnavailable)
	},
	"what her computer wrote while it was off goes too": func(p *storetest.Plan) {
		storetest.Do(p.T, p.Founder, amend.ErasePerson{Person: freeHost(p)})
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 1)
		storetest.Do(p.T, p.Host, amend.SetContact{Phone: new("07700 900557")})
		storetest.Do(p.T, p.Host, bookings.WriteLetter{About: p.Booking, Text: "Mind the cat"})
		second := storetest.AddRoom(p.T, p.Host, p.Clock, 0)
		p.Share()
		wantNobodyHas(p, "900557", "Mind the cat", "Quiet double")
		expect.Equal(p.T, roomStates(p, p.Room, second), []core.RoomState{core.RoomRetired, core.RoomRetired})
	},
	"a booking accepted while offline keeps its address until it ends": func(p *storetest.Plan) {
		address, host := p.Stay(p.Lead).Address, freeHost(p)
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		storetest.Do(p.T, p.Host, bookings.AcceptBooking{Booking: p.Booking})
		storetest.Exchange(p.T, p.Host, p.Lead)
		storetest.Do(p.T, p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 1)
		p.Do(p.Founder, amend.ErasePerson{Person: host})
		p.Equal(p.Stay(p.Lead).Address, address)
		p.WantTask(p.Lead, "no longer")
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		wantNobodyHas(p, address)
	},
	"she erases herself, and colleagues' computers erase what they entered": func(p *storetest.Plan) {
		host := freeHost(p)
		p.Do(p.Founder, amend.SetContact{Person: host, Phone: new("07700 900558")})
		p.Do(p.Host, amend.ErasePerson{})
		wantNobodyHas(p, "900558", "Siân")
		p.WantRefused(p.Founder, amend.SetContact{Person: host, Phone: new("07700 900559")}, "have been erased")
		p.WantRefused(p.Host, volunteers.MoveOffer{Offer: p.Offer, To: core.OfferOpen}, "have been erased")
	},
	"a stop and an open incident outlast her own erasure": func(p *storetest.Plan) {
		host := freeHost(p)
		p.Do(p.Founder, safety.StopPlacements{Subject: host, Why: "She shouted at her guest."})
		p.Do(p.Host, amend.ErasePerson{})
		stops := storetest.Must(safety.ReadAll(p.T.Context(), p.Lead, safety.Stops))
		expect.Len(p.T, stops, 1)
		p.Equal(stops[0].Name, "Siân Rees")
		x := storetest.Must(safety.ReadAll(p.T.Context(), p.Founder, safety.Incidents))[0]
		p.Equal(fmt.Sprint(x.Open, x.Title, x.Text), "trueSafety incident about Siân ReesShe shouted at her guest.")
		again := importSignUps(p, "Name,Email\nSiân Rees,rees@example.org\n").People
		p.Equal(again.New, 0)
		expect.Contains(p.T, fmt.Sprint(again.Remarks), "Placements with them are stopped")
	},
	"an old form leaves her out, but not her namesake": func(p *storetest.Plan) {
		eraseNora(p)
		s := importSignUps(p, signUpForm+"5,1/4/27 9:40,anonymous,,Nora Field,third@example.org,,Buddy;,,,\n")
		p.Equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New), "1 0 1")
		for _, part := range []*intake.Plan{s.People, s.Rooms, s.Offers} {
			expect.Len(p.T, part.Rejected, 0)
			expect.Contains(p.T, fmt.Sprint(part.LeftOut), "have been erased")
		}
		wantNobodyHas(p, "nora@example.org", "900101", "4 Invented")
		p.Equal(roomAt(p, "9 Made-up").HostName, "Nora Field")
	},
	"she can come back as a new member": func(p *storetest.Plan) {
		old := eraseNora(p)
		p.Do(p.Founder, imports.ImportPerson{Name: "Nora Field", Org: "RA2", Roles: members.ImportedRoles, Email: "nora@example.org"})
		s := importSignUps(p, signUpForm)
		p.Equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New), "0 1 1")
		expect.NotEqual(p.T, roomAt(p, "4 Invented").Owner, old.Owner)
	},
	"her name alone brings her back, and a stop still covers her address": func(p *storetest.Plan) {
		const form = "Name,Email,Address,Postcode,Rent\nIda Moss,ida@example.org,2 Test Row,GU2 7XX,90\n"
		importSignUps(p, form)
		ida := roomAt(p, "2 Test").Owner
		p.Do(p.Founder, safety.StopPlacements{Subject: ida})
		p.Do(p.Founder, amend.ErasePerson{Person: ida})
		p.Do(p.Founder, members.InvitePerson{Name: "Ida Moss", Org: "RA2", Roles: core.RoleHost})
		p.Equal(importSignUps(p, form).Rooms.New, 1)
		room := roomAt(p, "2 Test").ID
		expect.NoError(p.T, p.Lead.WithView(p.T.Context(), func(v command.View) error {
			p.Equal(storetest.Must(command.RoomClearance(v, storetest.Must(v.Room(room)))).Stopped, true)
			return nil
		}))
	},
	"a namesake who was there all along does not get her details": func(p *storetest.Plan) {
		const form = "Name,Email\nIda Moss,ida@example.org\n"
		importSignUps(p, form)
		memberRows := storetest.Must(p.Founder.Members(p.T.Context()))
		ida := memberRows[slices.IndexFunc(memberRows, func(r query.MemberRow) bool { return r.Name == "Ida Moss" })].Person.ID
		p.Do(p.Founder, members.InvitePerson{Name: "Ida Moss", Org: "RA2", Roles: core.RoleHost})
		p.Do(p.Founder, amend.ErasePerson{Person: ida})
		p.Equal(importSignUps(p, form).Accepted(), 0)
	},
	"lists without email addresses leave her out by name or reference": func(p *storetest.Plan) {
		const rooms, offers = "Ref,Host,Address,Postcode,Rent\nR1,Ida Moss,2 Test Row,GU2 7XX,90\n", "Volunteer,Kind\nIda Moss,Buddy\n"
		importSignUps(p, "Name,Mobile\nIda Moss,07700 900104\n")
		p.Equal(importRooms(p, rooms).Accepted, 1)
		p.Do(p.Founder, amend.ErasePerson{Person: roomAt(p, "2 Test").Owner})
		p.Equal(importRooms(p, rooms).Accepted, 0)
		p.Equal(importRooms(p, "Ref,Address,Postcode,Rent,Supply\nR1,2 Test Row,GU2 7XX,95,home\nR2,3 Test Row,GU2 7XY,95,home\n").Accepted, 1)
		o := intake.OffersBy(storetest.Must(assets.Builtin()), storetest.Must(p.Founder.Members(p.T.Context())))
		o.Answers = importAnswers(p)
		expect.Contains(p.T, fmt.Sprint(storetest.Must(intake.PlanOffers(p.T.Context(), p.Founder, readTable(offers), o)).LeftOut), "have been erased")
		wantNobodyHas(p, "Ida Moss", "2 Test Row")
		p.Equal(importSignUps(p, "Name,Mobile\nMoss Ida,\nIda Mosse,07700 900105\n").People.New, 1)
	},
	"another host at her address keeps it": func(p *storetest.Plan) {
		const list = "Name,Email,Address,Postcode,Rent,Title\nIda Moss,ida@example.org,2 Test Row,GU2 7XX,90,Front\n" +
			"Jo Moss,jo@example.org,2 Test Row,GU2 7XX,90,Back\n"
		importRooms(p, list)
		importSignUps(p, list)
		for i, room := range managedRooms(p) {
			expect.Contains(p.T, readableAt(p, p.Founder), "2 Test Row", i)
			p.Do(p.Founder, amend.ErasePerson{Person: room.Owner})
		}
		wantNobodyHas(p, "2 Test Row", "Moss")
	},
}

func TestErasedMembers(t *testing.T) {
	for name, play := range erasedMembers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(storetest.NewPlan(t))
		})
	}
}

func TestOtherComputersFinishAnErasure(t *testing.T) {
	founder, c := storetest.Found(t)
	first := storetest.Invite(t, founder, c, t.TempDir(), "Bob Lead", "RTP", core.RoleLead)
	second := storetest.Invite(t, founder, c, t.TempDir(), "Lena Lead", "RTP", core.RoleLead)
	room := storetest.AddRoom(t, founder, c, 0)
	allEven(t, founder, first, second)
	ada, from := storetest.AddArrival(t, first, c, "RTP"), core.DateOf(c.Time)+35
	booking := storetest.Do(t, first, bookings.RequestBooking{Room: room, Arrivals: []core.ID{ada}, Dates: core.Range{From: from, To: from + 28}}).Began[0]
	storetest.Do(t, first, bookings.WriteLetter{About: booking, Text: "Adaeze plays the cello."})
	allEven(t, founder, first, second)

	storetest.Do(t, second, amend.EraseSubject{Subject: ada}) // who wrote none of it
	d, err := first.ArrivalDetail(t.Context(), ada)
	expect.NoError(t, err)
	edit := d.Seen()
	edit.Personal.Phone = "07700 900123"
	storetest.Do(t, first, arrivals.ChangeArrival{Arrival: ada, Facts: edit.Facts, Personal: &edit.Personal}) // before hearing of it
	storetest.Exchange(t, first, second)
	for _, s := range []*sqlite.Store{first, second} {
		d, err := s.ArrivalDetail(t.Context(), ada)
		expect.NoError(t, err)
		expect.Equal(t, d.Personal, core.Personal{})
		expect.Equal(t, d.Bookings[0].Guest, "A colleague")
		messages, err := s.Thread(t.Context(), booking)
		expect.NoError(t, err)
		expect.Len(t, messages, 0)
	}
}
