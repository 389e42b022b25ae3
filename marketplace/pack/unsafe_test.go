package pack_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func lacksOutOfHours(all []pack.Missing) bool {
	return slices.ContainsFunc(all, func(gap pack.Missing) bool { return gap.Code == "out_of_hours" })
}

func TestOnlyTextWithAPhoneNumberIsAnOutOfHoursNumber(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	for words, counts := range map[string]bool{
		"01632 960150":                      true,
		"Site manager (01632) 960-150":      true,
		"+44 (0)1632 960 150, then press 2": true,
		"Tel:+447700900150":                 true,
		"Ask the switchboard":               false,
		"Dial 999 or 111":                   false,
		"Extension 04321":                   false,
		"Open 0800 - 2000, from 01.02.2027": false,
		"Try +44 1632 960":                  false,
	} {
		w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours", Text: words})
		p := w.pack()
		expect.Equal(t, lacksOutOfHours(p.Missing()), !counts, words)
		expect.Contains(t, text(p), "If you are in danger, call 999")
		expect.Lacks(t, text(p), "__")
		if counts {
			expect.Contains(t, text(p), "call:\n\n"+words)
		} else {
			expect.Lacks(t, text(p), words)
			expect.Lacks(t, text(p), "call:")
		}
	}
}

func TestThePackHasTheNearestNumberThatIsUpToDate(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	inFrench := func() string {
		p := w.pack()
		p.Language = "fr"
		return text(p)
	}
	w.do(pack.SetWords{Topic: "safeguarding", Text: "01632 960159"})
	w.do(pack.SetWords{Topic: "out_of_hours", Text: "01632 960150"})
	w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours", Text: "To follow"})
	expect.Contains(t, inFrench(), "01632 960150")
	expect.Contains(t, inFrench(), "replace the first 0 with +44")
	expect.Lacks(t, inFrench(), "960159")

	w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours", Text: "01632 960151"})
	w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours", Language: "fr", Text: "Appelez le 01632 960151"})
	expect.Contains(t, inFrench(), "Appelez le 01632 960151")
	expect.Lacks(t, inFrench(), "960150")

	w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours", Text: "01632 960152"})
	expect.Contains(t, inFrench(), "01632 960152")
	expect.Lacks(t, inFrench(), "960151")
}

func TestSomeoneWhoIsNotMetHasANumberToCallAtNight(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	w.do(pack.SetWords{Topic: "out_of_hours", Text: "01632 960150"})
	expect.Contains(t, text(w.pack()), "At night or at weekends, call:\n\n01632 960150")
}

func TestAPackWithoutTheNumberIsIncomplete(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	c, err := pack.ReadCohort(t.Context(), w.store, []core.ID{w.arrival}, pack.Choices{}, now)
	expect.NoError(t, err)
	expect.Equal(t, lacksOutOfHours(c.Members[0].Gaps), true)
	expect.Equal(t, lacksOutOfHours(c.Shared), true, "the list says how to add it")
}
