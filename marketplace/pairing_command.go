package marketplace

import (
	"cmp"
	"slices"
	"time"

	"settle.example/settle/marketplace/internal/helpfit"
)

// AnswerWithin is how long a volunteer, like a host, has to answer. Only working days count.
const AnswerWithin = 72 * time.Hour

// PairingKept is how long after a pairing was asked for the names in it are kept, in days.
const PairingKept = 365

// AskVolunteer asks a volunteer for an arrival. Name, contacts, flight and the note are sealed to the volunteer and to
// the leads of the arrival's organisation. With a time in the past, it records one-off help that has been given, except a pickup.
type AskVolunteer struct {
	Offer   ID
	Arrival ID
	At      Instant // kinds that happen once: when; zero is the landing for a pickup
	Note    string
	Instead ID // the pairing that this one replaces; if set, Offer may be empty

	Wanted OfferKind // in an open [Way]: the kind of offer that the user has to choose
}

// Decide implements [Command].
func (c AskVolunteer) Decide(v View) ([]Draft, error) {
	request, err := c.request(v)
	if err != nil {
		return nil, err
	}
	if c.At.IsZero() || c.At > InstantOf(v.Now()) || !c.Instead.IsZero() {
		return request, nil
	}
	return c.recordAsGiven(v, request)
}

func (c AskVolunteer) request(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	var before []Draft
	if !c.Instead.IsZero() {
		was, p, err := partyTo(v, c.Instead)
		switch {
		case err != nil:
			return nil, err
		case p.Facts.Arrival != a.ID:
			return nil, Errorf(Invalid, "That request is for someone else. Choose one of this person's requests.").On("instead")
		}
		shared, err := v.Opened(p.NamesIn())
		if err != nil {
			return nil, err
		}
		c.Note = cmp.Or(c.Note, shared[FieldNote])
		if c.Offer.IsZero() {
			c.Offer = was.ID
		}
		if p.State == PairingAsked || p.State == PairingAccepted {
			before = []Draft{{Subject: was.ID, Fact: &PairingTakenBack{Pairing: p.ID, Reason: ReasonPlansChanged}}}
		}
	}
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, a.refuseClosed(v)
	}
	if c.At.IsZero() && o.Facts.Kind == OfferPickup {
		c.At = a.Facts.At
	} else if o.Facts.Kind == OfferPickup && c.At != a.Facts.At {
		c.At = LandingAt(c.At.Time()) // the lead chose this time, even if it is midday
	}
	if err := c.fits(v, o, a); err != nil {
		return nil, err
	}
	note, err := tidy("note", c.Note, MaxProse)
	if err != nil {
		return nil, err
	}
	fields, _, err := a.forVolunteer(v, note)
	if err == nil {
		err = a.addVolunteerDetails(v, o.Facts.Kind, fields, nil)
	}
	if err != nil {
		return nil, err
	}
	private := o.sealed(a.Facts.Org, fields)
	if o.Facts.Kind == OfferPickup {
		private.Text = map[Field]string{FieldLandings: landingLine(a.ID, &a.Facts)}
	}
	return append(before, Draft{
		Subject: o.ID,
		Fact: &PairingAskedFor{
			Arrival: a.ID, GuestOrg: a.Facts.Org, Lead: v.Actor().Person, At: c.At, Deadline: c.deadline(a, o.Facts.Kind, v.Now()),
		},
		Private:     private,
		DeleteAfter: DateOf(v.Now()) + PairingKept,
	}), nil
}

// deadline returns the usual one, or the time of the pairing or the landing if that is sooner. It avoids the night.
func (c AskVolunteer) deadline(a *Arrival, kind OfferKind, now time.Time) Instant {
	deadline := usualDeadline(InstantOf(now))
	for _, event := range []Instant{kind.Latest(c.At), LandedBy(a.Facts.At)} {
		switch {
		case event <= InstantOf(now):
		case event == LandedBy(LandingOn(event.Date())): // "by the end of the day"
			deadline = min(deadline, event)
		default:
			deadline = min(deadline, civilBefore(event, InstantOf(now)))
		}
	}
	return deadline
}

