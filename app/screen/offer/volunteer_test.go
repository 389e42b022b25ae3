package offer_test

import (
	"testing"

	"settle.example/settle/app/screen/offer"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestALeadOffersForAMemberWithoutSettle(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Megan Price", "RXX", core.RoleLead)
	s.Join("Tomasz Nowak", "RXX", core.RoleVolunteer)
	s.Member("Joy Mensah") // at another trust
	mair := core.PersonOf(s.Do(s.Founder, imports.ImportPerson{Name: "Mair Jones", Org: "RXX", Roles: core.RoleVolunteer}).Refs[0])
	desk, _ := open(s, lead, ui.To(ui.PageOffer))
	who := field[*xwidget.Select](t, desk.Page(), "Who is offering")
	expect.Len(t, who.Options, 3)
	who.OnChanged(who.Options[2])
	uitest.Lacks(t, desk.Page(), "I also moved to the UK from overseas")
	tick(t, desk, "Exam practice")
	uitest.Press(t, desk, "Save offer")
	made := offersOn(t, lead)[0].Facts
	expect.Equal(t, made.Volunteer, mair)
	expect.Equal(t, made.Kind, core.OfferExam)
}

func TestTheFormHasEveryKindButWorship(t *testing.T) {
	desk, _, _ := volunteerForm(t)
	tick(t, desk, "First-week errands")
	for _, kind := range core.OfferKinds() {
		found := uitest.Find(desk.Page(), func(c *xwidget.CheckBox) bool { return c.Label == kind.Label() })
		expect.Equal(t, found != nil, kind != core.OfferWorship)
	}
	tick(t, desk, "Airport pickup")
	uitest.Wants(t, uitest.Unfold(desk.Page()), "Number of passenger seats", "are listed in the Directory")
	uitest.Lacks(t, desk.Page(), "Who is offering")
}

func TestABuddyGivesTheirBackgroundAndWholePostcodes(t *testing.T) {
	s := smallscheme.New(t)
	anju := s.Join("Anju Thomas", "RA2", core.RoleVolunteer)
	s.Do(anju, volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Limit: 2}})
	desk, _ := open(s, anju, ui.To(ui.PageOffer))
	tick(t, desk, "Buddy")
	uitest.Lacks(t, desk.Page(), "A lift from")
	field[*xwidget.TextField](t, uitest.Unfold(desk.Page()), "Postcode areas").SetText("gu2 7xx, GU12AB GU2 W1A 1AA E1")
	field[*xwidget.CheckBox](t, desk.Page(), "Background").SetChecked(true)
	uitest.Press(t, desk, "Save offer")
	expect.Equal(t, offersOn(t, anju)[0].Facts.Outcodes, []string{"GU2", "GU1", "W1A", "E1"})
	saved, err := match.Read(t.Context(), anju, match.WorkloadOf, anju.Person)
	expect.NoError(t, err)
	expect.Equal(t, saved.VolunteerProfile, volunteers.VolunteerProfile{Limit: 2, FromAbroad: true})
	desk, _ = open(s, anju, ui.To(ui.PageOffer))
	expect.Equal(t, field[*xwidget.CheckBox](t, uitest.Unfold(desk.Page()), "Background").Checked, true)
}

func TestALeadGoesFromAnOfferToItsVolunteer(t *testing.T) {
	l := newLift(t)
	desk, _ := l.show(l.Founder)
	uitest.Press(t, desk, "Act on their behalf")
	expect.Equal(t, desk.Routes[0].GetID("volunteer"), l.tomasz.Person)
}

func TestOneBoxOffersEveryErrand(t *testing.T) {
	desk, _, anju := volunteerForm(t)
	uitest.Lacks(t, desk.Page(), "Bank account")
	tick(t, desk, "First-week errands")
	uitest.Wants(t, desk.Page(), "Bank account")
	uitest.Press(t, desk, "Save offer")
	expect.Len(t, offersOn(t, anju), 6)
}

func TestANewVolunteerIsAddedWithTheirOfferOrWaitsForACoordinator(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Megan Price", "RXX", core.RoleLead)
	var desk *uitest.Desk
	save := func(by *storetest.Computer, name, email string) {
		desk = s.Desk(by)
		desk.Put(offer.New(desk, by.Store, ui.To(ui.PageOffer).Set("volunteer", "new").Set("kind", "buddy")))
		for label, text := range map[string]string{"Name": name, "Phone": "07700 900818", "Email": email} {
			field[*xwidget.TextField](t, desk.Page(), label).SetText(text)
		}
		uitest.Press(t, desk, "Save offer")
	}
	save(s.Founder, "Liza Cruz", "")
	uitest.Wants(t, desk.Page(), "Liza Cruz, Royal Surrey")
	save(s.Founder, "Liza Cruz", "")
	uitest.Wants(t, desk.Page(), "may already have a record")

	save(lead, "Mair Jones", "mair@example.org")
	s.Do(s.Founder, imports.AddAwaitedVolunteer{Email: "mair@example.org"})
	offers, err := lead.Offers(t.Context(), volunteers.OfferFilter{})
	expect.NoError(t, err)
	expect.Len(t, offers, 2)
}
