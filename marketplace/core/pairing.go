package core

import "slices"

// Pairing is an arrival and a volunteer brought together.
type Pairing struct {
	ID         ID
	Asked      Ref // its private part holds names and flight
	Facts      PairingAskedFor
	State      PairingState // as the entries say; see StateAt
	Reason     Reason
	AskedAt    Instant
	AnsweredAt Instant
	FinishedOn Date
	Contacts   []ContactLogged

	TakenBackBy Side    // who ended it: SideHost is the volunteer's
	CalledOff   Instant // when a lead withdrew it after the volunteer had accepted

	Held bool // it holds a slot; if others end it, only the keeper's next entry frees that

	Claim Ref // an earlier keeper's acceptance that the keeper has yet to answer

	ConsentAt Instant // when it was accepted on a computer that does not keep the offer
	StoppedAt Instant // when the volunteer stopped, so that a replacement may be wanted
	NotedAt   Instant // of the last sealed note

	Retimed *PairingRetimed // the latest, if any

	Accepted     Clock
	notes        []Ref
	answersSeen  int
	Brief        Briefing
	keeperSaidNo bool
	reopened     bool
}

// PairingAskedFor asks the volunteer for an arrival. Names and flight are sealed to the volunteer and the guest's
// leads. A pairing's id is SubjectOf this entry.
type PairingAskedFor struct {
	Arrival  ID      `cbor:"1,keyasint"`
	GuestOrg string  `cbor:"2,keyasint"`
	Lead     ID      `cbor:"3,keyasint"`
	At       Instant `cbor:"4,keyasint,omitzero"` // one-off kinds: when
	Deadline Instant `cbor:"5,keyasint"`
}

// PairingAnswered is the volunteer's answer. Only the offer's keeper can accept.
type PairingAnswered struct {
	Pairing ID     `cbor:"1,keyasint"`
	Accept  bool   `cbor:"2,keyasint,omitzero"`
	Reason  Reason `cbor:"3,keyasint,omitzero"`
}

// PairingTakenBack withdraws a request or an accepted pairing.
type PairingTakenBack struct {
	Pairing ID     `cbor:"1,keyasint"`
	Reason  Reason `cbor:"2,keyasint,omitzero"`
}

// PairingFinished ends a pairing: one-off kinds as done or not done, ongoing ones as ended.
type PairingFinished struct {
	Pairing ID           `cbor:"1,keyasint"`
	To      PairingState `cbor:"2,keyasint"`
	On      Date         `cbor:"3,keyasint"`
}

// ContactLogged says that a buddy, mentor or coach was in touch. What was said is never recorded.
type ContactLogged struct {
	Pairing ID          `cbor:"1,keyasint"`
	On      Date        `cbor:"2,keyasint"`
	How     ContactKind `cbor:"3,keyasint,omitzero"`
}

func (PairingAskedFor) Kind() string  { return "pairing.asked" }
func (PairingAnswered) Kind() string  { return "pairing.answered" }
func (PairingTakenBack) Kind() string { return "pairing.taken_back" }
func (PairingFinished) Kind() string  { return "pairing.finished" }
func (ContactLogged) Kind() string    { return "pairing.contact" }

func (PairingAskedFor) Version() uint  { return 1 }
func (PairingAnswered) Version() uint  { return 1 }
func (PairingTakenBack) Version() uint { return 1 }
func (PairingFinished) Version() uint  { return 1 }
func (ContactLogged) Version() uint    { return 1 }

// MaxContacts allows one pairing about two contacts a week for twenty years.
const MaxContacts = 2000

// Pairing returns nil if the offer has no pairing with that ID.
func (o *Offer) Pairing(id ID) *Pairing {
	for _, p := range o.Pairings {
		if p.ID == id {
			return p
		}
	}
	return nil
}

