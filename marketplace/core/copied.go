package core

import "slices"

// These statements give a host or volunteer the few values that they need from other people's records, so that their
// computer need not hold those. Leads' computers write them as a duty. No fold reads them, and the newest counts.

// RentStated is a statement of what a booking's guests have had elsewhere, as far as that decides who pays for it.
type RentStated struct {
	Org     string          `cbor:"1,keyasint"` // the guests'
	Booking ID              `cbor:"2,keyasint"`
	Guests  []EarlierNights `cbor:"3,keyasint,omitempty"` // without those who have had nothing

	PayerChanged Instant `cbor:"4,keyasint,omitzero"` // when who pays last changed, which can depend on those stays

	AsBooked []EarlierNights `cbor:"5,keyasint,omitempty"` // if no landing were late, for the guests for whom that differs
}

// EarlierNights is what one guest had before a stay. It names no booking or room.
type EarlierNights struct {
	Guest  ID     `cbor:"1,keyasint"`
	Nights int    `cbor:"2,keyasint,omitzero"`  // that count towards those that the trust pays for
	From   Date   `cbor:"3,keyasint,omitzero"`  // their first night, if it had another default than the stay's
	Org    string `cbor:"4,keyasint,omitempty"` // their trust on that night

	Carried   PaymentTerms `cbor:"5,keyasint,omitzero"` // what is left of the terms in a [TermsCarried]
	CarriedAt Clock        `cbor:"6,keyasint,omitzero"` // of that entry
}

// Kind implements [Fact].
func (RentStated) Kind() string { return "rent.stated" }

// Version implements [Fact].
func (RentStated) Version() uint { return 1 }

// OwnerOrg returns the guests' organisation.
func (f *RentStated) OwnerOrg() string { return f.Org }

// Valid bounds the nights, so that no date overflows.
func (f *RentStated) Valid(Date) bool {
	for _, g := range slices.Concat(f.Guests, f.AsBooked) {
		if g.Nights < 0 || g.Nights > int(MaxDate) || !g.Carried.Valid() {
			return false
		}
	}
	return f.Org != "" && !f.Booking.IsZero()
}

// RentListed is a statement of one booking's rows in a month's list of rent owed, with what has happened to each.
type RentListed struct {
	Org     string      `cbor:"1,keyasint"` // whose list it is
	Booking ID          `cbor:"2,keyasint"`
	Month   Date        `cbor:"3,keyasint"`
	Rows    []ListedRow `cbor:"4,keyasint,omitempty"`
}

// ListedRow is a row as its host sees it. Package payment says what the states mean.
type ListedRow struct {
	Row      RentRow `cbor:"1,keyasint"`
	State    string  `cbor:"2,keyasint"`
	On       Date    `cbor:"3,keyasint,omitzero"`
	Missed   bool    `cbor:"4,keyasint,omitzero"`
	Recovery bool    `cbor:"5,keyasint,omitzero"`
	SentIn   Ref     `cbor:"6,keyasint,omitzero"` // zero if it was paid outside Settle
	SentAt   Clock   `cbor:"7,keyasint,omitzero"`
	MarkedIn Ref     `cbor:"8,keyasint,omitzero"`
	MarkedAt Clock   `cbor:"9,keyasint,omitzero"`
}

// Kind implements [Fact].
func (RentListed) Kind() string { return "rent.listed" }

// Version implements [Fact].
func (RentListed) Version() uint { return 1 }

// OwnerOrg returns the organisation whose list it is.
func (f *RentListed) OwnerOrg() string { return f.Org }

// Valid requires rows that a [RentExported] could hold, all of the one booking.
func (f *RentListed) Valid(Date) bool {
	for _, r := range f.Rows {
		if !r.Row.valid() || r.Row.Booking != f.Booking {
			return false
		}
	}
	return f.Org != "" && !f.Booking.IsZero() && f.Month.Valid()
}

// PlanCopied is a statement of what the host of a booking, or the volunteer of a pairing, is shown of one guest's other
// plans. Its text is where a volunteer takes the guest, and is deleted after that day.
type PlanCopied struct {
	Org    string `cbor:"1,keyasint"` // the guest's
	About  ID     `cbor:"2,keyasint"` // the booking or pairing
	Guest  ID     `cbor:"3,keyasint"`
	Reader ID     `cbor:"4,keyasint"`

	TurnEnds  Instant         `cbor:"5,keyasint,omitzero"`  // for a host who is asked in a search
	Elsewhere bool            `cbor:"6,keyasint,omitzero"`  // the guest has another bed first, so the landing does not matter
	Pickups   []PickupRequest `cbor:"7,keyasint,omitempty"` // the newest first

	TurnHours  int     `cbor:"8,keyasint,omitzero"`  // for a volunteer who is asked in a search
	Redirected Instant `cbor:"9,keyasint,omitzero"`  // when another bed became the destination
	GoingUntil Instant `cbor:"10,keyasint,omitzero"` // when the destination or the other bed lapses, unless it is confirmed
}

// PickupRequest is what a host may be shown of one request to meet her guest. Her computer chooses among them, because
// the driver depends on the time and on stops, and neither changes a copy.
type PickupRequest struct {
	Driver     ID      `cbor:"1,keyasint,omitzero"` // zero for someone who can no longer be the driver
	Accepted   bool    `cbor:"2,keyasint,omitzero"`
	AskedUntil Instant `cbor:"3,keyasint,omitzero"` // for someone who had accepted, and is being asked again
	Stopped    Instant `cbor:"4,keyasint,omitzero"` // when they stopped, or the lead took it back
	Away       bool    `cbor:"5,keyasint,omitzero"` // on the day of the landing
	Mistimed   bool    `cbor:"6,keyasint,omitzero"` // they agreed to another time or airport
}

// Kind implements [Fact].
func (PlanCopied) Kind() string { return "plan.copied" }

// Version implements [Fact].
func (PlanCopied) Version() uint { return 1 }

// OwnerOrg returns the guest's organisation.
func (f *PlanCopied) OwnerOrg() string { return f.Org }

// Valid requires the agreement, its guest and its reader. All the values may be zero.
func (f *PlanCopied) Valid(Date) bool {
	const mostHours = 24 * 366
	return f.Org != "" && !f.About.IsZero() && !f.Guest.IsZero() && !f.Reader.IsZero() && f.TurnHours >= 0 && f.TurnHours <= mostHours
}

// LeadsCopied is a statement of which leads and coordinators a volunteer's computer may seal a report about one match to.
type LeadsCopied struct {
	Org     string `cbor:"1,keyasint"` // the guest's
	Pairing ID     `cbor:"2,keyasint"`
	Leads   []ID   `cbor:"3,keyasint,omitempty"`
}

// Kind implements [Fact].
func (LeadsCopied) Kind() string { return "leads.copied" }

// Version implements [Fact].
func (LeadsCopied) Version() uint { return 1 }

// OwnerOrg returns the guest's organisation.
func (f *LeadsCopied) OwnerOrg() string { return f.Org }

// Valid requires the organisation and the match. There may be no leads.
func (f *LeadsCopied) Valid(Date) bool { return f.Org != "" && !f.Pairing.IsZero() }
