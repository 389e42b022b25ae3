package volunteers

import (
	"cmp"
	"slices"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// PairingKept is how long after a pairing was asked for the names in it are kept, in days.
const PairingKept = 365

// AskVolunteer asks a volunteer for an arrival. Name, contacts, flight and the note are sealed to the volunteer and to
// the leads of the arrival's organisation. With a time in the past, it records one-off help that has been given, except a pickup.
type AskVolunteer struct {
	Offer   core.ID
	Arrival core.ID
	At      core.Instant // kinds that happen once: when; zero is the landing for a pickup
	Note    string
	Instead core.ID // the pairing that this one replaces; if set, Offer may be empty

	Wanted core.OfferKind // in an open [command.Way]: the kind of offer that the user has to choose
}

// Decide implements [command.Command].
func (c AskVolunteer) Decide(v command.View) ([]core.Draft, error) {
	request, err := c.request(v)
	if err != nil {
		return nil, err
	}
	if c.At.IsZero() || c.At > core.InstantOf(v.Now()) || !c.Instead.IsZero() {
		return request, nil
	}
	return c.recordAsGiven(v, request)
}

func (c AskVolunteer) request(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	var before []core.Draft
	if !c.Instead.IsZero() {
		was, p, err := PartyTo(v, c.Instead)
		switch {
		case err != nil:
			return nil, err
		case p.Facts.Arrival != a.ID:
			return nil, core.Errorf(core.Invalid, "That request is for someone else. Choose one of this person's requests.").On("instead")
		}
		shared, err := v.Opened(p.NamesIn())
		if err != nil {
			return nil, err
		}
		c.Note = cmp.Or(c.Note, shared[core.FieldNote])
		if c.Offer.IsZero() {
			c.Offer = was.ID
		}
		if p.State == core.PairingAsked || p.State == core.PairingAccepted {
			before = []core.Draft{{Subject: was.ID, Fact: &core.PairingTakenBack{Pairing: p.ID, Reason: core.ReasonPlansChanged}}}
		}
	}
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, guests.RefuseClosed(v, a)
	}
	if c.At.IsZero() && o.Facts.Kind == core.OfferPickup {
		c.At = a.Facts.At
	} else if o.Facts.Kind == core.OfferPickup && c.At != a.Facts.At {
		c.At = core.LandingAt(c.At.Time()) // the lead chose this time, even if it is midday
	}
	if err := c.fits(v, o, a); err != nil {
		return nil, err
	}
	note, err := command.Tidy("note", c.Note, core.MaxProse)
	if err != nil {
		return nil, err
	}
	fields, _, err := BriefFields(v, a, note)
	if err == nil {
		err = AddVolunteerDetails(v, a, o.Facts.Kind, fields, nil)
	}
	if err != nil {
		return nil, err
	}
	private := SealForPairing(o, a.Facts.Org, fields)
	if o.Facts.Kind == core.OfferPickup {
		private.Text = map[core.Field]string{guests.FieldLandings: guests.LandingLine(a.ID, &a.Facts)}
	}
	return append(before, core.Draft{
		Subject: o.ID,
		Fact: &core.PairingAskedFor{
			Arrival: a.ID, GuestOrg: a.Facts.Org, Lead: v.Actor().Person, At: c.At, Deadline: c.deadline(a, o.Facts.Kind, v.Now()),
		},
		Private:     private,
		DeleteAfter: core.DateOf(v.Now()) + PairingKept,
	}), nil
}

// deadline returns the usual one, or the time of the pairing or the landing if that is sooner. It avoids the night.
func (c AskVolunteer) deadline(a *core.Arrival, kind core.OfferKind, now time.Time) core.Instant {
	deadline := command.UsualDeadline(core.InstantOf(now))
	for _, event := range []core.Instant{kind.Latest(c.At), core.LandedBy(a.Facts.At)} {
		switch {
		case event <= core.InstantOf(now):
		case event == core.LandedBy(core.LandingOn(event.Date())): // "by the end of the day"
			deadline = min(deadline, event)
		default:
			deadline = min(deadline, command.CivilBefore(event, core.InstantOf(now)))
		}
	}
	return deadline
}

