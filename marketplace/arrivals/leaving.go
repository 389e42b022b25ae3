package arrivals

import (
	"cmp"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// RecordLeaving records that someone has left their trust, and closes their record.
type RecordLeaving struct {
	Arrival core.ID
	On      core.Date // zero is today
	Why     string    // optional; for the trust's leads, and a pastoral person who is a coordinator
	Open    *Agreed   // see [ArrivalDetail.Closing]
}

// Decide implements [command.Command].
func (c RecordLeaving) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if c.On > today || !c.On.IsZero() && c.On < a.Facts.At.Date() {
		return nil, core.Errorf(core.Invalid, "The leaving date cannot be in the future, or before they arrived (%s).", a.Facts.At.Date().Long()).On("on")
	}
	closing, err := CloseArrival{Arrival: a.ID, Reason: core.ReasonLeft, Open: c.Open}.Decide(v)
	if err != nil {
		return nil, err
	}
	ticks, err := a.Journey.ReadTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	left := &core.StepTicked{Arrival: a.ID, Step: core.LeftKey, State: core.StepDone, On: cmp.Or(c.On, today)}
	for _, t := range append(ticks[core.LeftKey], ticks[core.LeftReasonKey]...) {
		left.Undoes = append(left.Undoes, t.Ref)
	}
	drafts := append([]core.Draft{{Fact: left}}, closing...)
	why, err := command.Tidy("reason", c.Why, core.MaxProse)
	if err != nil || why == "" {
		return drafts, err
	}
	fields := sealed((&core.StepTicked{Step: core.LeftReasonKey, State: core.StepDone, On: left.On}))
	fields[core.FieldLeavingReason] = why
	reason, err := SealAnew(v, a, &core.StepTicked{Arrival: a.ID}, fields)
	return append(reason, drafts...), err
}

func (p *planner) readLeaving() error {
	p.Left = p.in.Arrival.LeftOn()
	reason := p.tick(core.LeftReasonKey).Ref
	if p.Left.IsZero() || reason.IsZero() {
		return nil
	}
	fields, err := p.log.Read(p.in.Open, reason)
	p.LeftWhy = fields[core.FieldLeavingReason]
	return err
}

// LeavingWords says when they left their trust, and why if the reader may know. It is empty if they have not.
func (j *Journey) LeavingWords() string {
	switch {
	case j.Left.IsZero():
		return ""
	case j.LeftWhy == "":
		return "Left the trust on " + j.Left.Long() + "."
	}
	return "Left the trust on " + j.Left.Long() + ". Reason: “" + j.LeftWhy + "”"
}

// ClosingWarnings says what closing the record does not end.
func (d *ArrivalDetail) ClosingWarnings() (all []string) {
	for _, b := range d.Bookings {
		if b.State == core.StateArrived && b.People < 2 {
			all = append(all, "Their stay in “"+b.RoomTitle+"” continues, and so does any rent that the trust pays. "+
				"Agree a leaving date with the host, and who will pay until then.")
		}
	}
	if warning := bookings.LeavingWarning(d.Home); warning != "" {
		all = append(all, warning)
	}
	return all
}
