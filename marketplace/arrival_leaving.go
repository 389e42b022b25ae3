package marketplace

import "cmp"

// Leaving is stored as ticks, which older versions pass over. The day is plain, so that every computer can count it.
const (
	leftKey            = "left_the_trust"
	leftReasonKey      = "left_the_trust_because"
	fieldLeavingReason = Field(222)
)

// RecordLeaving records that someone has left their trust, and closes their record.
type RecordLeaving struct {
	Arrival ID
	On      Date    // zero is today
	Why     string  // optional; for the trust's leads, and a pastoral person who is a coordinator
	Open    *Agreed // see [ArrivalDetail.Closing]
}

// Decide implements [Command].
func (c RecordLeaving) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	if c.On > today || !c.On.IsZero() && c.On < a.Facts.At.Date() {
		return nil, Errorf(Invalid, "The leaving date cannot be in the future, or before they arrived (%s).", a.Facts.At.Date().Long()).On("on")
	}
	closing, err := CloseArrival{Arrival: a.ID, Reason: ReasonLeft, Open: c.Open}.Decide(v)
	if err != nil {
		return nil, err
	}
	ticks, err := a.journey.readTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	left := &StepTicked{Arrival: a.ID, Step: leftKey, State: StepDone, On: cmp.Or(c.On, today)}
	for _, t := range append(ticks[leftKey], ticks[leftReasonKey]...) {
		left.Undoes = append(left.Undoes, t.ref)
	}
	drafts := append([]Draft{{Fact: left}}, closing...)
	why, err := tidy("reason", c.Why, MaxProse)
	if err != nil || why == "" {
		return drafts, err
	}
	fields := (&StepTicked{Step: leftReasonKey, State: StepDone, On: left.On}).sealed()
	fields[fieldLeavingReason] = why
	reason, err := a.sealAnew(v, &StepTicked{Arrival: a.ID}, fields)
	return append(reason, drafts...), err
}

// LeftOn returns the day on which they left their trust. It is zero if that is not recorded, or they never arrived.
func (a *Arrival) LeftOn() (on Date) {
	if !a.Closed || a.Reason != ReasonLeft {
		return 0
	}
	for _, t := range a.journey.ticks {
		if t.fact.Step == leftKey && t.fact.On >= a.Facts.At.Date() {
			on = t.fact.On
		}
	}
	return on
}

func (p *planner) readLeaving() error {
	p.Left = p.in.Arrival.LeftOn()
	reason := p.tick(leftReasonKey).ref
	if p.Left.IsZero() || reason.IsZero() {
		return nil
	}
	fields, err := p.log.read(p.in.Open, reason)
	p.LeftWhy = fields[fieldLeavingReason]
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

// LeavingWarning is empty unless an organisation has agreed to be the guarantor.
func (h NextHome) LeavingWarning() string {
	if h.Guarantor != GuarantorAgreed || h.Org == "" {
		return ""
	}
	return OrgLabel(h.Org) + " has agreed to be their guarantor. This may still apply after they leave, so tell its finance team."
}

// ClosingWarnings says what closing the record does not end.
func (d *ArrivalDetail) ClosingWarnings() (all []string) {
	for _, b := range d.Bookings {
		if b.State == StateArrived && b.People < 2 {
			all = append(all, "Their stay in “"+b.RoomTitle+"” continues, and so does any rent that the trust pays. "+
				"Agree a leaving date with the host, and who will pay until then.")
		}
	}
	if warning := d.Home.LeavingWarning(); warning != "" {
		all = append(all, warning)
	}
	return all
}
