package volunteers

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// PairingFilter restricts a list of pairings.
type PairingFilter struct {
	Mine    bool // this person's as a volunteer or a lead
	Arrival core.ID
	Offer   core.ID
	Open    bool
	Limit   int

	IDPrefix string // hexadecimal digits
	Declined bool
	DueAfter core.Instant // the deadline for the answer is later than this
}

// PairingRow is a pairing in a list.
type PairingRow struct {
	Pairing   core.ID
	Offer     core.ID
	Clearance command.Clearance // of the offer, while the pairing is open
	Kind      core.OfferKind
	Arrival   core.ID
	Guest     string
	Flight    string
	Airport   string
	Lands     core.Instant // the new landing time, if it no longer matches an open pickup
	Terminal  string
	Phone     string // the guest's
	Email     string // the guest's
	Note      string // from the lead
	Volunteer string
	State     core.PairingState
	Reason    core.Reason
	At        core.Instant
	Deadline  core.Instant
	Contacts  []core.ContactLogged
	Side      core.Side // SideHost: the volunteer; SideGuest: the lead

	VolunteerID   core.ID
	WithoutSettle bool // the volunteer has no computer, so their leads answer for them
	InPerson      bool // of a request: the volunteer has chosen to answer it themselves

	// These are filled in while the pairing is open.
	PairingDetails
	Destination string       // of one-off help: the town and first part of the postcode, once a bed is booked
	OfferNote   string       // of a tour or errand, because it says where to meet
	Begins      core.Date    // of ongoing help: the landing or the acceptance, whichever is later
	AnswerBy    core.Instant // when the next volunteer is asked; an answer counts until Deadline
	Over        bool         // see [PairingRow.IsOverAt]
	Consented   bool         // accepted, and waiting for the computer that keeps the offer
	Cover       command.Way  `json:"-"` // if Consented: see [CoverWay]
	MayAnswer   bool         // the user is the volunteer, or can answer for them
	Job         string       // the guest's staff group and workplace, which are not encrypted
	Lead        string       // the guest's recruitment lead, or else the lead who asked
}

// Week returns which week of ongoing help a day is in, from 1. It is 0 before the help begins.
func (p *PairingRow) Week(on core.Date) int {
	if p.State != core.PairingAccepted || p.Begins.IsZero() || on < p.Begins {
		return 0
	}
	return int(on-p.Begins)/7 + 1
}

// IsOverAt reports whether accepted help asks nothing more of the volunteer, although nobody has recorded its end.
func (p *PairingRow) IsOverAt(now core.Instant) bool {
	if p.State != core.PairingAccepted || p.Kind.OneOff() && p.At.IsZero() {
		return false
	}
	c := CommitmentFor(new(core.Arrival), p.Kind, p.At, core.StartOf(p.Begins))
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
	if p.Kind == core.OfferPickup {
		if !p.Lands.IsZero() {
			add("now landing ", core.LandingInFull(p.Lands))
		}
		add("flight ", p.Flight)
		add("", p.Airport)
		add("terminal ", p.Terminal)
		add("going to ", p.Destination)
		if p.Party > 1 {
			add("travelling with family, needs at least ", plural.Of(p.Party, "seat"))
		}
	}
	for _, l := range guests.ColleagueNoun.Lines(p.Phone, p.Email, p.ContactBy) {
		all = append(all, l.String())
	}
	add("note: ", p.Note)
	return all
}