// fits checks that the volunteer can be asked.
func (c AskVolunteer) fits(v View, o *Offer, a *Arrival) error {
	o = o.without(c.Instead)
	w, err := o.volunteer(v)
	if err != nil {
		return err
	}
	h, err := c.helping(v, o, a, w)
	if err != nil {
		return err
	}
	found := h.Check(helpfit.Refuse)
	unavailable := found & (helpfit.Clearance | helpfit.Left | helpfit.NotOffered)
	return cmp.Or(h.refusal(unavailable.First(), c.At), c.checkRequest(v, h.Offer, a), h.refusal(found.First(), c.At))
}

func (c AskVolunteer) checkRequest(v View, o *Offer, a *Arrival) error {
	now, kind := InstantOf(v.Now()), o.Facts.Kind
	for _, p := range o.Pairings {
		if s := p.StateAt(now); p.Facts.Arrival == c.Arrival && (s == PairingAsked || s == PairingAccepted) {
			return Errorf(Refused, "This volunteer has already been asked to help this person. Wait for their answer or withdraw the request.").
				Offering(v, p.takingBack(ReasonPlansChanged))
		}
	}
	switch {
	case kind.OneOff() && !c.At.Valid():
		return Errorf(Invalid, "Enter the date and time.").On("at")
	case kind.OneOff() && kind.Latest(c.At) <= now && !c.mayHaveHappened(kind, a):
		return Errorf(Refused, "%s is in the past. Choose a time in the future.", kind.When(c.At)).On("at")
	}
	return nil
}

// helping reads what the rule needs besides the volunteer.
func (c AskVolunteer) helping(v View, o *Offer, a *Arrival, w *Volunteer) (*Helping, error) {
	now := InstantOf(v.Now())
	wanted := a.CommitmentFor(o.Facts.Kind, c.At, now)
	if wanted.Kind == OfferPickup {
		needs, err := needsNow(v, a.ID)
		if err != nil {
			return nil, err
		}
		wanted.Seats = needs.Heads(1)
	}
	clearance, err := o.Clearance(v)
	left := v.System().HasLeft(o.Facts.Volunteer, 0) || v.System().HasLeft(w.Person, 0) // they differ after a merge
	return &Helping{
		Offer: o, State: o.StateAt(now), Volunteer: w, HasLeft: left, Clearance: clearance,
		Wanted: &wanted, Day: cmp.Or(c.At, max(a.Facts.At, now)).Date(), Held: w.Accepted(c.Instead),
	}, err
}

// without returns the offer as if a pairing were over.
func (o *Offer) without(pairing ID) *Offer {
	if o.pairing(pairing) == nil {
		return o
	}
	rest := *o
	rest.Pairings = slices.DeleteFunc(slices.Clone(o.Pairings), func(p *Pairing) bool { return p.ID == pairing })
	return &rest
}

// dayOf returns the date's day of the week as a set of one.
func dayOf(d Date) Weekdays {
	return 1 << ((int(d.Time().Weekday()) + 6) % 7)
}

// AnswerPairing accepts or declines a request for the volunteer. Only the offer's keeper can accept, because it
// enforces the capacity.
type AnswerPairing struct {
	Pairing ID
	Accept  bool
	Reason  Reason // for declining
}

// Decide implements [Command].
func (c AnswerPairing) Decide(v View) ([]Draft, error) { return c.decide(v, false) }

