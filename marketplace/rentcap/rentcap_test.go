package rentcap_test

import (
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
)

var (
	today = core.NewDate(2027, 1, 4)
	april = core.NewDate(2027, 4, 1)
	leeds = []rentcap.Average{{Area: "leeds", Week: 11000}}
)

// history is the versions of a cap, latest first.
type history struct {
	t        *testing.T
	ref      *assets.Reference
	versions []rooms.CapPolicy
}

func newHistory(t *testing.T) *history {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	h := &history{t: t, ref: ref}
	h.save(rentcap.Change{})
	return h
}

// frozenHistory has the cap that version 0.5.0 began with.
func frozenHistory(t *testing.T) *history {
	h := newHistory(t)
	p, err := rentcap.Propose(h.ref, nil, rentcap.Change{From: core.NewDate(2025, 4, 1)})
	expect.NoError(t, err)
	h.versions[0] = p.Policy()
	return h
}

func (h *history) save(c rentcap.Change) *rentcap.Proposal {
	h.t.Helper()
	c.From = max(c.From, today)
	p, err := rentcap.Propose(h.ref, h.versions, c)
	expect.NoError(h.t, err)
	h.versions = slices.Insert(h.versions, 0, p.Policy())
	return p
}

func (h *history) average(area string) core.Pence { return h.versions[0].Areas[area].Average }

func (h *history) shortfall() rentcap.Shortfall {
	var caps []core.Cap
	for _, v := range slices.Backward(h.versions) {
		caps = append(caps, v.Cap)
	}
	return rentcap.ShortfallOf(h.ref, caps, today)
}

func ratesFile(rows ...rentcap.Row) *rentcap.File {
	return &rentcap.File{Name: "rates.csv", Rates: true, Rows: rows}
}

func TestEnteredAveragesSurviveLaterChanges(t *testing.T) {
	h := newHistory(t)
	p := h.save(rentcap.Change{Averages: leeds, Source: "Council survey"})
	expect.Equal(t, p.Differences, []rentcap.Difference{{Area: "Leeds", Old: 9730, New: 9900}})
	file := ratesFile(rentcap.Row{Area: "Leeds", Amount: 43452})
	for _, c := range []rentcap.Change{{Percent: 80}, {AllAreas: true}, {File: file}} {
		p = h.save(c)
		expect.Equal(t, h.average("Leeds"), 11000)
		expect.Equal(t, p.Cap.Percent, 80)
		expect.Contains(t, p.Cap.Source, "Leeds from 4 January 2027: Council survey.")
	}
	h.save(rentcap.Change{File: file, ReplaceEntered: true})
	expect.Equal(t, h.average("Leeds"), 10639) // £434.52 a month is £100 a week, and the factor is 1.0639
	h.save(rentcap.Change{BuiltIn: true})
	expect.Equal(t, h.average("Leeds"), 10812)
}

func TestRatesChangeOnlyTheAreasTheyName(t *testing.T) {
	h := newHistory(t)
	p := h.save(rentcap.Change{From: april, File: ratesFile(
		rentcap.Row{Line: 2, Area: "Bradford & South Dales", Amount: 40000},
		rentcap.Row{Line: 3, Area: "Ashford", Amount: 39324}, // unchanged
		rentcap.Row{Line: 4, Area: "Atlantis", Amount: 40000},
		rentcap.Row{Line: 5, Area: "Guildford", Amount: 11852}, // a weekly rate
	)})
	expect.Len(t, p.Cap.Areas, 152)
	expect.Len(t, p.Differences, 1)
	expect.Equal(t, h.versions[0].Areas["Bradford and South Dales"].Base, 9205)
	expect.Len(t, p.Skipped, 2)
	expect.Contains(t, h.save(rentcap.Change{Percent: 80}).Notes[0], "due to start on 1 April 2027")
}

func TestRaisingNeedsASourceAndEndsTheCaution(t *testing.T) {
	h := frozenHistory(t)
	expect.Contains(t, rentcap.CautionFor(&h.versions[0].Cap), "September 2023")
	expect.Equal(t, h.save(rentcap.Change{Raise: 12.5}).NeedsSource, true)
	expect.Equal(t, h.average("Leeds"), 9575)
	expect.Equal(t, rentcap.CautionFor(&h.versions[0].Cap), "")
}

func TestACapCutByAnOlderProgramIsRestored(t *testing.T) {
	h := newHistory(t)
	cut := frozenHistory(t).versions[0]
	cut.Percent, cut.From, cut.Areas = 85, april, maps.Clone(cut.Areas)
	maps.DeleteFunc(cut.Areas, func(name string, _ core.CapArea) bool { return name != "Guildford" })
	h.save(rentcap.Change{Source: "Survey", Averages: []rentcap.Average{{Area: "Guildford", Week: 15000}, {Area: "Flintshire", Week: 9000, New: true}}})
	whole := h.versions[0]
	expect.Equal(t, h.shortfall(), rentcap.Shortfall{})
	h.versions = slices.Insert(h.versions, 0, cut)
	expect.Equal(t, h.shortfall(), rentcap.Shortfall{From: april, Lost: true})
	restored := h.save(rentcap.Change{From: april, AllAreas: true}).Policy()
	expect.Equal(t, restored.Areas, whole.Areas)
	expect.Equal(t, restored.Source, whole.Source)
	expect.Equal(t, restored.Percent, 85)
	expect.Equal(t, h.shortfall(), rentcap.Shortfall{})
}

func TestMistakesAreNamed(t *testing.T) {
	h := newHistory(t)
	for want, c := range map[string]rentcap.Change{
		"Did you mean Leeds":       {Averages: []rentcap.Average{{Area: "Leedss", Week: 11000}}},
		"You entered £1.10":        {Averages: []rentcap.Average{{Area: "Leeds", Week: 110}}},
		"on one line":              {Averages: []rentcap.Average{{Area: "a\nb", Week: 11000, New: true}}},
		"You entered £0.17":        {Bills: new(core.Pence(17))},
		"has not ended":            {File: &rentcap.File{Measured: true, RentsTo: april}},
		"more than 0%":             {Raise: math.NaN()},
		"characters or fewer":      {Raise: 1, Source: strings.Repeat("x", 401)},
		"not use any of the rents": {File: ratesFile(rentcap.Row{Area: "Cardiff", Amount: 40000})},
		"different rents":          {File: ratesFile(rentcap.Row{Area: "Leeds", Amount: 40000}, rentcap.Row{Area: "LEEDS", Amount: 41000})},
	} {
		c.From = today
		_, err := rentcap.Propose(h.ref, h.versions, c)
		expect.Contains(t, core.Sentence(err), want)
	}
}
