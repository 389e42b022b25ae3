package held

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/diary"
)

// readNotes adds the leads' notes that the user may read. It never counts the others.
func (r *Record) readNotes(v command.View) error {
	all, err := diary.About(v, cmp.Or(r.Member, r.Arrival))
	for _, n := range slices.Backward(all) {
		r.add("Note, "+n.At.String()+", by "+n.WriterName, "Note", n.Text, "Status", n.Status(), "Kept until", day(n.KeptUntil))
	}
	return err
}
