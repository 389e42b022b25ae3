package command

import "settle.example/settle/marketplace/core"

// Lookups is the store, as a feature's rules see it during one query. Each feature adds the lookups of its own rows.
// They decide nothing, and may return more rows than are needed.
//
// A lookup that fails returns zero. The store keeps the first failure and then discards the whole answer, so a rule
// needs no check after each step.
type Lookups interface {
	View() View
	// Keep adds a failure of the view, or of another rule. It ignores nil.
	Keep(error)

	PersonName(person core.ID) string
	OrgName(code string) string
	// Booking returns nil twice if the booking is not here.
	Booking(booking core.ID) (*core.Room, *core.Booking)
}

// Desk is who is asking, and when.
type Desk struct {
	View  View
	Sys   *core.System
	Me    core.Actor
	Now   core.Instant
	Today core.Date
}

// DeskOf reads them from a view.
func DeskOf(v View) Desk {
	now := core.InstantOf(v.Now())
	return Desk{View: v, Sys: v.System(), Me: v.Actor(), Now: now, Today: now.Date()}
}

// ActsFor reports whether the user acts for an organisation today, directly or through its successor.
func (d *Desk) ActsFor(org string) bool { return d.Sys.ActsFor(d.Me, org, d.Today) }

// IsMe is false for a zero ID, even on a computer that has no user.
func (d *Desk) IsMe(person core.ID) bool { return !person.IsZero() && person == d.Me.Person }

// CodesOf returns the codes that mean the same organisation as code today.
func (d *Desk) CodesOf(code string) []string { return OrgCodes(d.Sys, code, d.Today) }
