package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MisfileAnswers marks a guest's answers as recorded by mistake, so that they stop counting. It never closes an incident
// or lifts a stop.
type MisfileAnswers struct {
	Booking core.ID
	Guest   core.ID      // needed for a shared room
	At      core.Instant // when they were recorded; zero is the latest that still count
}

// answersSource is the event that holds some answers, and the trust whose thread it is in.
type answersSource struct {
	event core.ID
	org   string
}

// Decide implements [command.Command].
func (c MisfileAnswers) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		r, b, err := d.booking(c.Booking)
		if err != nil {
			return err
		}
		if d.mayAnswer(r, b, core.SideGuest) != nil {
			return core.Errorf(core.NotAllowed, "Only a lead at the guest’s trust or a coordinator can correct "+
				"a guest’s answers, and they must not be the host.")
		}
		if c.Guest, err = whichGuest(b, c.Guest); err != nil {
			return err
		}
		f, m := d.feedback(r, b), d.matterOfBooking(r, b, core.SideHost)
		for i, a := range slices.Backward(f.Given) {
			if a.speaker() == c.Guest && !a.Misfiled && a.At == cmp.Or(c.At, a.At) {
				m.org = f.sources[i].org // the guest may have changed trust since
				d.addAnswers(&m, fields{fieldAct: actMisfile, fieldText: idLines(f.sources[i].event)})
				return nil
			}
		}
		return core.Errorf(core.Refused, "This guest has no answers to mark as a mistake. Check that you have the right booking.")
	})
}

// isMarkedMisfiled ignores a mark by anyone from whom the answers are hidden, such as the host.
func (d *desk) isMarkedMisfiled(t *thread, answers *event) bool {
	return slices.ContainsFunc(t.events, func(mark *event) bool {
		namesThem := d.openEvent(mark) && mark.fields[fieldAct] == actMisfile && mark.fields.id(fieldText) == answers.id
		return namesThem && d.actsFor(d.authorOf(mark.entries[0]), t.org) && !slices.Contains(answers.ids(fieldHidden), mark.writer)
	})
}