func (f *offerFold) ask(e *Entry, actor Actor, fact *PairingAskedFor) (Outcome, string) {
	switch {
	case !f.sys.ActsFor(actor, fact.GuestOrg, e.Date()) || fact.Lead != actor.Person:
		return Void, "not_allowed"
	case fact.Arrival.IsZero() || !ValidOrgCode(fact.GuestOrg) || !fact.Deadline.Valid() || !fact.At.IsZero() && !fact.At.Valid():
		return Void, "invalid"
	}
	f.offer.Pairings = append(f.offer.Pairings, &Pairing{
		ID: SubjectOf(e.Ref), Asked: e.Ref, Facts: *fact, State: PairingAsked, AskedAt: e.Clock.Instant(),
	})
	return Applied, ""
}

func (f *offerFold) answer(e *Entry, actor Actor, fact *PairingAnswered) (Outcome, string) {
	if fact.Accept {
		return f.accept(e, fact)
	}
	p := f.offer.Pairing(fact.Pairing)
	keeper := f.keepers.counts(e.Ref)
	switch {
	case p == nil:
		return Waiting, "pairing"
	// Any keeper, whoever owns it, may decline a claim for lack of a slot.
	case !f.offer.MayChange(f.sys, actor, e.Date()) && (!keeper || p.Claim.IsZero()):
		return Void, "not_allowed"
	case p.State != PairingAsked:
		return Void, "answered"
	case e.Clock.Instant() > p.Facts.Deadline && p.Claim.IsZero():
		return Void, "late"
	case !keeper && !p.Claim.IsZero():
		return Void, "claimed" // a keeper's acceptance overrides it
	}
	p.State, p.Reason, p.AnsweredAt = PairingDeclined, fact.Reason, e.Clock.Instant()
	agreed := !p.ConsentAt.IsZero() || !p.Claim.IsZero()
	p.keeperSaidNo, p.Claim = keeper, Ref{}
	if (keeper || fact.Reason == ReasonTooBusy) && agreed { // the volunteer believes that they accepted
		p.CalledOff = p.AnsweredAt
	}
	return Applied, ""
}

// accept applies the keeper's acceptance. It takes a slot even if the request is missing, so that every replica folds
// the keeper's later entries alike. It overrides a concurrent refusal from another device.
func (f *offerFold) accept(e *Entry, fact *PairingAnswered) (Outcome, string) {
	o := f.offer
	p := o.Pairing(fact.Pairing)
	switch {
	case f.keepers.counts(e.Ref):
	case f.keepers.claims(e.Ref):
		return f.claim(e, p)
	default:
		return Void, "not_keeper"
	}
	if f.held[fact.Pairing] {
		return Void, "answered"
	}
	if len(f.held) >= o.Facts.Capacity {
		return Void, "full"
	}
	if p != nil && e.Clock.Instant() > p.Facts.Deadline && p.Claim.IsZero() {
		return Void, "late"
	}
	f.held[fact.Pairing] = true
	switch {
	case p == nil:
		return Waiting, "pairing"
	case p.State == PairingAsked, p.yields():
		p.State, p.Reason, p.AnsweredAt, p.Held, p.Claim = PairingAccepted, ReasonOther, e.Clock.Instant(), true, Ref{}
		p.Accepted = e.Clock
		return Applied, ""
	}
	if p.Held = true; p.TakenBackBy == SideGuest { // the volunteer did not know of the withdrawal
		p.CalledOff = e.Clock.Instant()
	}
	return Void, "over"
}

// takeBack withdraws a request or an acceptance. If the keeper wrote the entry, it also frees the slot.
func (f *offerFold) takeBack(e *Entry, actor Actor, fact *PairingTakenBack) (Outcome, string) {
	p := f.offer.Pairing(fact.Pairing)
	switch {
	case p == nil:
		return f.freeUnknown(e, fact.Pairing)
	case !f.offer.MayChange(f.sys, actor, e.Date()) && !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()):
		return Void, "not_allowed"
	}
	freed := f.free(e, p)
	switch {
	case p.State == PairingAsked || p.State == PairingAccepted:
		p.TakenBackBy = SideHost
		if f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()) && f.offer.Facts.Volunteer != actor.Person {
			p.TakenBackBy = SideGuest
			if p.State == PairingAccepted || !p.ConsentAt.IsZero() {
				p.CalledOff = e.Clock.Instant()
			}
		} else if p.State == PairingAccepted {
			p.StoppedAt = e.Clock.Instant()
		}
		p.State, p.Reason, p.Claim = PairingWithdrawn, fact.Reason, Ref{}
		return Applied, ""
	case freed:
		return Applied, ""
	}
	return Void, "over"
}

