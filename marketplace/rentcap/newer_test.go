package rentcap_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
)

func (h *history) newer() rentcap.Newer {
	return rentcap.NewerThan(h.ref, []core.Cap{h.versions[0].Cap}, today)
}

func TestNoBuiltInCapFalls(t *testing.T) {
	was, is := frozenHistory(t).versions[0], newHistory(t).versions[0]
	expect.Equal(t, [2]core.Pence{was.Services.Bills, is.Services.Bills}, [2]core.Pence{25_20, 17_00})
	expect.Equal(t, len(was.Areas), 152)
	for area := range was.Areas {
		for in := range rooms.PricedServices + 1 {
			old, _ := was.LimitWith(area, in)
			if limit, _ := is.LimitWith(area, in); limit < old {
				t.Errorf("the cap for %s with %v falls from %s to %s", area, in.Names(), old, limit)
			}
		}
	}
}

func TestOnlyACoordinatorsChoiceBringsNewerAverages(t *testing.T) {
	h := frozenHistory(t)
	for _, c := range []rentcap.Change{{HomesOnly: new(true)}, {Percent: 80}, {AllAreas: true}, {Averages: leeds}} {
		saved := h.save(c).Cap
		expect.Equal(t, h.average("Guildford"), 130_79)
		expect.Equal(t, saved.Services.Bills, 25_20)
		expect.Equal(t, saved.HomesOnly, true)
		expect.Equal(t, h.newer().From, today)
	}
	p := h.save(rentcap.Change{Newer: true})
	expect.Equal(t, h.average("Guildford"), 154_07)
	expect.Equal(t, h.average("Leeds"), 110_00)
	expect.Contains(t, strings.Join(p.Notes, " "), "from £25.20 to £17.00 a week. For rents that include bills, the cap will be lower in Leeds.")
	expect.Equal(t, h.newer(), rentcap.Newer{})
}

func TestACoordinatorsAmountForBillsIsKept(t *testing.T) {
	h := frozenHistory(t)
	for _, c := range []rentcap.Change{{Bills: new(core.Pence(20_00))}, {Percent: 80}, {Newer: true}} {
		expect.Equal(t, h.save(c).Cap.Services.Bills, 20_00)
	}
}

func TestAnOfficialFileKeepsItsTrueAge(t *testing.T) {
	h := newHistory(t)
	load := func(f rentcap.File, year int) (older, basis string) {
		f.Rows = []rentcap.Row{{Area: "Guildford", Amount: 140_00, Unit: written.Week, Sample: 30}}
		f.Name, f.RentsTo = "official", core.NewDate(year, 9, 30)
		p := h.save(rentcap.Change{File: &f})
		expect.NoError(t, p.CheckSource())
		h.save(rentcap.Change{Percent: 90})
		return p.Older, rooms.CapBasis(&h.versions[0].Cap, "Guildford", 0)
	}
	older, basis := load(rentcap.File{Rates: true, Percentiles: true}, 2024)
	expect.Contains(t, older, "for Guildford. Those are for the year to September 2025")
	expect.Contains(t, basis, "£154.49 (estimate from the official 30th percentile of rents in the year to September 2024)")
	expect.Equal(t, h.newer(), rentcap.Newer{})
	older, basis = load(rentcap.File{Measured: true}, 2025)
	expect.Equal(t, older, "")
	expect.Contains(t, basis, "an average rent of £140.00 (median of the Shadow List of Rents for the year to September 2025, based on 30 rents)")
}

func TestAMedianOfFewRentsIsNotUsed(t *testing.T) {
	p := newHistory(t).save(rentcap.Change{File: &rentcap.File{Measured: true, Rows: []rentcap.Row{
		{Area: "Leeds", Amount: 100_00, Sample: 30}, {Area: "York", Amount: 100_00, Sample: 29},
	}}})
	expect.Len(t, p.Differences, 1)
	expect.Contains(t, strings.Join(p.Notes, " "), "fewer than 30 room rents for York")
	expect.Contains(t, strings.Join(p.Notes, " "), "does not say which year")
}
