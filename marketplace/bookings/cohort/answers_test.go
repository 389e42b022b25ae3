package cohort_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
)

func TestARefusedRequestLeavesOnlyItsOwnNightsWithoutABed(t *testing.T) {
	first, second := cohort.Stay{Nights: core.Range{From: 1, To: 5}}, cohort.Stay{Nights: core.Range{From: 5, To: 9}}
	p := &cohort.Proposal{Lines: []cohort.Line{{Stays: []cohort.Stay{first}}, {}, {Stays: []cohort.Stay{first, second}}}}
	var tally cohort.Tally
	for i, err := range []error{nil, nil, core.Errorf(core.NotFree, "The room is taken.")} {
		tally.Batch(nil).Each(i, []core.Draft{{}}, err)
	}
	tally.DropRefused(p)
	expect.Equal(t, []int{tally.Done, len(p.Lines[0].Stays), len(p.Lines[2].Stays)}, []int{2, 1, 1})
	expect.Equal(t, p.Lines[2].Without, []core.Range{second.Nights})
	expect.Equal(t, p.Lines[2].Why, "The room is taken.")
}
