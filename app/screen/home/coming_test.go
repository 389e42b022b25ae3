package home_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// A lead's own pickups are rows. Anyone else's are cards.
func TestAPickupIsShownOnceAndNeverAsNoTasks(t *testing.T) {
	s := smallscheme.New(t)
	driver := s.Join("Tom Price", "RXX", core.RoleLead|core.RoleVolunteer)
	skipFirstSteps(t, driver)
	ada := s.Guest("Ada", 9)
	s.Do(s.Founder, arrivals.EditPersonal{Arrival: ada, Edit: func(p *core.Personal) { p.Flight = "BA74" }})
	pickup := s.Match(s.Offer(driver.Person, core.OfferPickup), ada)
	var lands core.Instant
	s.ChangeGuest(ada, func(f *core.ArrivalFacts) {
		f.At += 5 * 3600
		lands = f.At
	})
	w := open(s, driver)
	w.wantsInOrder("Today", "You are due to meet Ada", "The landing has changed", "BA74") // it needs his answer
	w.lacks("Coming up")

	s.Do(driver, volunteers.StillGo{Pairing: pickup, Lands: lands, Airport: "LHR"})
	w = open(s, driver)
	w.wantsInOrder("Coming up", "You are due to meet Ada", "BA74")
	w.lacks("no tasks")

	s.Now = s.Now.AddDate(0, 0, 8)
	w = open(s, driver)
	w.wantsInOrder("Today", "BA74")
	w.lacks("Coming up")
}

func TestAPlansLongestLabelsAreNotCutOff(t *testing.T) {
	s := smallscheme.New(t)
	ada := s.Guest("Ada", 9)
	s.ChangeGuest(ada, func(f *core.ArrivalFacts) { f.Needs = core.NeedCouple })
	s.Do(s.Founder, arrivals.RecordAnswers{Arrival: ada, Texts: map[core.Field]string{core.FieldContactBy: "Text"}})
	s.Match(s.Offer(s.Founder.Person, core.OfferPickup, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 2 }), ada)
	w := open(s, s.Founder)
	for _, label := range []string{"Preferred contact", "People travelling"} {
		shown := uitest.Find(w.Page(), func(x *xwidget.Text) bool { return x.Content == label })
		expect.NotEqual(t, shown, nil, label, w.lines())
		wrapping := xwidget.NewText(xwidget.Muted, label)
		expect.Equal(t, wrapping.HeightFor(shown.Size().Width), wrapping.HeightFor(1000), label)
	}
}
