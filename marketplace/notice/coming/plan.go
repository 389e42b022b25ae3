// Package coming says what a host or volunteer has agreed to do next, and what has changed since.
//
// A plan only has what its reader may see. Anything else is "not known yet", or "waiting" if a lead's computer has
// still to send it.
package coming

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
)

// Source is the store.
type Source interface {
	// Plan returns the described plan of a booking, for those who manage it, or of one-off help, for its volunteer.
	Plan(ctx context.Context, id core.ID) (Plan, error)
}

// Plan is a booking, one-off help or the landing of a buddy's guest. Its texts are added only when they are needed.
type Plan struct {
	ID       core.ID
	Person   core.ID // the host or volunteer
	GuestOrg string
	State    State
	Agreed   core.Instant // when they accepted; zero until then
	Guests   []Guest

	Room                  core.ID // zero for help
	Dates, AgreedDates    core.Range
	Week, AgreedWeek      core.Pence
	Help                  core.OfferKind
	Offer                 core.ID
	Meeting               core.Instant // as the volunteer agreed
	Lead                  core.ID      // zero if they have left
	LeadChanged           core.Instant // since Agreed
	LeadPhoneIn           core.Ref     // the entry that holds their number
	RoomTitle, Going      string       // Going is where a driver takes the guest
	LeadName, LeadOrgName string
	LeadPhone             Detail
	OutOfHours            string // of the guests' trust
	Pays                  []string
	Stay                  *payment.Stay `json:"-"`
	ToDo                  []Line        `json:"-"` // if the reader is the host

	FirstNight bookings.FirstNight `json:"-"` // may be zero, unless the guests land late

	Untold *AsBooked `json:"-"` // if the reader is the host, and no lead has told them that a guest left early
}

// AsBooked is a stay as it was before its latest early departure.
type AsBooked struct {
	Names  []string
	Payers []payment.Row
	Terms  payment.Rows
}

// State is how firm a plan is.
type State uint8

// The states.
const (
	Over      State = iota
	Asked           // and not answered
	Accepted        // and not confirmed
	Confirmed       // and not started
	Started
	Cancelled // after it was accepted
)

// Guest is one person in a plan.
type Guest struct {
	Arrival core.ID
	Name    string
	Closed  bool         // their record is, so they may not come
	Lands   core.Instant // zero if the landing does not affect this plan
	Airport string
	Moved   core.Instant // when the landing changed, if that was since the plan was agreed

	Earlier       core.Instant // for a host: the landing when they accepted, if it is known and was another time
	Flight, Phone Detail
	Terminal      string
	Pickup        Pickup // for a host, once the booking is confirmed

	NameCorrected bool // since the host was asked

	Pairing          core.ID // their own, because one plan covers a whole outing
	Email, ContactBy string  // for a volunteer who has accepted

	// These are for a driver.
	People     int // with their family, if there is more than one
	NewAirport bool
	Redirected core.Instant // when their bed changed, if that was since the pickup was agreed
}

// Detail is an encrypted text.
type Detail struct {
	Text    string
	Waiting bool // it may exist, but has not reached this computer
	Private bool // the reader is not meant to have it
}

// Pickup is how a guest gets from the airport.
type Pickup struct {
	Driver   string
	DriverID core.ID      `json:"-"`
	Awaited  bool         `json:"-"` // this computer has not been told yet
	InDoubt  bool         // the driver agreed to another time, is being asked again, or is away
	Arranged bool         // outside Settle
	Changed  core.Instant // when an earlier driver stopped
}

const (
	hour = 3600
	day  = 24 * hour

	// afterLanding is how long a plan stays in view while the guest gets through the airport.
	afterLanding = 4 * hour
	// newFor is how long a change counts as a task. The plan shows it for longer.
	newFor = 3 * day
)

// IsStay reports whether the plan is a booking.
func (p *Plan) IsStay() bool { return !p.Room.IsZero() }

// Time returns when one-off help is needed. A pickup follows the landing.
func (p *Plan) Time() core.Instant {
	if len(p.Guests) > 0 && !p.Guests[0].Moved.IsZero() {
		return p.Guests[0].Lands
	}
	return p.Meeting
}

// Day returns the day on which the host or volunteer is needed. A host expects the first guest who lands, but nobody
// before the first night.
func (p *Plan) Day() core.Date {
	if !p.IsStay() {
		return p.Time().Date()
	}
	var first core.Date
	for _, g := range p.Guests {
		night := p.Dates.From
		if !g.Lands.IsZero() && !p.misses(g) {
			night = max(night, guests.NightOf(g.Lands))
		}
		first = min(cmp.Or(first, night), night)
	}
	return cmp.Or(first, p.Dates.From)
}

// misses reports whether a guest lands after the last booked night.
func (p *Plan) misses(g Guest) bool {
	return p.IsStay() && !g.Lands.IsZero() && guests.NightOf(g.Lands) >= p.Dates.To
}

// InDoubt reports whether none of the guests is expected any more, although the plan has not been cancelled.
func (p *Plan) InDoubt() bool {
	return !slices.ContainsFunc(p.Guests, func(g Guest) bool { return !g.Closed && !p.misses(g) })
}

// Starts returns the time by which plans are ordered. Without a known time, it is the end of the day.
func (p *Plan) Starts() core.Instant {
	if !p.IsStay() {
		return p.Help.Latest(p.Time())
	}
	var first core.Instant
	for _, g := range p.Guests {
		if at := core.LandedBy(g.Lands); !g.Lands.IsZero() && guests.NightOf(g.Lands) == p.Day() {
			first = min(cmp.Or(first, at), at)
		}
	}
	return cmp.Or(first, core.LandedBy(core.LandingOn(p.Day())))
}

// isAhead reports whether the plan is still to happen, or is happening now.
func (p *Plan) isAhead(now core.Instant) bool {
	if p.State != Accepted && p.State != Confirmed && p.State != Cancelled {
		return false
	}
	return p.IsStay() && p.Day() >= now.Date() || now <= p.Starts()+afterLanding
}

// IsUnderWay reports whether the time of one-off help has come, both as it was agreed and as it is now.
func (p *Plan) IsUnderWay(now core.Instant) bool {
	return !p.IsStay() && now > max(p.Starts(), p.Help.Latest(p.Meeting))
}

// IsClose reports whether a firm plan is for today or tomorrow.
func (p *Plan) IsClose(now core.Instant) bool {
	begun := !p.IsStay() && now > p.Starts()
	return p.State == Confirmed && p.isAhead(now) && !begun && p.Day() <= now.Date()+1
}

// JustChanged reports whether someone else has changed the plan in the last few days.
func (p *Plan) JustChanged(now core.Instant) bool {
	last := p.LeadChanged
	for _, g := range p.Guests {
		last = max(last, g.Moved, g.Pickup.Changed, g.Redirected)
	}
	return p.State != Cancelled && last > now-newFor
}

// Ahead returns the plans that are still to happen, the soonest first.
func Ahead(all []Plan, now core.Instant) []Plan {
	all = slices.DeleteFunc(slices.Clone(all), func(p Plan) bool { return !p.isAhead(now) })
	slices.SortFunc(all, func(x, y Plan) int {
		return cmp.Or(cmp.Compare(x.Starts(), y.Starts()), slices.Compare(x.ID[:], y.ID[:]))
	})
	return all
}
