package welcome_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/welcome"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestPlacesLeftIsNeverNegative(t *testing.T) {
	for kind, want := range map[marketplace.OfferKind]string{marketplace.OfferPickup: "2", marketplace.OfferBuddy: "0"} {
		desk := uitest.New(t)
		d := &data{offers: []marketplace.OfferRow{{State: marketplace.OfferOpen, Taken: 4, Facts: marketplace.OfferFacts{Kind: kind, Capacity: 2}}}}
		desk.Put(welcome.New(desk, d, ui.To(ui.PageWelcome)))
		cells := uitest.All[*xwidget.Grid](desk.Page())[0].Cells(0)
		expect.Equal(t, cells[len(cells)-1].Text[:1], want)
	}
}
