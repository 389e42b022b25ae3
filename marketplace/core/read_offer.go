package core

import (
	"cmp"
	"slices"
)

// PlannedPickup holds the fields of a pickup's pairing that gaps depend on.
type PlannedPickup struct {
	Pairing  ID
	State    PairingState // as the entries say
	Deadline Instant      // of a request
	At       Instant
	Asked    Instant
	By       Side // who withdrew it; SideHost is the volunteer
	Gone     bool // the volunteer has left
}

// PickupOf converts a pairing of the offer to a PlannedPickup.
func (o *Offer) PickupOf(sys *System, p *Pairing) PlannedPickup {
	return PlannedPickup{
		Pairing: p.ID, State: p.State, Deadline: p.Facts.Deadline, At: p.Facts.At, Asked: p.AskedAt, By: p.TakenBackBy, Gone: sys.HasLeft(o.Facts.Volunteer, 0),
	}
}

// Expects reports whether the volunteer has accepted or still can.
func (h *PlannedPickup) Expects(s Span) bool {
	return !h.Gone && (h.State == PairingAccepted || h.State == PairingAsked && s.From <= h.Deadline)
}

// IsDetails reports whether the note changes the pairing's sealed details. For a pickup, they are the driver's number.
func (f *PairingNoted) IsDetails() bool { return f.Event == NoteDetails }

// NamesIn returns the entry that holds the guest's details for the volunteer.
func (p *Pairing) NamesIn() Ref { return cmp.Or(p.Brief.entry, p.Asked) }

// IsBriefedOn reports whether the volunteer was sent the guest's details after the last change to the arrival.
func (p *Pairing) IsBriefedOn(a *Arrival) bool { return a.Changes <= p.Brief.Changes }

// HasSeenAnswers reports whether the pairing's notes take account of all the guest's answers.
func (p *Pairing) HasSeenAnswers(a *Arrival) bool { return len(a.Journey.Answers) <= p.answersSeen }

// OfferLasts is how long an offer counts as confirmed. After that, its volunteer is asked last.
const OfferLasts = 90 // days

// HeardOn returns the last day on which the volunteer confirmed the offer, answered a request or helped.
func (o *Offer) HeardOn() Date {
	last := o.ConfirmedAt.Date()
	for _, p := range o.Pairings {
		last = max(last, max(o.ConfirmedAt, p.AnsweredAt, p.ConsentAt).Date())
		if p.State == PairingDone {
			last = max(last, p.FinishedOn)
		}
		for _, c := range p.Contacts {
			last = max(last, c.On)
		}
	}
	return last
}

// StateAt returns the offer's state at a time: closed after its last day, full if all slots are taken, lapsed after 90
// days of silence. One-off offers are never full.
func (o *Offer) StateAt(now Instant) OfferState {
	switch {
	case o.State != OfferOpen:
		return o.State
	case !o.Facts.Until.IsZero() && now.Date() > o.Facts.Until:
		return OfferClosed
	case !o.Facts.Kind.OneOff() && o.Taken() >= o.Means:
		return OfferFull
	case now.Date() > o.HeardOn()+OfferLasts:
		return OfferLapsed
	}
	return OfferOpen
}

// Taken returns the number of pairings that are accepted and not over.
func (o *Offer) Taken() int {
	n := 0
	for _, p := range o.Pairings {
		if p.State == PairingAccepted {
			n++
		}
	}
	return n
}

// PairingByID finds one of the offer's pairings.
func (o *Offer) PairingByID(id ID) (*Pairing, bool) {
	p := o.Pairing(id)
	return p, p != nil
}

// WithPairings is [Room.WithBookings] for an offer.
func (o *Offer) WithPairings(replace func(*Pairing) *Pairing) *Offer {
	next := *o
	next.Pairings = replaceEach(o.Pairings, replace)
	return &next
}

// NoteIn returns the entry whose text holds the offer's note.
func (o *Offer) NoteIn() Ref { return heldIn(o.Text, o.Merged.Value().Apart, FieldOffers) }

// StateAt returns the pairing's state at a time. An unanswered request expires at its deadline, unless it is a claim
// that waits for the current keeper.
func (p *Pairing) StateAt(now Instant) PairingState {
	if p.State == PairingAsked && p.Claim.IsZero() && now > p.Facts.Deadline {
		return PairingExpired
	}
	return p.State
}

// DetailsIn returns the entries to give to [volunteers.ReadPairingDetails].
func (p *Pairing) DetailsIn() []Ref {
	return append(slices.Compact([]Ref{p.Asked, p.NamesIn()}), p.notes...)
}
