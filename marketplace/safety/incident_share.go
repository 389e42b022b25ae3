package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// withholds reports whether a reader appointed themselves after a thread began, and nobody has shared it with
// them. Stops are never withheld: a lead who could not see one might place a guest with that person.
func (d *desk) withholds(t *thread, r reader) bool {
	if t.topic == core.NoteStop || len(t.events) == 0 ||
		!d.sys.AppointedThemselves(r.Person, func(a core.Actor) bool { return d.actsFor(a, t.org) }) {
		return false
	}
	for id, device := range d.sys.Devices { // a computer that they have lost counts too
		listed := func(e *core.Entry) bool {
			return slices.Contains(factOf(e).Readers, core.NoteReader(id[:]))
		}
		if device.Person == r.Person && slices.ContainsFunc(t.events[0].entries, listed) {
			return false
		}
	}
	return true
}

// withoutWithheld drops the readers from whom a thread is withheld.
func (d *desk) withoutWithheld(t *thread, readers []reader) []reader {
	return slices.DeleteFunc(readers, func(r reader) bool { return d.withholds(t, r) })
}

func (d *desk) readersOf(t *thread) []reader { return d.withoutWithheld(t, d.readersFor(t.org, nil)) }

// ableReadersOf returns who can read an incident now.
func (d *desk) ableReadersOf(x *incident) []reader {
	return d.withoutWithheld(x.thread, d.readersFor(x.thread.org, x.hidden))
}

// notSharedWith returns who could read an incident if it were shared with them.
func (d *desk) notSharedWith(x *incident) []reader {
	return slices.DeleteFunc(d.readersFor(x.thread.org, x.hidden), func(r reader) bool { return !d.withholds(x.thread, r) })
}

// ShareIncident lets a lead or coordinator who appointed themselves read an earlier incident.
type ShareIncident struct{ Incident, With core.ID }

// Decide implements [command.Command].
func (c ShareIncident) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		x, err := d.change(c.Incident)
		if err != nil {
			return err
		}
		to := slices.DeleteFunc(d.notSharedWith(x), func(r reader) bool { return r.Person != c.With })
		if len(to) == 0 {
			return core.Errorf(core.Refused, "You cannot share this incident with this person. "+
				"They can either read it already, or are not allowed to read it.").On("with")
		}
		for _, e := range x.read {
			d.copyEvent(x.thread, e, e.until, to, x.hidden)
		}
		return nil
	})
}
