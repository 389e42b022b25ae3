package offer_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/offer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

type members struct {
	data
	*markettest.Device
}

func (d *members) Members(context.Context) (rows []m.MemberRow, _ error) {
	for _, p := range d.View().System().Persons {
		rows = append(rows, m.MemberRow{Person: *p})
	}
	return rows, nil
}

func TestALeadOffersForAMemberWithoutSettle(t *testing.T) {
	w, desk := markettest.NewWorld(t), uitest.New(t)
	lead := w.Join("Megan Price", "RXX", m.RoleLead)
	w.Join("Tomasz Nowak", "RXX", m.RoleVolunteer)
	w.Founder.Do(m.InvitePerson{Name: "Joy Mensah", Org: "RA2", Roles: m.RoleVolunteer, Key: [32]byte{1}})
	mair := w.Founder.Do(m.InvitePerson{Name: "Mair Jones", Org: "RXX", Roles: m.RoleVolunteer, Key: [32]byte{2}}).Refs[0]
	desk.Do = lead.Try
	desk.Put(offer.New(desk, &members{Device: lead}, ui.To(ui.PageOffer)))
	who := field[*xwidget.Select](t, desk.Page(), "Who is offering")
	expect.Len(t, who.Options, 3)
	who.OnChanged(who.Options[2])
	uitest.Lacks(t, desk.Page(), "I also moved to the UK from overseas")
	tick(t, desk, "Exam practice")
	uitest.Press(t, desk, "Save offer")
	made := w.Offer(w.OfferIDs()[0]).Facts
	expect.Equal(t, w.System().Persons[made.Volunteer].Name, mair)
	expect.Equal(t, made.Kind, m.OfferExam)
}

func TestTheFormHasEveryKindButWorship(t *testing.T) {
	desk := volunteerForm(t)
	tick(t, desk, "First-week errands")
	for _, kind := range m.OfferKinds() {
		found := uitest.Find(desk.Page(), func(c *xwidget.CheckBox) bool { return c.Label == kind.Label() })
		expect.Equal(t, found != nil, kind != m.OfferWorship)
	}
	tick(t, desk, "Airport pickup")
	uitest.Wants(t, uitest.Unfold(desk.Page()), "Number of passenger seats", "are listed in the Directory")
	uitest.Lacks(t, desk.Page(), "Who is offering")
}

func volunteerForm(t *testing.T) *uitest.Desk {
	return formOf(t, markettest.NewWorld(t).Join("Anju Thomas", "RA2", m.RoleVolunteer))
}

func formOf(t *testing.T, volunteer *markettest.Device) *uitest.Desk {
	desk := uitest.New(t)
	desk.Person.Roles, desk.Person.Person, desk.Do = m.RoleVolunteer, volunteer.Person, volunteer.Try
	desk.Put(offer.New(desk, &members{Device: volunteer}, ui.To(ui.PageOffer)))
	return desk
}

func TestABuddyGivesTheirBackgroundAndWholePostcodes(t *testing.T) {
	w := markettest.NewWorld(t)
	anju := w.Join("Anju Thomas", "RA2", m.RoleVolunteer)
	anju.Do(m.DescribeVolunteer{Profile: m.VolunteerProfile{Limit: 2}})
	desk := formOf(t, anju)
	tick(t, desk, "Buddy")
	uitest.Lacks(t, desk.Page(), "A lift from")
	field[*xwidget.TextField](t, uitest.Unfold(desk.Page()), "Postcode areas").SetText("gu2 7xx, GU12AB GU2 W1A 1AA E1")
	field[*xwidget.CheckBox](t, desk.Page(), "Background").SetChecked(true)
	uitest.Press(t, desk, "Save offer")
	expect.Equal(t, w.Offer(w.OfferIDs()[0]).Facts.Outcodes, []string{"GU2", "GU1", "W1A", "E1"})
	saved, err := m.VolunteerOf(anju.View(), anju.Person)
	expect.Equal(t, err, nil)
	expect.Equal(t, saved.VolunteerProfile, m.VolunteerProfile{Limit: 2, FromAbroad: true})
	expect.Equal(t, field[*xwidget.CheckBox](t, uitest.Unfold(formOf(t, anju).Page()), "Background").Checked, true)
}

func TestALeadGoesFromAnOfferToItsVolunteer(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(offer.New(desk, lift(), ui.ToID(ui.PageOffer, id(11))))
	uitest.Press(t, desk, "Act on their behalf")
	expect.Equal(t, desk.Routes[0].GetID("volunteer"), id(9))
}

func TestOneBoxOffersEveryErrand(t *testing.T) {
	desk := volunteerForm(t)
	uitest.Lacks(t, desk.Page(), "Bank account")
	tick(t, desk, "First-week errands")
	uitest.Wants(t, desk.Page(), "Bank account")
	uitest.Press(t, desk, "Save offer")
	expect.Len(t, desk.Done[0].(m.Batch).Commands, 6)
}

func TestANewVolunteerIsAddedWithTheirOfferOrWaitsForACoordinator(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Megan Price", "RXX", m.RoleLead)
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
	s.Do(s.Founder, m.AddAwaitedVolunteer{Email: "mair@example.org"})
	offers, err := lead.Offers(t.Context(), m.OfferFilter{})
	expect.NoError(t, err)
	expect.Len(t, offers, 2)
}
