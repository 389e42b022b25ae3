package volunteering_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestPlacesLeftIsNeverNegative(t *testing.T) {
	s := smallscheme.New(t)
	later := s.Guest("Chi", 220)
	for kind, want := range map[core.OfferKind]string{core.OfferPickup: "1", core.OfferBuddy: "0"} {
		offer := s.Offer(s.Member("Volunteer for "+kind.String()), kind)
		s.Match(offer, s.Guest("Ada", 10))
		s.Match(offer, s.Guest("Bola", 110)) // once Ada needs no more help
		cells := grid(open(s, s.Founder, ui.To(ui.PageWelcome).Set("kind", kind.String()).SetID("arrival", later))).Cells(0)
		expect.Equal(t, cells[len(cells)-1].Text, want, kind, cells)
	}
}
