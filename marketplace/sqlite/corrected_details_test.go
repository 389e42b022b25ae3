package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func (k *keeping) renameGuest(family string) {
	k.do(k.lead, arrivals.EditPersonal{Arrival: k.guest, Edit: func(p *core.Personal) { p.Family = family }})
}

// namesOf returns every name that a computer still has for a member.
func (k *keeping) namesOf(s *sqlite.Store, person core.ID) string {
	rows := sure(s.Members(k.t.Context()))
	row := rows[slices.IndexFunc(rows, func(r query.MemberRow) bool { return r.Person.ID == person })]
	return strings.Join(append(row.FormerNames, row.Name), ", ")
}

func TestCorrectedGuestNameReachesHerHost(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	for _, family := range []string{"Cruz", "Guest", "Santos"} {
		k.renameGuest(family)
		for _, s := range []*sqlite.Store{k.lead, k.hana} {
			d, want := sure(s.BookingDetail(t.Context(), k.own)), "Ada "+family
			expect.Equal(t, []string{d.Guest, d.Names[0], sure(s.Plan(t.Context(), k.own)).Guests[0].Name}, []string{want, want, want})
			expect.Len(t, sure(s.Bookings(t.Context(), bookings.BookingFilter{Text: family})), 1)
		}
	}
}

func TestCorrectedGuestNameIsKeptFromAStoppedHost(t *testing.T) {
	for _, roles := range []core.Roles{core.RoleHost, core.RoleHost | core.RoleLead} {
		k := newKeeping(t, roles)
		k.hosts()
		k.stop()
		k.renameGuest("Santos")
		expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).Names, []string{"Ada Guest"})
		expect.Equal(t, strings.Contains(k.pages(k.hana), "Santos"), false)
	}
}

func TestCorrectedLeadNumberFollowsHerRecord(t *testing.T) {
	for entered, want := range map[string][]string{
		"+44 7700 900111":              {"07700 900222", ""},
		"lea@example.org, 07700900111": {"lea@example.org, 07700 900222", "lea@example.org"},
		"01632 960111":                 {"01632 960111", "01632 960111"},
	} {
		k := newKeeping(t, core.RoleHost)
		k.do(k.lead, amend.SetContact{Phone: new("07700 900111")})
		k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamLead, Person: k.person(k.lead), Contact: entered})
		k.hosts()
		k.isNamed(core.TeamPastoral)
		for i, phone := range []string{"07700 900222", ""} {
			k.do(k.lead, amend.SetContact{Phone: &phone})
			expect.Equal(t, sure(k.lead.Journey(t.Context(), k.guest)).Team[core.TeamLead].Contact, want[i])
			expect.Equal(t, sure(k.hana.Journey(t.Context(), k.guest)).Team[core.TeamLead].Contact, want[i])
			expect.Equal(t, sure(k.hana.Plan(t.Context(), k.own)).LeadPhone.Text, want[i])
		}
	}
}

func TestCorrectedNumberCanBeRemovedFromAnotherTrustsBooking(t *testing.T) {
	p := newMailing(t)
	p.listContact(rooms.ContactChange{Phone: new("07700 900321")})
	p.equal(p.stay(p.lead).Phone, "07700 900321")
	for _, phone := range []string{"", "07700 900322"} {
		p.do(p.host, amend.SetContact{Phone: &phone})
		p.equal(p.stay(p.lead).Phone, phone)
		p.equal(p.stay(p.host).Phone, phone)
	}
}

func TestCorrectedMemberNamesAreAllErased(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	hana := k.person(k.hana)
	_, err := k.lead.Do(t.Context(), members.RenameMember{Person: hana, Name: "Hana Other"})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed, "she has her own computer")
	k.do(k.coordinator, members.RenameMember{Person: hana, Name: "Hana Hurst"})
	k.do(k.hana, members.RenameMember{Name: "Hannah Hurst"})
	expect.Equal(t, k.namesOf(k.lead, hana), "Hana Host, Hana Hurst, Hannah Hurst")
	sure(k.coordinator.Invite(t.Context(), members.InvitePerson{Person: hana}))

	do(t, k.coordinator, members.RenameMember{Person: hana, Name: "Hannah Offline"})
	k.do(k.hana, amend.ErasePerson{})
	for _, s := range append(k.everyone, k.coordinator) {
		expect.Equal(t, k.namesOf(s, hana), "")
	}
	_, err = k.coordinator.Do(t.Context(), members.RenameMember{Person: hana, Name: "Hana Again"})
	expect.Equal(t, core.CodeOf(err), core.Refused)
}