// finish ends a pairing: a one-off kind as done or not done, an ongoing one as ended. If the keeper wrote the entry, it
// also frees the slot.
func (f *offerFold) finish(e *Entry, actor Actor, fact *PairingFinished) (Outcome, string) {
	p := f.offer.Pairing(fact.Pairing)
	switch {
	case p == nil:
		return f.freeUnknown(e, fact.Pairing)
	case !f.offer.MayChange(f.sys, actor, e.Date()) && !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()):
		return Void, "not_allowed"
	case !slices.Contains(f.offer.Facts.Kind.Endings(), fact.To) || !fact.On.Valid():
		return Void, "invalid"
	}
	freed := f.free(e, p)
	switch {
	case p.State == PairingAccepted && (!freed || !p.RepeatsUndone(fact.To)):
		p.State, p.FinishedOn = fact.To, fact.On
		if f.offer.Facts.Kind == OfferBuddy && f.offer.Facts.Volunteer == actor.Person {
			p.StoppedAt = e.Clock.Instant()
		}
		return Applied, ""
	case freed:
		return Applied, ""
	}
	return Void, "not_accepted"
}

// RepeatsUndone reports whether an ending is one that was undone. A keeper that has not seen the undo, or cannot read
// it, repeats that ending to free the slot. So the entry that frees the slot does not end the pairing again.
func (p *Pairing) RepeatsUndone(to PairingState) bool { return p.reopened && to == PairingDone }

// free frees the pairing's slot if the keeper wrote e.
func (f *offerFold) free(e *Entry, p *Pairing) bool {
	if !f.keepers.counts(e.Ref) || !f.held[p.ID] {
		return false
	}
	delete(f.held, p.ID)
	p.Held = false
	return true
}

// freeUnknown is like free for a pairing whose request is missing.
func (f *offerFold) freeUnknown(e *Entry, id ID) (Outcome, string) {
	if f.keepers.counts(e.Ref) {
		delete(f.held, id)
	}
	return Waiting, "pairing"
}

func (f *offerFold) logContact(e *Entry, actor Actor, fact *ContactLogged) (Outcome, string) {
	p := f.offer.Pairing(fact.Pairing)
	switch {
	case p == nil:
		return Waiting, "pairing"
	case !f.offer.MayChange(f.sys, actor, e.Date()) && !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()):
		return Void, "not_allowed"
	case !fact.On.Valid() || fact.How > ContactMissed || f.offer.Facts.Kind.OneOff() || len(p.Contacts) >= MaxContacts:
		return Void, "invalid"
	case p.State != PairingAccepted && p.State != PairingEnded:
		return Void, "not_accepted"
	}
	p.Contacts = append(p.Contacts, *fact)
	return Applied, ""
}

// Endings returns how a pairing of this kind can end.
func (k OfferKind) Endings() []PairingState {
	if k.OneOff() {
		return []PairingState{PairingDone, PairingNotDone}
	}
	return []PairingState{PairingEnded}
}

// The events of a PairingNoted.
const (
	NoteDetails   = iota // in its sealed fields
	NoteConsent          // accepted on a computer that does not keep the offer
	NoteStopped          // the volunteer stopped, so a replacement is wanted
	NoteOverLimit        // likewise, because of their limit
	NoteJoined           // the guest's record was joined to the one in Arrival
)

const (
	maxNotes = 16
	// NoteWidth is the length to which a phone number and a wish to move are padded, so that they look alike.
	NoteWidth = 32
)

// PairingNoted adds to a pairing without changing its state. It is attached to the offer.
type PairingNoted struct {
	Offer   ID    `cbor:"1,keyasint"`
	Pairing ID    `cbor:"2,keyasint"`
	Arrival ID    `cbor:"3,keyasint"` // so that it is erased with them
	Event   uint8 `cbor:"4,keyasint,omitzero"`
	Answers int   `cbor:"5,keyasint,omitzero"` // how many of the arrival's answers its author had seen
}

// Record implements [Attached].
func (f *PairingNoted) Record() ID { return f.Offer }

