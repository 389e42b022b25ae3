package app

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestTheWindowCanTellThatSomeoneWasErasedElsewhere(t *testing.T) {
	d, ctx := newDesktop(t), t.Context()
	added, err := d.outside.Do(ctx, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(d.now().AddDate(0, 0, 9)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Example"},
	})
	expect.NoError(t, err)
	before, err := d.store.PeopleErased(ctx)
	expect.NoError(t, err)
	_, err = d.outside.Do(ctx, amend.EraseSubject{Subject: added.Subjects[0]})
	expect.NoError(t, err)
	after, err := d.store.PeopleErased(ctx)
	expect.NoError(t, err)
	expect.Equal(t, []int{before, after}, []int{0, 1})
}
