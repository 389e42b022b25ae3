package safety

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Hiding drafts an entry that hides a stop from someone. No command lets the stopped person write one.
func Hiding(stop, from core.ID) func(command.View) ([]core.Draft, error) {
	return func(v command.View) ([]core.Draft, error) {
		return decide(v, func(d *desk) error {
			d.add(&thread{id: stop, topic: core.NoteStop}, 0, nil, (&cover{hidden: ids(from)}).fields())
			return nil
		})
	}
}
