package listroom_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestAnAllElectricSecondHomeGoesLiveOnceThoseWhoMustAgreeDo(t *testing.T) {
	d, w := host(t), markettest.NewWorld(t)
	h := w.Join("Siân Rees", "RA2", marketplace.RoleHost)
	d.Time, d.Do = w.Now(), h.Try
	start(t, d, market(), ui.To(ui.PageListRoom))
	next := func() { uitest.Press(t, d, "Continue") }
	fill(t, d, "Address", "4 Invented Lane")
	fill(t, d, "First part", "GU2")
	fill(t, d, "Maximum number", "3")
	next()
	uitest.Wants(t, d.Page(), "Select the type of property.")
	fill(t, d, "What type of property", "second-home")
	next()
	fillRoom(t, d)
	fill(t, d, "Weekly rent", "100")
	next()
	next()
	fill(t, d, "Who at work", "Ward manager")
	fill(t, d, "Gas", "none")
	fill(t, d, "Boilers", "none")
	fill(t, d, "Last smoke alarm", "1 November 2026")
	next()
	next()
	uitest.Wants(t, d.Page(), "You need to answer 1 more question before", "may be an assured tenant", "house in multiple occupation")
	uitest.Press(t, d, "Publish listing")
	fill(t, d, "Permission to let", "yes")
	next()
	next()
	uitest.Press(t, d, "Publish listing")
	if len(d.Routes) != 1 {
		t.Fatalf("it says:\n%s", uitest.Said(d.Page()))
	}
	r := w.Room(d.Routes[0].ID)
	expect.Equal(t, r.State, marketplace.RoomLive)
	expect.Equal(t, r.Declared(), marketplace.Declaration{Premises: marketplace.SecondHome, Consents: true})
}
