package today_test

import (
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestARoomThatNoLongerFits(t *testing.T) {
	checkHome(t, func(h *home) { h.listGap(core.GapMisfit, command.CauseNone).About = h.book() }, homeCases{
		{"her partner is coming", func(h *home) {
			h.needs(core.NeedCouple)
		}, "is too small … sleeps 1, but 2 people … never these needs"},
		{"she cannot use stairs", func(h *home) { h.needs(core.NeedStepFree) }, "does not cover these needs … never too small"},
	})
}

func (h *home) needs(needs core.Needs) {
	facts := h.w.Arrival(h.ada).Facts
	facts.Needs, h.arrival.Needs = needs, needs
	h.ruth.Do(arrivals.ChangeArrival{Arrival: h.ada, Facts: facts})
}
