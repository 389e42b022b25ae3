package merge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/core"
)

func TestUndoingAMergeRestoresAReplacedNumber(t *testing.T) {
	const own, other = "07700 900001", "07700 900002"
	w := newWorld(t)
	w.do(amend.SetContact{Person: w.keep, Phone: new(own)})
	w.do(amend.SetContact{Person: w.duplicate, Phone: new(other)})
	cmd := w.merge()
	cmd.Choices = &amend.MergeChoices{Keep: map[string]string{"Phone": other}}
	w.do(cmd)
	expect.Equal(t, cmd.Choices.Found, []amend.MergeDifference{{Label: "Phone", Kept: other, Dropped: own}})
	expect.Equal(t, w.contact(w.keep).Phone, other)
	w.do(merge.Undo{Duplicate: w.duplicate})
	expect.Equal(t, w.contact(w.keep).Phone, own)
}

func TestAnUndoKeepsTheDetailsThatBothRecordsAlreadyHad(t *testing.T) {
	w := newWorld(t)
	for _, person := range []core.ID{w.keep, w.duplicate} {
		w.do(amend.SetContact{Person: person, Email: new("sam@example.org"), Phone: new("07700 900321")})
	}
	before := w.contact(w.keep)
	w.do(w.merge())
	w.do(merge.Undo{Duplicate: w.duplicate})
	expect.Equal(t, w.contact(w.keep), before)
}
