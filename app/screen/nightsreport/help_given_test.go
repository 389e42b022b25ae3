package nightsreport_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestHelpIsExactOnScreenAndRoundedInExports(t *testing.T) {
	s := scheme{smallscheme.New(t)}
	var pairings []core.ID
	for _, name := range []string{"Pat Lane", "Ruth Adams", "Omar Shah"} {
		offer := s.Offer(s.Member(name), core.OfferBuddy, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 3 })
		for range 3 {
			pairings = append(pairings, s.Match(offer, s.Guest("Maria", 7)))
		}
	}
	s.Now = may
	for i, pairing := range pairings { // 4 in January and 5 in February
		s.Do(s.Founder, volunteers.LogContact{Pairing: pairing, On: february - 4 + core.Date(i)})
	}
	d := s.open(s.Founder, page.Set("show", "help"))
	uitest.Wants(t, d.Page(), "for 9 people")
	for monthly, want := range map[bool]string{false: "Practical help\r\nTotal,0,10,0,0,0", true: "February 2027,0,*,0,0,0"} {
		startExport(t, d, "csv")[1].Checked = monthly
		file := finishExport(t, d, chooseFile)
		expect.Contains(t, file, "Month,Airport pickups")
		expect.Contains(t, file, want)
	}
}
