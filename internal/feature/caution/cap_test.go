package caution_test

import (
	"testing"

	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rents"
)

func TestCappingHomesOnlyNamesWhoMustUpdate(t *testing.T) {
	w := markettest.NewWorld(t)
	w.Join("Sue Away", "RA2", marketplace.RoleLead)
	policy := marketplace.SetCap{Percent: 90, From: w.Today(), Areas: markettest.Areas(), Source: "Test", HomesOnly: true}
	for _, command := range []marketplace.Command{rents.CapHomesOnly{}, &rents.Proposal{Cap: policy}} {
		all, err := caution.Before(w.Founder.View(), command)
		expect.NoError(t, err)
		expect.Len(t, all, 1)
		expect.Contains(t, all[0].Text, "Sue Away")
	}
}
