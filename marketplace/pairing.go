package marketplace

import "settle.example/settle/internal/reach"

// StateAt returns the pairing's state at a time. An unanswered request expires at its deadline, unless it is a claim
// that waits for the current keeper.
func (p *Pairing) StateAt(now Instant) PairingState {
	if p.State == PairingAsked && p.Claim.IsZero() && now > p.Facts.Deadline {
		return PairingExpired
	}
	return p.State
}

// PairingFilter restricts a list of pairings.
type PairingFilter struct {
	Mine    bool // this person's as a volunteer or a lead
	Arrival ID
	Offer   ID
	Open    bool
	Limit   int

	IDPrefix string // hexadecimal digits
	Declined bool
	DueAfter Instant // the deadline for the answer is later than this
}

// PairingRow is a pairing in a list.
type PairingRow struct {
	Pairing   ID
	Offer     ID
	Clearance Clearance // of the offer, while the pairing is open
	Kind      OfferKind
	Arrival   ID
	Guest     string
	Flight    string
	Airport   string
	Lands     Instant // the new landing time, if it no longer matches an open pickup
	Terminal  string
	Phone     string // the guest's
	Email     string // the guest's
	Note      string // from the lead
	Volunteer string
	State     PairingState
	Reason    Reason
	At        Instant
	Deadline  Instant
	Contacts  []ContactLogged
	Side      Side // SideHost: the volunteer; SideGuest: the lead

	VolunteerID   ID
	WithoutSettle bool // the volunteer has no computer, so their leads answer for them
	InPerson      bool // of a request: the volunteer has chosen to answer it themselves

	// These are filled in while the pairing is open.
	PairingDetails
	Destination string  // of one-off help: the town and first part of the postcode, once a bed is booked
	OfferNote   string  // of a tour or errand, because it says where to meet
	Begins      Date    // of ongoing help: the landing or the acceptance, whichever is later
	AnswerBy    Instant // when the next volunteer is asked; an answer counts until Deadline
	Over        bool    // see [PairingRow.IsOverAt]
	Consented   bool    // accepted, and waiting for the computer that keeps the offer
	Cover       Way     `json:"-"` // if Consented: see [Offer.CoverWay]
	MayAnswer   bool    // the user is the volunteer, or can answer for them
	Job         string  // the guest's staff group and workplace, as every member can see them
	Lead        string  // the guest's recruitment lead, or else the lead who asked
}

// Week returns which week of ongoing help a day is in, from 1. It is 0 before the help begins.
func (p *PairingRow) Week(on Date) int {
	if p.State != PairingAccepted || p.Begins.IsZero() || on < p.Begins {
		return 0
	}
	return int(on-p.Begins)/7 + 1
}

// IsOverAt reports whether accepted help asks nothing more of the volunteer, although nobody has recorded its end.
func (p *PairingRow) IsOverAt(now Instant) bool {
	if p.State != PairingAccepted || p.Kind.OneOff() && p.At.IsZero() {
		return false
	}
	c := new(Arrival).CommitmentFor(p.Kind, p.At, startOf(p.Begins))
	c.extend(p.Contacts)
	return c.Span.Until <= now
}

// Details returns what a volunteer needs in order to meet the guest, beside name and time.
func (p *PairingRow) Details() (all []string) {
	add := func(label, value string) {
		if value != "" {
			all = append(all, label+value)
		}
	}
	if p.Kind == OfferPickup {
		if !p.Lands.IsZero() {
			add("now landing ", LandingInFull(p.Lands))
		}
		add("flight ", p.Flight)
		add("", p.Airport)
		add("terminal ", p.Terminal)
		add("going to ", p.Destination)
		if p.Party > 1 {
			add("travelling with family, needs at least ", count(p.Party, "seat"))
		}
	}
	for _, l := range reach.Colleague.Lines(p.Phone, p.Email, p.ContactBy) {
		all = append(all, l.String())
	}
	add("note: ", p.Note)
	return all
}
