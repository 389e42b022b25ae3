package roster

import (
	"cmp"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Stay is a guest's present stay with its name and price, as far as the reader may know them.
type Stay struct {
	arrivals.PresentStay
	HostName, Room string
	Week           core.Pence        // for the whole room, on the first of its nights from tonight
	Place          guests.OtherPlace // outside Settle
}

// ShownStay returns the stay that a list gives. It is zero if the person lacks a bed before then, which matters more.
func (p *Person) ShownStay() Stay {
	stay := p.Private.Stay
	isSettledUntilLater := p.BedFrom > stay.Nights.From && (stay.When == arrivals.StayTonight || stay.When == arrivals.StayLater)
	if p.Ready[arrivals.WantBed].State == arrivals.ProvisionMissing && !isSettledUntilLater {
		return Stay{}
	}
	return stay
}

// Name says where the stay is. It is empty for a finished stay that came from a list.
func (s Stay) Name() string {
	switch {
	case s.HostName != "":
		return "With " + s.HostName
	case !s.Outside.IsZero():
		return s.Place.Name()
	}
	return cmp.Or(s.Room, s.KindOfPlace())
}

// KindOfPlace is [Stay.Name] for someone who must not be able to find the guest.
func (s Stay) KindOfPlace() string {
	switch {
	case s.OwnHome:
		return "Own home"
	case !s.Outside.IsZero():
		return s.Place.Kind.Label()
	case !s.Booking.IsZero():
		return "Booked room"
	}
	return ""
}

// Rent returns the price, and whether that is for "a week" or "a night". It is zero if the guest has left.
func (s Stay) Rent() (amount core.Pence, per string) {
	switch {
	case s.When == arrivals.StayLeft:
		return 0, ""
	case s.Week > 0:
		return s.Week, "a week"
	case s.Place.Night > 0:
		return s.Place.Night, "a night"
	}
	return 0, ""
}

// weeklyRent lets a hotel be compared with a room.
func (s Stay) weeklyRent() core.Pence {
	if amount, _ := s.Rent(); amount == 0 {
		return 0
	}
	return s.Week + 7*s.Place.Night
}

// WeekOn returns a booking's rent on a night, which differs from its latest if a new rent has yet to begin.
func WeekOn(b *core.Booking, night core.Date) core.Pence {
	for _, earlier := range b.Earlier {
		if night < earlier.Until {
			return earlier.Week
		}
	}
	return b.Week
}

// OutsideStay is nights that a guest spends in one place outside Settle.
type OutsideStay struct {
	guests.OtherPlace
	Arrival core.ID
	Guest   string
	Nights  core.Range
}

// OutsideFilter chooses stays outside Settle.
type OutsideFilter struct {
	Nights core.Range // that they overlap
	Org    string     // see [Filter]
	Text   string     // in the name of the guest or place
}
