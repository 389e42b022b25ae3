package nights_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	m "settle.example/settle/marketplace"
)

func TestHelpIsExactOnScreenAndRoundedInExports(t *testing.T) {
	s := scheme{smallscheme.New(t)}
	var pairings []m.ID
	for _, name := range []string{"Pat Lane", "Ruth Adams", "Omar Shah"} {
		offer := s.Offer(s.Member(name), m.OfferBuddy, func(c *m.MakeOffer) { c.Facts.Capacity = 3 })
		for range 3 {
			pairings = append(pairings, s.Match(offer, s.Guest("Maria", 7)))
		}
	}
	s.Now = may
	for i, pairing := range pairings { // 4 in January and 5 in February
		s.Do(s.Founder, m.LogContact{Pairing: pairing, On: february - 4 + m.Date(i)})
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
