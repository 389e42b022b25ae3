package safety

import (
	"maps"

	"settle.example/settle/marketplace/core"
)

// A report that nobody can safely read is held: it is saved, and sealed only to its writer. Their computer sends it as
// soon as there is a reader. A host or volunteer cannot add to a thread, so it writes a new report and erases the first.

// isHeld decrypts nothing, because a held report lists no readers.
func isHeld(report *event) bool { return len(factOf(report.entries[0]).Readers) == 0 }

func (d *desk) sendHeldReports() {
	for _, t := range d.threads(core.NoteIncident, core.ID{}) {
		held := t.events[0].entries[0]
		if !isHeld(t.events[0]) || d.authorOf(held).Person != d.me.Person {
			continue
		}
		x := d.decryptIncident(t)
		if x == nil || len(d.firstReaders(&x.matter)) == 0 {
			continue
		}

		content := maps.Clone(x.read[0].fields)
		content[fieldHidden] = idLines(x.hidden...)
		content[fieldText] += "\n\nThis was first reported on " + x.opened().Date().Long() + ", when nobody could read it."
		d.writeReport(core.ID{}, &x.matter, content)
		d.drafts = append(d.drafts, core.Draft{Fact: &core.PartsErased{Refs: []core.Ref{held.Ref}}})
	}
}
