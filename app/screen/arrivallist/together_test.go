package arrivallist_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestATaxiIsEnteredOnceForEveryone(t *testing.T) {
	s := newTrio(t, 10)
	desk := s.actOnAll("Record pickups arranged outside Settle (3)")
	for i, text := range []string{"Wey Cars", "01632 960160", "The trust"} {
		uitest.All[*xwidget.TextField](desk.LastDialog().Content)[i].SetText(text)
	}
	uitest.Answer(t, desk, "Mark as arranged")
	for guest, want := range map[core.ID]core.Personal{
		s.anju: {Given: "Anju", Flight: "AI 131"}, s.jose: {Given: "José", Flight: "AI 131"}, s.kofi: {Given: "Kofi", Flight: "BA 78"},
	} {
		want.Family, want.Taxi, want.TaxiPhone, want.TaxiFare = "Example", "Wey Cars", "01632 960160", "The trust"
		saved := s.Arrival(guest)
		expect.Equal(t, saved.Personal, want)
		expect.Equal(t, saved.PickupArranged, true)
	}
}

func TestSomeoneOutsideSettleCanSupportSeveralPeople(t *testing.T) {
	s := newTrio(t, 10)
	desk := s.open(byName)
	keys := grid(desk).FocusTarget()
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyDown, fyne.KeySpace} {
		keys.TypedKey(&fyne.KeyEvent{Name: key})
	}
	grid(desk).Tick(2, true)
	uitest.Press(t, desk, "Assign team (2)")
	uitest.Answer(t, desk, "Save")
	form := desk.LastDialog().Content
	uitest.Wants(t, form, "José Example and Kofi Example", "Select a colleague, or enter a name")
	expect.Len(t, desk.Done, 0)
	uitest.All[*xwidget.TextField](form)[0].SetText("Frances Doyle")
	uitest.Answer(t, desk, "Save")
	for guest, want := range map[core.ID]string{s.anju: "", s.jose: "Frances Doyle", s.kofi: "Frances Doyle"} {
		expect.Equal(t, journeyOf(t, s.Scheme, guest).Team[core.TeamPastoral].Name, want)
	}
}

func TestNobodyStartsWorkBeforeTheyLand(t *testing.T) {
	s := newTrio(t, 10)
	desk := s.actOnAll("Set the first working day (3)")
	for _, day := range []string{"14 1 2027", "18 1 2027"} {
		expect.Len(t, desk.Done, 0)
		uitest.All[*xwidget.DateField](desk.LastDialog().Content)[0].SetText(day)
		uitest.Answer(t, desk, "Save")
	}
	for _, guest := range []core.ID{s.anju, s.jose, s.kofi} {
		expect.Equal(t, journeyOf(t, s.Scheme, guest).Days[core.DayStart], core.NewDate(2027, 1, 18))
	}
}

func TestOnlyColleaguesWhoCanTakeOverAreOffered(t *testing.T) {
	w := newWorld(t)
	helen, tom := w.addLead("Helen Ward", "RA2"), w.addLead("Tom Price", "RTP")
	w.addLead("Cora Bell", "RA2")
	w.Invite(w.office, members.InvitePerson{Name: "Hana Host", Org: "RA2", Roles: core.RoleHost})
	stopped := w.Invite(w.office, members.InvitePerson{Name: "Stan Gray", Org: "RA2", Roles: core.RoleLead | core.RoleHost})
	w.Do(w.office, safety.StopPlacements{Subject: stopped.Person})
	w.add(helen, "Ada", 3)
	w.add(tom, "Bea", 3)
	me, err := w.office.Me(t.Context())
	expect.NoError(t, err)

	for name, c := range map[string]struct {
		on   *storetest.Computer
		role core.TeamRole
		want []string
	}{
		"a lead":              {helen, core.TeamLead, []string{me.Name, "Cora Bell", "Helen Ward"}},
		"a pastoral contact":  {helen, core.TeamPastoral, []string{me.Name, "Cora Bell", "Hana Host", "Helen Ward", "Tom Price"}},
		"a lead for 2 trusts": {w.office, core.TeamLead, []string{me.Name}},
	} {
		offered := labels(openTeamForm(t, w.open(c.on, ""), c.role))
		expect.Equal(t, slices.Sorted(slices.Values(offered)), slices.Sorted(slices.Values(c.want)), name)
	}
}

func TestALeadIsToldWhoseTeamTheyCannotChange(t *testing.T) {
	w := newWorld(t)
	helen, tom := w.addLead("Helen Ward", "RA2"), w.addLead("Tom Price", "RTP")
	w.Do(tom, arrivals.NameTeam{Arrival: w.add(tom, "Bea", 3), Role: core.TeamPastoral, Person: helen.Person})
	desk := w.open(helen, "")
	expect.Len(t, openTeamForm(t, desk, core.TeamLead).Options, 0)
	expect.Equal(t, core.CodeOf(desk.Failed[0]), core.NotAllowed)
}

func TestAGuestIsNotHandedToAHostWhoWasReported(t *testing.T) {
	w := newWorld(t)
	day, guest := core.DateOf(w.Now), w.add(w.office, "Ada", -10)
	w.Do(w.office, imports.ImportPerson{Name: "Nora Host", Org: "RA2", Roles: core.RoleHost})
	members, err := w.office.Members(t.Context())
	expect.NoError(t, err)
	nora := members[slices.IndexFunc(members, func(r query.MemberRow) bool { return r.Name == "Nora Host" })].Person.ID
	facts := core.RoomFacts{Outcode: "GU2", Area: "Guildford", Guests: 1}
	room := w.Do(w.office, rooms.ListRoom{Facts: facts, Words: rooms.RoomWords{Title: "Loft"}, Week: 11000, For: nora}).Began[0]
	stay := w.Do(w.office, bookings.NoteStay{Room: room, Arrivals: []core.ID{guest}, Nights: core.Range{From: day - 10, To: day - 2}, Week: 11000}).Began[0]
	isOffered := func() bool {
		return slices.Contains(labels(openTeamForm(t, w.open(w.office, ""), core.TeamPastoral)), "Nora Host")
	}
	expect.Equal(t, isOffered(), true)
	w.Do(w.office, safety.Report{Booking: stay, Kind: safety.Kinds()[0], Text: "She shouted at Ada"})
	expect.Equal(t, isOffered(), false)
}
