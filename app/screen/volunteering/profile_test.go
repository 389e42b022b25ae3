package volunteering_test

import (
	"slices"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestALeadSetsAVolunteersLimitDaysAwayAndDetails(t *testing.T) {
	c := newCar(t, 3)
	c.presses("Accept")
	theirPage, landing := minePage.SetID("volunteer", c.tomasz.Person), c.Today()+35
	desk := open(c.Scheme, c.Founder, theirPage)
	uitest.Unfold(desk.Page())
	uitest.Press(t, desk, "Change limit")
	input[*xwidget.NumberField](desk, 0).SetValue(2)
	submit(desk)
	uitest.Press(t, desk, "Add days away")
	expect.Equal(t, submit(desk), false)
	input[*xwidget.DateField](desk, 0).SetValue(landing.Time())
	submit(desk)
	uitest.Press(t, desk, "Edit details")
	input[*xwidget.Select](desk, 0).SetValue("nurse")
	input[*xwidget.CheckBox](desk, 0).SetChecked(true)
	submit(desk)
	w, err := match.Read(t.Context(), c.tomasz, match.WorkloadOf, core.ID{})
	expect.NoError(t, err)
	expect.Equal(t, w.VolunteerProfile, volunteers.VolunteerProfile{Limit: 2, Away: []core.Range{{From: landing, To: landing + 1}}, Group: "nurse", FromAbroad: true})

	desk = open(c.Scheme, c.Founder, theirPage)
	uitest.Wants(t, desk.Page(), "You are acting on behalf of Tomasz Nowak", "3 people at a time, but their limit is 2", "Tomasz Nowak is away on")
	uitest.Unfold(desk.Page())
	uitest.Press(t, desk, "Remove")
	uitest.Lacks(t, desk.Page(), "is away on")
}

func TestAVolunteerEntersTheirEmailAddressAndStopsEmails(t *testing.T) {
	s := smallscheme.New(t)
	person := s.Member("Tomasz Nowak") // with a phone number, which is sealed before he has a computer
	invitation, err := s.Founder.Invite(t.Context(), members.InvitePerson{Person: person})
	expect.NoError(t, err)
	s.Online = nil // so the founder never passes it on
	tomasz := s.Add(sqlite.Join(t.Context(), t.TempDir(), invitation, s.Options()))
	s.Send(s.Founder, tomasz)
	desk := open(s, tomasz, minePage)
	uitest.Press(t, desk, "Your contact details")
	uitest.Wants(t, desk.LastDialog().Content, "Leave the box empty if you do not want to change it")
	input[*xwidget.TextField](desk, 0).SetText("tomasz@example.org")
	input[*xwidget.CheckGroup](desk, 0).SetValues()
	expect.Equal(t, submit(desk), true)
	s.Send(tomasz, s.Founder)
	saved, err := s.Founder.Contact(t.Context(), person)
	expect.NoError(t, err)
	expect.Equal(t, []string{saved.Email, saved.Phone}, []string{"tomasz@example.org", "07700 900111"})
	expect.Equal(t, saved.MailOff, true)
}

func TestDaysAwayBlockAHostsRoomUnlessSheClearsTheBox(t *testing.T) {
	s := smallscheme.New(t)
	hana := s.Join("Hana Host", "RA2", core.RoleHost|core.RoleVolunteer)
	room := s.Room(hana.Person)
	for day, blocks := range map[core.Date]bool{s.Today() + 60: true, s.Today() + 70: false} {
		desk := open(s, hana, minePage)
		uitest.Unfold(desk.Page())
		uitest.Press(t, desk, "Add days away")
		input[*xwidget.DateField](desk, 0).SetValue(day.Time())
		if !blocks {
			input[*xwidget.CheckBox](desk, 0).Tapped(nil)
		}
		expect.Equal(t, submit(desk), true)
		isBlocked := slices.ContainsFunc(s.Listing(room).Busy, func(b core.Busy) bool { return b.From == day })
		expect.Equal(t, isBlocked, blocks)
	}
}
