package core

import "slices"

// Commute is how someone without a car gets from a room to a workplace. Package rooms has the codes for By.
type Commute struct {
	Site    string `cbor:"1,keyasint"`
	By      string `cbor:"2,keyasint,omitempty"` // empty withdraws the answer
	Minutes int    `cbor:"3,keyasint,omitzero"`
}

// CommuteStated replaces a room's answer for one workplace. It is attached to its room.
type CommuteStated struct {
	Room    ID      `cbor:"1,keyasint"`
	Outcode string  `cbor:"2,keyasint"` // so that an answer about the host's old home does not count
	Commute Commute `cbor:"3,keyasint"`
}

// Record implements [Attached].
func (f *CommuteStated) Record() ID { return f.Room }

// Kind implements [Fact].
func (CommuteStated) Kind() string { return "room.commute" }

// Version implements [Fact].
func (CommuteStated) Version() uint { return 1 }

const maxCommutes = 20

// MayStateCommute includes every lead, because it is the guest's lead who looks up the journey to their hospital.
func (r *Room) MayStateCommute(a Actor) bool {
	return a.Roles.Has(RoleLead|RoleCoordinator) || !a.Person.IsZero() && (a.Person == r.Facts.Host || a.Person == r.Owner)
}

func (r *Room) stateCommute(actor Actor, fact *CommuteStated) (Outcome, string) {
	const day = 24 * 60
	c := fact.Commute
	switch {
	case !boundedCode(c.Site, MaxShortCode), c.By != "" && !validKey(c.By), c.Minutes < 0, c.Minutes > day:
		return Void, "invalid"
	case !r.MayStateCommute(actor):
		return Void, "not_allowed"
	case fact.Outcode != r.Facts.Outcode:
		return Applied, ""
	}
	// Bookings keep the old list.
	r.Commutes = slices.DeleteFunc(slices.Clone(r.Commutes), func(old Commute) bool { return old.Site == c.Site })
	if c.By != "" {
		r.Commutes = newest(append(r.Commutes, c), maxCommutes)
	}
	return Applied, ""
}
