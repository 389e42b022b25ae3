package forms_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers/match"
)

type scheme struct {
	*smallscheme.Scheme
	lead  *storetest.Computer // at another trust, and cannot add members
	desk  *uitest.Desk
	guest core.ID
}

func newScheme(t *testing.T) *scheme {
	s := &scheme{Scheme: smallscheme.New(t)}
	s.lead = s.Join("Megan Price", "RXX", core.RoleLead)
	policy := safety.UsualPolicy()
	policy.Required = true
	s.Do(s.Founder, policy)
	s.guest = s.As(s.lead).Guest("Maria", 40)
	s.desk = s.Desk(s.lead)
	s.desk.SayYes = true
	return s
}

func (s *scheme) showGuest() {
	s.desk.Put(arrival.New(s.desk, s.lead.Store, ui.ToID(ui.PageArrival, s.guest)))
}

func (s *scheme) tasks(c *storetest.Computer) []command.Task {
	agenda, err := c.Today(s.T.Context())
	expect.NoError(s.T, err)
	return agenda.Tasks
}

func (s *scheme) task(c *storetest.Computer, title string) *command.Task {
	s.T.Helper()
	all := s.tasks(c)
	i := slices.IndexFunc(all, func(t command.Task) bool { return t.Title == title })
	if i < 0 {
		s.T.Fatalf("there is no task %q in %v", title, all)
	}
	return &all[i]
}

func TestANamedBuddyIsAddedApprovedAndMatched(t *testing.T) {
	s := newScheme(t)
	d := s.desk
	d.Put(matching.New(d, s.lead.Store, ui.FindVolunteer(match.Need{Arrival: s.guest, Kind: core.OfferBuddy})))
	uitest.Lacks(t, d.Page(), "View all offers")
	uitest.Press(t, d, "Name a buddy")
	form := d.Dialogs[0]
	form.Verbs[1].Do()
	uitest.Wants(t, form.Content, "Enter their name", "Enter their phone number")
	fields := uitest.All[*xwidget.TextField](form.Content)
	fields[0].SetText("Liza Cruz")
	fields[1].SetText("07700 900818")
	form.Verbs[1].Do()

	s.showGuest()
	uitest.Wants(t, d.Page(), "Liza Cruz, 07700 900818", "waiting for a coordinator")
	s.task(s.lead, "Liza Cruz is waiting for a coordinator to add them as a volunteer")
	s.Do(s.Founder, s.task(s.Founder, "Add Liza Cruz as a volunteer").Ways()[0].Do)
	_, err := d.Do(match.ConfirmHelper{Guest: s.guest, Kind: core.OfferBuddy})
	expect.Equal(t, core.CodeOf(err), core.Refused)

	for _, next := range []string{"Record checks", "Confirm buddy"} {
		s.showGuest()
		uitest.Press(t, d, next)
	}
	expect.Len(t, d.Failed, 0)
	guest, err := s.lead.ArrivalDetail(t.Context(), s.guest)
	expect.NoError(t, err)
	expect.Len(t, guest.Pairings, 1)
	p := guest.Pairings[0]
	expect.Equal(t, []any{p.Volunteer, p.VolunteerPhone, p.State, guest.Personal.Buddy}, []any{"Liza Cruz", "07700 900818", core.PairingAccepted, ""})
}

func TestOnlyThoseWhoMayKnowOfAStopHearThatAHelperIsDoubtful(t *testing.T) {
	s := newScheme(t)
	gary := s.Join("Gary Webb", "RXX", core.RoleLead|core.RoleVolunteer)
	other := s.Join("Olive Other", "RTP", core.RoleLead)
	s.Do(s.lead, match.NoteHelper{Guest: s.guest, Kind: core.OfferMentor, Name: "Mr Gary Webb", Phone: "07700 900555"})
	s.Do(s.Founder, safety.StopPlacements{Subject: gary.Person})

	s.task(s.lead, "Mr Gary Webb may not be available")
	s.showGuest()
	uitest.Wants(t, s.desk.Page(), "Mr Gary Webb may not be available")
	uitest.Lacks(t, s.desk.Page(), "stopped", "Add volunteer")
	expect.Equal(t, strings.Contains(fmt.Sprint(s.tasks(gary)), "may not be available"), false)
	expect.Equal(t, strings.Contains(fmt.Sprint(s.tasks(other)), "Mr Gary"), false)
}

func TestNamedHelpersFollowAMerge(t *testing.T) {
	s := newScheme(t)
	twin := s.As(s.lead).Guest("Maria", 40)
	s.Do(s.lead, match.NoteHelper{Guest: twin, Kind: core.OfferBuddy, Name: "Liza Cruz", Phone: "07700 900818"})
	s.Do(s.lead, match.NoteHelper{Guest: s.guest, Kind: core.OfferMentor, Name: "Mona Reed", Phone: "07700 900222"})
	s.Do(s.lead, amend.SamePerson{Arrival: s.guest, Other: twin})
	expect.Contains(t, s.task(s.Founder, "Add Liza Cruz as a volunteer").Detail, "07700 900818")
	expect.Contains(t, s.task(s.Founder, "Add Mona Reed as a volunteer").Detail, "07700 900222")
}