func TestCorrectedNameDoesNotGetRoundAStop(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.stop()
	k.do(k.hana, members.RenameMember{Name: "Hannah Hurst"})
	k.c.now = k.c.now.AddDate(0, 0, 1)
	for i, name := range []string{"Hana Host", "Hannah Hurst"} {
		k.do(k.coordinator, imports.ImportPerson{Name: name, Org: "RXX", Roles: core.RoleHost})
		expect.Len(t, sure(safety.ReadAll(t.Context(), k.lead, safety.Stops)), i+2)
	}
}

func TestCorrectedThreadLosesAnErasedMessage(t *testing.T) {
	p := newMailing(t)
	p.write(p.lead)
	p.do(p.lead, members.EraseLetter{Letter: sure(p.lead.Thread(t.Context(), p.booking))[0].Ref})
	p.equal(fmt.Sprint(len(sure(p.host.Thread(t.Context(), p.booking))), p.unread(p.host)), "0 0")
}

func TestCorrectedLeadNumberIsPassedOnByPhone(t *testing.T) {
	p := newIntroducing(t)
	p.phone(p.booking)
	p.phone(p.pickup)
	p.c.now = p.c.now.Add(time.Minute)
	p.do(p.founder, amend.SetContact{Phone: new("01632 960778")})
	for _, id := range []core.ID{p.booking, p.pickup} {
		toPhone := func(n notice.Notice) bool {
			return n.ID == id && n.Call != "" && strings.Contains(n.Introduction.Lead, "01632 960778")
		}
		p.equal(slices.ContainsFunc(p.notices(core.ID{}), toPhone), true)
		p.phone(id)
		p.equal(slices.ContainsFunc(p.notices(core.ID{}), toPhone), false)
	}
}

func TestCorrectedGuestNameReachesABookingThatIsOver(t *testing.T) {
	for name, end := range map[string]func(*keeping){
		"declined": func(k *keeping) {
			room := live(t, k.hana, k.c, 0)
			k.share()
			k.own = k.do(k.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.guest}, Dates: k.dates})
			k.do(k.hana, bookings.DeclineBooking{Booking: k.own})
		},
		"cancelled": func(k *keeping) {
			k.hosts()
			k.do(k.lead, bookings.CancelBooking{Booking: k.own})
		},
		"ended early": func(k *keeping) {
			k.hosts()
			k.c.set(k.dates.From + 3)
			k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
			k.do(k.lead, bookings.MarkLeft{Booking: k.own})
		},
	} {
		k := newKeeping(t, core.RoleHost)
		end(k)
		k.do(k.lead, arrivals.EditPersonal{Arrival: k.guest, Edit: func(p *core.Personal) { p.Family, p.Phone = "Cruz", newPhone }})
		expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).Guest, "Ada Cruz", name)
		expect.Equal(t, strings.Contains(k.pages(k.hana), newPhone), false, name)
		k.stop()
		k.renameGuest("Santos")
		expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).Guest, "Ada Cruz", name)
	}
}

func TestCorrectedLeadNumberIsKeptFromAStoppedPastoralContact(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.do(k.lead, setPhone("07700 900111"))
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamLead, Person: k.person(k.lead), Contact: "07700 900111"})
	k.isNamed(core.TeamPastoral)
	k.stop()
	k.do(k.lead, setPhone(newPhone))
	expect.Equal(t, sure(k.hana.Journey(t.Context(), k.guest)).Team[core.TeamLead].Contact, "07700 900111")
}

func TestCorrectedIncidentNoLongerWarnsTheNewTrust(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	next := k.add(invite(t, k.coordinator, k.c, t.TempDir(), "Otto Other", "RA2", core.RoleLead))
	avoided := func() []core.ID {
		return sure(safety.ReadAll(t.Context(), next, safety.Guards{}.Avoided))[k.person(k.hana)]
	}
	k.hosts()
	id := k.do(k.lead, safety.Report{Booking: k.own, Kind: safety.KindSafety, Text: "Shouting."})
	k.do(k.lead, bookings.CancelBooking{Booking: k.own})
	k.do(k.coordinator, arrivals.MoveArrival{Arrival: k.guest, Org: "RA2"})
	for range 2 {
		expect.Equal(t, avoided(), []core.ID{k.guest})
		k.do(k.coordinator, safety.CorrectIncident{Incident: id, Text: "It was another house."})
		expect.Len(t, avoided(), 0)
		k.do(k.coordinator, safety.ReopenIncident{Incident: id, Text: "It was this house."})
	}
}

func TestACoordinatorWhoIsKeptFromACorrectionDoesNotRenewItsWarning(t *testing.T) {
	for earlier := range 2 {
		t.Run(fmt.Sprint("after ", earlier, " that she read"), func(t *testing.T) { correctWithoutHana(t, earlier) })
	}
}

