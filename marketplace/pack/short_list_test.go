package pack_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestTheShortListKeepsEveryWordOfThePack(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	full := text(w.pack())
	w.do(arrivals.ChooseSteps{Short: true})
	expect.Equal(t, w.pack().Journey.Step("bank").Untracked, true)
	expect.Equal(t, text(w.pack()), full)
}

func TestATrustCanTrackOneOptionalStep(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	w.do(arrivals.ChooseSteps{Short: true})
	saved, err := w.store.Steps(t.Context(), "RA2")
	expect.NoError(t, err)
	steps := slices.Clone(saved.Template)
	steps[steps.Index("bank")].Optional = false
	w.do(arrivals.SetJourney{Org: "RA2", From: core.DateOf(now) + 1, Steps: steps})
	j := w.pack().Journey
	expect.Equal(t, []bool{j.Step("bank").Untracked, j.Step("gp").Untracked}, []bool{false, true})
}
