package safety

import "settle.example/settle/marketplace"

// Hiding drafts an entry that hides a stop from someone. No command lets the stopped person write one.
func Hiding(stop, from marketplace.ID) func(marketplace.View) ([]marketplace.Draft, error) {
	return func(v marketplace.View) ([]marketplace.Draft, error) {
		return decide(v, func(d *desk) error {
			d.add(&thread{id: stop, topic: marketplace.NoteStop}, 0, nil, (&cover{hidden: ids(from)}).fields())
			return nil
		})
	}
}