// Kind implements [Fact].
func (PairingNoted) Kind() string { return "pairing.noted" }

// Version implements [Fact].
func (PairingNoted) Version() uint { return 1 }

func (f *offerFold) note(e *Entry, actor Actor, fact *PairingNoted) (Outcome, string) {
	p, at := f.offer.Pairing(fact.Pairing), e.Clock.Instant()
	switch {
	case p == nil:
		return Waiting, "pairing"
	case !f.offer.MayChange(f.sys, actor, e.Date()) && (fact.Event == NoteConsent || !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date())):
		return Void, "not_allowed"
	}
	switch fact.Event {
	case NoteDetails:
		p.notes, p.NotedAt, p.answersSeen = newest(append(p.notes, e.Ref), maxNotes), at, max(p.answersSeen, fact.Answers)
	case NoteConsent:
		p.ConsentAt, f.offer.ConsentedOn = at, e.Ref.Device
	case NoteStopped:
		p.StoppedAt, p.CalledOff, p.TakenBackBy = at, 0, SideHost
	case NoteOverLimit:
		p.StoppedAt, p.CalledOff, p.TakenBackBy = at, at, SideHost
	case NoteJoined:
		if fact.Arrival.IsZero() || !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()) {
			return Void, "not_allowed"
		}
		p.Facts.Arrival, p.Brief.Changes, p.answersSeen = fact.Arrival, 0, 0 // the counts were of the other record
	}
	return Applied, ""
}

// PairingReopened undoes "done". It is attached to the offer and takes no slot, so older versions agree about those.
type PairingReopened struct {
	Offer   ID `cbor:"1,keyasint"`
	Pairing ID `cbor:"2,keyasint"`
}

// Record implements [Attached].
func (f *PairingReopened) Record() ID { return f.Offer }

func (PairingReopened) Kind() string  { return "pairing.reopened" }
func (PairingReopened) Version() uint { return 1 }

func (f *offerFold) reopen(e *Entry, actor Actor, fact *PairingReopened) (Outcome, string) {
	p := f.offer.Pairing(fact.Pairing)
	switch {
	case p == nil:
		return Waiting, "pairing"
	case !f.offer.MayChange(f.sys, actor, e.Date()) && !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()):
		return Void, "not_allowed"
	case p.State != PairingDone:
		return Void, "same"
	}
	p.State, p.FinishedOn, p.reopened = PairingAccepted, 0, true
	return Applied, ""
}

// PairingRetimed moves an accepted pickup to a new landing, with the driver's agreement. It is attached to the offer and
// keeps its slot. Older versions go on asking a lead to rearrange the pickup.
type PairingRetimed struct {
	Offer        ID      `cbor:"1,keyasint"`
	Pairing      ID      `cbor:"2,keyasint"`
	At           Instant `cbor:"3,keyasint"`
	Airport      string  `cbor:"4,keyasint,omitempty"`
	LandsSince   Instant `cbor:"5,keyasint,omitzero"` // the arrival's, so that it answers no later change
	AirportSince Instant `cbor:"6,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *PairingRetimed) Record() ID { return f.Offer }

func (PairingRetimed) Kind() string  { return "pairing.retimed" }
func (PairingRetimed) Version() uint { return 1 }

func (f *offerFold) retime(e *Entry, actor Actor, fact *PairingRetimed) (Outcome, string) {
	p := f.offer.Pairing(fact.Pairing)
	switch {
	case p == nil:
		return Waiting, "pairing"
	case !f.offer.MayChange(f.sys, actor, e.Date()):
		return Void, "not_allowed"
	case f.offer.Facts.Kind != OfferPickup || !fact.At.Valid() || len(fact.Airport) > MaxShortCode ||
		max(fact.LandsSince, fact.AirportSince) > e.Clock.Instant():
		return Void, "invalid"
	case p.State != PairingAccepted:
		return Void, "not_accepted"
	}
	// A request names no airport: it is for the one that applied at AskedAt.
	p.Retimed, p.Facts.At, p.AskedAt = fact, fact.At, max(p.AskedAt, fact.AirportSince)
	return Applied, ""
}
