package cohort_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
)

func TestARefusedRequestLeavesOnlyItsOwnNightsWithoutABed(t *testing.T) {
	first, second := cohort.Stay{Nights: marketplace.Range{From: 1, To: 5}}, cohort.Stay{Nights: marketplace.Range{From: 5, To: 9}}
	p := &cohort.Proposal{Lines: []cohort.Line{{Stays: []cohort.Stay{first}}, {}, {Stays: []cohort.Stay{first, second}}}}
	var tally cohort.Tally
	for i, err := range []error{nil, nil, marketplace.Errorf(marketplace.NotFree, "The room is taken.")} {
		tally.Batch(nil).Each(i, []marketplace.Draft{{}}, err)
	}
	tally.DropRefused(p)
	expect.Equal(t, []int{tally.Done, len(p.Lines[0].Stays), len(p.Lines[2].Stays)}, []int{2, 1, 1})
	expect.Equal(t, p.Lines[2].Without, []marketplace.Range{second.Nights})
	expect.Equal(t, p.Lines[2].Why, "The room is taken.")
}
