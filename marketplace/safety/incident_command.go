package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// deletionWarningDays is how long before an open incident is deleted its readers are warned.
const deletionWarningDays = 30

// nearsDeletion leaves half of a short retention period without a warning.
func (d *desk) nearsDeletion(x *incident) bool {
	return int(x.keptUntil()-d.today) < min(deletionWarningDays, d.sys.Retention(x.thread.org)/2)
}

// change returns an incident that the actor may add to.
func (d *desk) change(id core.ID) (*incident, error) {
	x, err := d.incident(id)
	if err == nil && x.reporterOnly {
		return nil, core.Errorf(core.NotAllowed, "Only the people dealing with this report can change it. "+
			"To tell them more, report the problem again.")
	}
	return x, err
}

// addEvent drafts an event. Closing an incident, or adding to one that is about to be deleted, starts its retention
// period again. A deletion date never changes, so that takes copies.
func (d *desk) addEvent(x *incident, content fields) {
	until, renewed := x.keptUntil(), d.keptUntil(x.thread.org)
	if renewed > until && (content[fieldAct] == actClose || d.nearsDeletion(x)) {
		until = renewed
		for _, e := range x.read {
			d.copyEvent(x.thread, e, until, d.readersOf(x.thread), x.hidden)
		}
	}
	content[fieldGuests] = idLines(x.guests...) // so that the store leaves out whoever is kept from them
	d.add(x.thread, until, x.hidden, content)
}

// AddNote adds a note to an incident. Its author takes an incident that has no owner, except that a lead's note leaves
// a safety incident on the coordinators' Home page.
type AddNote struct {
	Incident core.ID
	Text     string
}

// Decide implements [command.Command].
func (c AddNote) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		x, err := d.change(c.Incident)
		if err != nil {
			return err
		}
		text, err := checkText("note", c.Text)
		if err != nil {
			return err
		}
		content := fields{fieldAct: actNote, fieldText: text}
		if d.ownerOf(x).IsZero() && !d.leavesToCoordinator(x) {
			content[fieldOwner] = idLines(d.me.Person)
		}
		d.addEvent(x, content)
		return nil
	})
}

// leavesToCoordinator reports whether the actor is a lead, and this is a safety incident that a coordinator can take.
func (d *desk) leavesToCoordinator(x *incident) bool {
	return x.kind == KindSafety && !d.isCoordinator() && d.hasCoordinator(x)
}

func (d *desk) hasCoordinator(x *incident) bool {
	return slices.ContainsFunc(d.ableReadersOf(x), isCoordinator)
}

// TakeIncident makes someone the owner of an open incident.
type TakeIncident struct {
	Incident core.ID
	Owner    core.ID // zero is oneself
}

// Decide implements [command.Command].
func (c TakeIncident) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		x, err := d.change(c.Incident)
		owner := cmp.Or(c.Owner, d.me.Person)
		switch {
		case err != nil:
			return err
		case x.ended:
			return errClosed
		case !d.canOwn(x, owner):
			return core.Errorf(core.Refused, "This person cannot read the incident. "+
				"Choose a coordinator or a lead who can.").On("owner")
		case owner != x.owner:
			d.addEvent(x, fields{fieldAct: actTake, fieldOwner: idLines(owner)})
		}
		return nil
	})
}

var errClosed = core.Errorf(core.Refused, "This incident has already been closed. Reopen it if there is more to do.")

// CloseIncident records an incident's outcome. It does not resume placements.
type CloseIncident struct {
	Incident core.ID
	Outcome  string
}

// Decide implements [command.Command].
func (c CloseIncident) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		x, err := d.change(c.Incident)
		if err != nil {
			return err
		}
		if x.ended {
			return errClosed
		}
		outcome, err := checkText("outcome", c.Outcome)
		if err == nil {
			d.addEvent(x, fields{fieldAct: actClose, fieldText: outcome, fieldOwner: idLines(cmp.Or(d.ownerOf(x), d.me.Person))})
		}
		return err
	})
}

// ReopenIncident opens a closed incident again, and makes the actor its owner.
type ReopenIncident struct {
	Incident core.ID
	Text     string // why
}

// Decide implements [command.Command].
func (c ReopenIncident) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		x, err := d.change(c.Incident)
		if err != nil {
			return err
		}
		if !x.ended {
			return core.Errorf(core.Refused, "This incident is still open. Add a note instead.")
		}
		text, err := checkText("reason for reopening", c.Text)
		if err == nil {
			d.addEvent(x, fields{fieldAct: actReopen, fieldText: text, fieldOwner: idLines(d.me.Person)})
		}
		return err
	})
}