func (c AnswerPairing) decide(v View, mayConsent bool) ([]Draft, error) {
	o, p, err := pairingOf(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "Only the volunteer or a lead at %s can answer this request. Ask %s.",
			OrgLabel(o.Facts.Org), LeadsToAsk(v, o.Facts.Org))
	}
	switch state := p.StateAt(InstantOf(v.Now())); state {
	case PairingAsked:
	case PairingExpired:
		return nil, Errorf(Refused, "This request expired on %s. You do not need to do anything.", p.Facts.Deadline)
	default:
		e := Errorf(Refused, "This request has already been answered or withdrawn. Its status is “%s”.", state.Label())
		if c.Accept {
			return nil, e
		}
		return nil, e.Instead(v, p.takingBack(c.Reason))
	}
	if err := refuseAnswerFor(v, o.Facts.Volunteer); err != nil {
		return nil, err
	}
	if !p.Claim.IsZero() {
		return nil, Errorf(Refused, "This request has already been accepted on another computer. "+
			"You do not need to do anything. Settle will check that the volunteer is still available.")
	}
	answer := Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Accept: c.Accept}}
	if !c.Accept {
		answer.Fact.(*PairingAnswered).Reason = c.Reason
		return []Draft{answer}, nil
	}
	if o.Facts.Volunteer != v.Actor().Person { // a lead who records the answer is placing the guest
		if err := o.refuseBarred(v); err != nil {
			return nil, err
		}
	}
	if _, active := v.System().ActorOf(o.Keeper); mayConsent && active && o.Keeper != v.Actor().Device {
		if err := o.checkRoomFor(v, p); err != nil || !p.ConsentAt.IsZero() {
			return nil, err
		}
		return []Draft{o.note(p, noteConsent)}, nil
	}
	if o.Keeper != v.Actor().Device {
		return nil, Errorf(Refused, "Another computer manages this offer.").Instead(v,
			Way{Label: "Manage on this computer", Say: "Accept the request on that computer, or transfer the offer to this " +
				"computer first.", Do: HandOffer{Offer: o.ID, To: v.Actor().Device}},
			Way{Label: "Take over offer", Say: "Accept the request on that computer, or take over the offer first.", Do: TakeOffer{Offer: o.ID}},
			Way{Say: "Accept the request on that computer. If that computer is lost, ask your Settle registrar (who " +
				"manages access) to take over the offer.", Open: true})
	}
	if !o.Kept.Begun {
		return nil, Errorf(Refused, "This computer is missing some earlier answers for this offer. "+
			"Connect to the other computers, then try again.")
	}
	freed := o.freeEnded()
	if err := o.checkRoomFor(v, p); err != nil {
		return nil, err
	}
	raised, err := o.raise(v, len(freed))
	if err != nil {
		return nil, err
	}
	return append(append(freed, raised...), answer), nil
}

// freeEnded drafts the keeper's entries that free the slots of pairings which other devices ended.
func (o *Offer) freeEnded() []Draft {
	var drafts []Draft
	for _, p := range o.Pairings {
		if !p.Held || p.State == PairingAccepted {
			continue
		}
		d := Draft{Subject: o.ID, Fact: &PairingTakenBack{Pairing: p.ID, Reason: p.Reason}}
		if slices.Contains(o.Facts.Kind.Endings(), p.State) {
			d.Fact = &PairingFinished{Pairing: p.ID, To: p.State, On: p.FinishedOn}
		}
		drafts = append(drafts, d)
	}
	return drafts
}

func (p *Pairing) takingBack(why Reason) Way {
	return Way{Label: "Withdraw request", Say: "You can withdraw the request.", Do: TakeBackPairing{Pairing: p.ID, Reason: why}}
}

// TakeBackPairing withdraws a request or an accepted pairing. Either side may do it.
type TakeBackPairing struct {
	Pairing ID
	Reason  Reason
}

// Decide implements [Command].
func (c TakeBackPairing) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if p.State != PairingAsked && p.State != PairingAccepted {
		return nil, Errorf(Refused, "This match has already ended. Its status is “%s”.", p.State.Label())
	}
	return []Draft{{Subject: o.ID, Fact: &PairingTakenBack{Pairing: p.ID, Reason: c.Reason}}}, nil
}

// FinishPairing ends a pairing: a one-off kind as done or not done, an ongoing one as ended. Not done also corrects done.
type FinishPairing struct {
	Pairing ID
	To      PairingState
	On      Date // zero is today
}