// fits checks that the volunteer can be asked.
func (c AskVolunteer) fits(v command.View, o *core.Offer, a *core.Arrival) error {
	o = withoutPairing(o, c.Instead)
	w, err := volunteerOfOffer(v, o)
	if err != nil {
		return err
	}
	h, err := c.helping(v, o, a, w)
	if err != nil {
		return err
	}
	found := h.Check(Refuse)
	unavailable := found & (Clearance | Left | NotOffered)
	return cmp.Or(h.refusal(unavailable.First(), c.At), c.checkRequest(v, h.Offer, a), h.refusal(found.First(), c.At))
}

func (c AskVolunteer) checkRequest(v command.View, o *core.Offer, a *core.Arrival) error {
	now, kind := core.InstantOf(v.Now()), o.Facts.Kind
	for _, p := range o.Pairings {
		if s := p.StateAt(now); p.Facts.Arrival == c.Arrival && (s == core.PairingAsked || s == core.PairingAccepted) {
			return command.AttachWay(v, core.Errorf(core.Refused, "This volunteer has already been asked to help this person. Wait for their answer or withdraw the request."), takingBack(p, core.ReasonPlansChanged))
		}
	}
	switch {
	case kind.OneOff() && !c.At.Valid():
		return core.Errorf(core.Invalid, "Enter the date and time.").On("at")
	case kind.OneOff() && kind.Latest(c.At) <= now && !c.mayHaveHappened(kind, a):
		return core.Errorf(core.Refused, "%s is in the past. Choose a time in the future.", kind.When(c.At)).On("at")
	}
	return nil
}

// helping reads what the rule needs besides the volunteer.
func (c AskVolunteer) helping(v command.View, o *core.Offer, a *core.Arrival, w *Volunteer) (*Helping, error) {
	now := core.InstantOf(v.Now())
	wanted := CommitmentFor(a, o.Facts.Kind, c.At, now)
	if wanted.Kind == core.OfferPickup {
		needs, err := guests.NeedsNow(v, a.ID)
		if err != nil {
			return nil, err
		}
		wanted.Seats = needs.Heads(1)
	}
	clearance, err := command.OfferClearance(v, o)
	left := v.System().HasLeft(o.Facts.Volunteer, 0) || v.System().HasLeft(w.Person, 0) // they differ after a merge
	return &Helping{
		Offer: o, State: o.StateAt(now), Volunteer: w, HasLeft: left, Clearance: clearance,
		Wanted: &wanted, Day: cmp.Or(c.At, max(a.Facts.At, now)).Date(), Held: w.Accepted(c.Instead),
	}, err
}

// withoutPairing returns the offer as if a pairing were over.
func withoutPairing(o *core.Offer, pairing core.ID) *core.Offer {
	if o.Pairing(pairing) == nil {
		return o
	}
	rest := *o
	rest.Pairings = slices.DeleteFunc(slices.Clone(o.Pairings), func(p *core.Pairing) bool { return p.ID == pairing })
	return &rest
}

// dayOf returns the date's day of the week as a set of one.
func dayOf(d core.Date) core.Weekdays {
	return 1 << ((int(d.Time().Weekday()) + 6) % 7)
}

func takingBack(p *core.Pairing, why core.Reason) command.Way {
	return command.Way{Label: "Withdraw request", Say: "You can withdraw the request.", Do: TakeBackPairing{Pairing: p.ID, Reason: why}}
}

// TakeBackPairing withdraws a request or an accepted pairing. Either side may do it.
type TakeBackPairing struct {
	Pairing core.ID
	Reason  core.Reason
}

// Decide implements [command.Command].
func (c TakeBackPairing) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if p.State != core.PairingAsked && p.State != core.PairingAccepted {
		return nil, core.Errorf(core.Refused, "This match has already ended. Its status is “%s”.", p.State.Label())
	}
	return []core.Draft{{Subject: o.ID, Fact: &core.PairingTakenBack{Pairing: p.ID, Reason: c.Reason}}}, nil
}

// FinishPairing ends a pairing: a one-off kind as done or not done, an ongoing one as ended. Not done also corrects done.
type FinishPairing struct {
	Pairing core.ID
	To      core.PairingState
	On      core.Date // zero is today
}