func correctWithoutHana(t *testing.T, earlierCorrections int) {
	t.Helper()
	k := newKeeping(t, core.RoleHost|core.RoleCoordinator)
	next := k.add(invite(t, k.coordinator, k.c, t.TempDir(), "Otto Other", "RA2", core.RoleLead))
	avoided := func() []core.ID {
		return sure(safety.ReadAll(t.Context(), next, safety.Guards{}.Avoided))[k.person(k.newHost)]
	}
	k.hosts()
	k.stop()
	k.do(k.lead, bookings.CancelBooking{Booking: k.own})
	keptFromHana := k.book(k.newHost, liveAt(t, k.newHost, k.c, 2, "9 Oak Road"))
	k.enter(k.lead)
	stay := k.book(k.newHost, k.newRoom)
	id := k.do(k.lead, safety.Report{Booking: stay, Kind: safety.KindMoney, Text: "She asks for more rent."})
	k.do(k.lead, bookings.CancelBooking{Booking: stay})
	k.do(k.coordinator, arrivals.MoveArrival{Arrival: k.guest, Org: "RA2"})
	for range earlierCorrections {
		k.do(k.coordinator, safety.CorrectIncident{Incident: id, Text: "It was another house."})
		k.do(k.coordinator, safety.ReopenIncident{Incident: id, Text: "It was this house."})
	}
	expect.Equal(t, avoided(), []core.ID{k.guest})

	do(t, k.coordinator, safety.CorrectIncident{Incident: id, Booking: keptFromHana, Text: "It is about another guest."})
	written := 0
	for range 3 { // share would never return if the warning were renewed
		carry(t, k.coordinator, k.hana)
		written = carry(t, k.hana, k.coordinator).Entries
	}
	if written > 0 {
		t.Fatal("the 2 coordinators’ computers are still writing")
	}
	k.share()
	expect.Len(t, avoided(), 0)
}

func TestCorrectedStayIsExplainedByEmail(t *testing.T) {
	p := newIntroducing(t)
	dates := p.stay(p.founder).Dates
	email := func() string {
		return p.notices(p.booking)[0].Draft(core.InstantOf(p.c.now)).Body
	}
	p.c.set(dates.From + 3)
	p.do(p.founder, bookings.CancelBooking{Booking: p.booking})
	p.do(p.founder, bookings.CorrectBooking{Booking: p.booking, Reinstate: true})
	p.booking = p.stay(p.founder).Fold.Corrected.ReinstatedAs
	expect.Contains(t, email(), "restore it for the same guest")
	expect.Contains(t, email(), dates.From.Long()+"\nLeaves: Monday "+dates.To.Long())
	tasks := sure(p.founder.Agenda(t.Context(), today.Query{Every: true, Limit: 100})).Tasks
	expect.Contains(t, fmt.Sprint(tasks), "the remaining nights are not booked yet")

	p.do(p.founder, bookings.AcceptBooking{Booking: p.booking})
	p.do(p.founder, bookings.ConfirmBooking{Booking: p.booking})
	p.do(p.founder, bookings.CorrectBooking{Booking: p.booking, Dates: core.Range{To: dates.From + 2}})
	expect.Contains(t, email(), "for 2 nights")
	expect.Equal(t, strings.Contains(email(), dates.To.Long()), false)
}

func TestCorrectedNameNeedsNoCallOnceItIsEmailed(t *testing.T) {
	p := newIntroducing(t)
	p.phone(p.booking)
	p.c.now = p.c.now.Add(time.Minute)
	p.do(p.founder, arrivals.EditPersonal{Arrival: p.guest, Edit: func(guest *core.Personal) { guest.Family = "Cruz" }})
	drafts := notice.Drafts(p.notices(p.booking), core.InstantOf(p.c.now))
	expect.Len(t, drafts, 1)
	expect.Contains(t, drafts[0].Body, "Zuri Cruz")
	p.do(p.founder, drafts[0].Sent)
	expect.Len(t, notice.CallSheet(p.notices(p.booking)), 0)
}

func TestADriverGetsDetailsThatAreEnteredAgainAfterAnErasure(t *testing.T) {
	w := newLaterWorld(t)
	w.do(w.first, volunteers.AnswerPairing{Pairing: w.pickup, Accept: true})
	passenger := func() coming.Guest {
		even(t, w.first, w.lead)
		return sure(w.first.Plan(t.Context(), w.pickup)).Guests[0]
	}
	facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: passenger().Lands, Airport: "LHR", Nights: 28}
	w.do(w.lead, amend.EraseSubject{Subject: w.guest})
	erased := passenger().Phone
	w.do(w.lead, arrivals.ChangeArrival{Arrival: w.guest, Facts: facts, Personal: &core.Personal{Given: "Ada", Family: "Cruz", Phone: "07700 900321"}})
	again := passenger()
	expect.Equal(t, []coming.Detail{erased, again.Phone}, []coming.Detail{{}, {Text: "07700 900321"}})
	expect.Equal(t, again.Name, "Ada Cruz")
}