// Decide implements [Command].
func (c FinishPairing) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	if c.On.IsZero() {
		c.On = today
	}
	corrects := p.State == PairingDone && c.To == PairingNotDone
	switch {
	case p.State != PairingAccepted && !corrects:
		return nil, Errorf(Refused, "You can only end a match that is in progress. The status of this one is “%s”.", p.StateAt(InstantOf(v.Now())).Label()).Instead(v, p.takingBack(ReasonOther))
	case !slices.Contains(o.Facts.Kind.Endings(), c.To):
		return nil, Errorf(Invalid, "That outcome does not apply to this type of help (%s). Choose %s.", o.Facts.Kind.Label(), labelsOf(o.Facts.Kind.Endings())).On("to")
	case !c.On.Valid() || c.On > today:
		return nil, Errorf(Invalid, "Enter the date the match ended. It must be today or in the past.").On("on")
	}
	finished := Draft{Subject: o.ID, Fact: &PairingFinished{Pairing: p.ID, To: c.To, On: c.On}}
	if corrects {
		return []Draft{{Fact: &PairingReopened{Offer: o.ID, Pairing: p.ID}}, finished}, nil
	}
	if p.Held && p.repeatsUndone(c.To) && o.Keeper == v.Actor().Device {
		return []Draft{finished, finished}, nil // the first only frees the slot
	}
	return []Draft{finished}, nil
}

// ReopenPairing undoes recording one-off help as done. It does nothing to any other match.
type ReopenPairing struct {
	Pairing ID
}

// Decide implements [Command].
func (c ReopenPairing) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil || p.State != PairingDone {
		return nil, err
	}
	return []Draft{{Fact: &PairingReopened{Offer: o.ID, Pairing: p.ID}}}, nil
}

func labelsOf(states []PairingState) string {
	all := "“" + states[0].Label() + "”"
	for _, s := range states[1:] {
		all += " or “" + s.Label() + "”"
	}
	return all
}

// LogContact records that a buddy, mentor or coach was in touch, or missed it. What was said is never recorded.
type LogContact struct {
	Pairing ID
	On      Date // zero is today
	How     ContactKind
}

// Decide implements [Command].
func (c LogContact) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	if c.On.IsZero() {
		c.On = today
	}
	switch {
	case o.Facts.Kind.OneOff():
		return nil, Errorf(Refused, "You do not need to record when you were in touch for one-off help (%s). "+
			"Mark the help as done instead.", o.Facts.Kind.Label())
	case p.State != PairingAccepted && p.State != PairingEnded:
		return nil, Errorf(Refused, "You cannot record that you were in touch, because the volunteer has not accepted the request.").
			Instead(v, Way{Label: "Accept request", Say: "Accept the request first.", Do: AnswerPairing{Pairing: p.ID, Accept: true}})
	case !c.On.Valid() || c.On > today:
		return nil, Errorf(Invalid, "Enter the date you were in touch. It must be today or in the past.").On("on")
	case c.How > ContactMissed:
		return nil, Errorf(Invalid, "Select the type of contact: “in person”, “call”, “message” or “missed”.").On("how")
	case len(p.Contacts) >= maxContacts:
		return nil, Errorf(Refused, "You cannot record any more contacts for this match. "+
			"To continue, end the match and send the volunteer a new request.")
	}
	return []Draft{{Subject: o.ID, Fact: &ContactLogged{Pairing: p.ID, On: c.On, How: c.How}}}, nil
}

func pairingOf(v View, id ID) (*Offer, *Pairing, error) {
	o, err := v.OfferOfPairing(id)
	if err != nil {
		return nil, nil, err
	}
	p := o.pairing(id)
	if p == nil {
		return nil, nil, Errorf(NotFound, "Settle cannot find this request. Check that this computer is up to date, then try again.")
	}
	return o, p, nil
}

// partyTo is pairingOf for the two sides of it: the volunteer and the leads of the guest's organisation.
func partyTo(v View, id ID) (*Offer, *Pairing, error) {
	o, p, err := pairingOf(v, id)
	if err != nil {
		return nil, nil, err
	}
	on := DateOf(v.Now())
	if !o.MayChange(v.System(), v.Actor(), on) && !v.System().actsFor(v.Actor(), p.Facts.GuestOrg, on) {
		return nil, nil, Errorf(NotAllowed, "Only the volunteer or a lead at %s can change this request.", OrgLabel(p.Facts.GuestOrg))
	}
	return o, p, nil
}
