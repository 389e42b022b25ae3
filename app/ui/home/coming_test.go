package home_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	m "settle.example/settle/marketplace"
)

// A lead's own pickups are rows. Anyone else's are cards.
func TestAPickupIsShownOnceAndNeverAsNoTasks(t *testing.T) {
	s := smallscheme.New(t)
	driver := s.Join("Tom Price", "RXX", m.RoleLead|m.RoleVolunteer)
	skipFirstSteps(t, driver)
	ada := s.Guest("Ada", 9)
	s.Do(s.Founder, m.EditPersonal{Arrival: ada, Edit: func(p *m.Personal) { p.Flight = "BA74" }})
	s.Match(s.Offer(driver.Person, m.OfferPickup), ada)
	s.ChangeGuest(ada, func(f *m.ArrivalFacts) { f.At += 5 * 3600 })
	w := open(s, driver)
	w.wantsInOrder("Coming up", "You are due to meet Ada", "The landing has changed", "BA74")
	w.lacks("no tasks")

	s.Now = s.Now.AddDate(0, 0, 8)
	w = open(s, driver)
	w.wantsInOrder("Today", "BA74")
	w.lacks("Coming up")
}

func TestAPlansLongestLabelsAreNotCutOff(t *testing.T) {
	s := smallscheme.New(t)
	ada := s.Guest("Ada", 9)
	s.ChangeGuest(ada, func(f *m.ArrivalFacts) { f.Needs = m.NeedCouple })
	s.Do(s.Founder, m.RecordAnswers{Arrival: ada, Texts: map[m.Field]string{m.FieldContactBy: "Text"}})
	s.Match(s.Offer(s.Founder.Person, m.OfferPickup, func(c *m.MakeOffer) { c.Facts.Capacity = 2 }), ada)
	w := open(s, s.Founder)
	for _, label := range []string{"Preferred contact", "People travelling"} {
		shown := uitest.Find(w.Page(), func(x *xwidget.Text) bool { return x.Content == label })
		expect.NotEqual(t, shown, nil, label, w.lines())
		wrapping := xwidget.NewText(xwidget.Muted, label)
		expect.Equal(t, wrapping.HeightFor(shown.Size().Width), wrapping.HeightFor(1000), label)
	}
}