// Decide implements [command.Command].
func (c FinishPairing) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if c.On.IsZero() {
		c.On = today
	}
	corrects := p.State == core.PairingDone && c.To == core.PairingNotDone
	switch {
	case p.State != core.PairingAccepted && !corrects:
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "You can only end a match that is in progress. The status of this one is “%s”.", p.StateAt(core.InstantOf(v.Now())).Label()), takingBack(p, core.ReasonOther))
	case !slices.Contains(o.Facts.Kind.Endings(), c.To):
		return nil, core.Errorf(core.Invalid, "That outcome does not apply to this type of help (%s). Choose %s.", o.Facts.Kind.Label(), labelsOf(o.Facts.Kind.Endings())).On("to")
	case !c.On.Valid() || c.On > today:
		return nil, core.Errorf(core.Invalid, "Enter the date the match ended. It must be today or in the past.").On("on")
	}
	finished := core.Draft{Subject: o.ID, Fact: &core.PairingFinished{Pairing: p.ID, To: c.To, On: c.On}}
	if corrects {
		return []core.Draft{{Fact: &core.PairingReopened{Offer: o.ID, Pairing: p.ID}}, finished}, nil
	}
	if p.Held && p.RepeatsUndone(c.To) && o.Keeper == v.Actor().Device {
		return []core.Draft{finished, finished}, nil // the first only frees the slot
	}
	return []core.Draft{finished}, nil
}

// ReopenPairing undoes recording one-off help as done. It does nothing to any other match.
type ReopenPairing struct {
	Pairing core.ID
}

// Decide implements [command.Command].
func (c ReopenPairing) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil || p.State != core.PairingDone {
		return nil, err
	}
	return []core.Draft{{Fact: &core.PairingReopened{Offer: o.ID, Pairing: p.ID}}}, nil
}

func labelsOf(states []core.PairingState) string {
	all := "“" + states[0].Label() + "”"
	for _, s := range states[1:] {
		all += " or “" + s.Label() + "”"
	}
	return all
}

// LogContact records that a buddy, mentor or coach was in touch, or missed it. What was said is never recorded.
type LogContact struct {
	Pairing core.ID
	On      core.Date // zero is today
	How     core.ContactKind
}

// Decide implements [command.Command].
func (c LogContact) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if c.On.IsZero() {
		c.On = today
	}
	switch {
	case o.Facts.Kind.OneOff():
		return nil, core.Errorf(core.Refused, "You do not need to record when you were in touch for one-off help (%s). "+
			"Mark the help as done instead.", o.Facts.Kind.Label())
	case p.State != core.PairingAccepted && p.State != core.PairingEnded:
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "You cannot record that you were in touch, because the volunteer has not accepted the request."), command.Way{Label: "Accept request", Say: "Accept the request first.", Do: AnswerPairing{Pairing: p.ID, Accept: true}})
	case !c.On.Valid() || c.On > today:
		return nil, core.Errorf(core.Invalid, "Enter the date you were in touch. It must be today or in the past.").On("on")
	case c.How > core.ContactMissed:
		return nil, core.Errorf(core.Invalid, "Select the type of contact: “in person”, “call”, “message” or “missed”.").On("how")
	case len(p.Contacts) >= core.MaxContacts:
		return nil, core.Errorf(core.Refused, "You cannot record any more contacts for this match. "+
			"To continue, end the match and send the volunteer a new request.")
	}
	return []core.Draft{{Subject: o.ID, Fact: &core.ContactLogged{Pairing: p.ID, On: c.On, How: c.How}}}, nil
}

// PairingOf returns a pairing with its offer.
func PairingOf(v command.View, id core.ID) (*core.Offer, *core.Pairing, error) {
	o, err := v.OfferOfPairing(id)
	if err != nil {
		return nil, nil, err
	}
	p := o.Pairing(id)
	if p == nil {
		return nil, nil, core.Errorf(core.NotFound, "Settle cannot find this request. Check that this computer is up to date, then try again.")
	}
	return o, p, nil
}

// PartyTo is [PairingOf] for the two sides of it: the volunteer and the leads of the guest's organisation.
func PartyTo(v command.View, id core.ID) (*core.Offer, *core.Pairing, error) {
	o, p, err := PairingOf(v, id)
	if err != nil {
		return nil, nil, err
	}
	on := core.DateOf(v.Now())
	if !o.MayChange(v.System(), v.Actor(), on) && !v.System().ActsFor(v.Actor(), p.Facts.GuestOrg, on) {
		return nil, nil, core.Errorf(core.NotAllowed, "Only the volunteer or a lead at %s can change this request.", command.OrgLabel(p.Facts.GuestOrg))
	}
	return o, p, nil
}
