package catchup

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// findHomes never guesses where the guest is, because "not safe" stops the host that it is saved against.
func (c *Call) findHomes(caller core.ID) {
	stays := c.Journey.Stays()
	open := c.openHomes(stays)
	own := slices.IndexFunc(open, func(b arrivals.JourneyBed) bool { return b.Host == caller && c.coversTonight(b) })
	isOutside := c.Journey.HasBedOutside()
	switch {
	case own >= 0: // the question would show a host that the guest in their house has somewhere else to go
		c.askAbout(open[own])
	case len(open) == 1 && c.hasBegun(open[0]) && !isOutside:
		c.askAbout(open[0])
		c.StillThere = c.mayHaveLeft(open[0])
	case len(open) > 0:
		elsewhere := *c
		for _, stay := range open {
			there := elsewhere
			there.askAbout(stay)
			there.Leaving = false // they have just said that they are there
			c.Homes = append(c.Homes, &there)
		}
		c.Homes = append(c.Homes, &elsewhere)
	case len(stays) > 0 && !isOutside:
		c.askAbout(stays[len(stays)-1])
	}
}

func isOpen(b arrivals.JourneyBed) bool {
	return b.State.In(core.StateConfirmed, core.StateArrived)
}

// openHomes returns one open booking for each home: the last to begin, or else the first to come.
func (c *Call) openHomes(stays []arrivals.JourneyBed) (homes []arrivals.JourneyBed) {
	for _, b := range stays {
		same := slices.IndexFunc(homes, func(h arrivals.JourneyBed) bool { return cmp.Or(h.Home, h.Room) == cmp.Or(b.Home, b.Room) })
		switch {
		case !isOpen(b):
		case same < 0:
			homes = append(homes, b)
		case c.hasBegun(b):
			homes[same] = b
		}
	}
	slices.SortStableFunc(homes, func(x, y arrivals.JourneyBed) int { return cmp.Compare(y.ArrivedOn, x.ArrivedOn) })
	return homes
}

func (c *Call) hasBegun(b arrivals.JourneyBed) bool {
	return !b.ArrivedOn.IsZero() || b.Dates.From <= c.Journey.Today && b.Dates.To > guests.NightOf(c.Journey.Lands)
}

func (c *Call) coversTonight(b arrivals.JourneyBed) bool {
	return c.hasBegun(b) && b.Dates.To > c.Journey.Today
}

// mayHaveLeft reports whether a later call should ask if a stay is still under way.
func (c *Call) mayHaveLeft(b arrivals.JourneyBed) bool {
	return c.Step != First && isOpen(b) && c.coversTonight(b)
}

func (c *Call) askAbout(stay arrivals.JourneyBed) {
	c.Stay, c.Planned = stay, arrivals.FirstNightFor(stay.Dates, c.Journey)
	c.FirstNight = cmp.Or(c.Stay.ArrivedOn, c.Planned.On)
	if !isOpen(stay) || !c.hasBegun(stay) {
		return
	}
	staysOn := slices.ContainsFunc(c.Journey.Beds(), func(next arrivals.JourneyBed) bool {
		return next.Room == stay.Room && next.Dates.From == stay.Dates.To
	})
	c.MovingIn = stay.ArrivedOn.IsZero()
	c.RightToRent = stay.InHome && !stay.RightToRent
	// A host who is stopped must not hear of a departure too soon, and one guest cannot answer for a shared room.
	c.Leaving = stay.Dates.To <= c.Journey.Today && !staysOn && !stay.Stopped && !stay.Shared
}

// Bookings finds a booking's row, which is zero if there is none.
type Bookings func(core.ID) bookings.BookingRow

// BookingsOf looks among one guest's bookings.
func BookingsOf(guest *arrivals.ArrivalDetail) Bookings {
	return func(id core.ID) bookings.BookingRow {
		for _, b := range guest.Bookings {
			if b.Booking == id {
				return b
			}
		}
		return bookings.BookingRow{}
	}
}

// Where returns words such as "with Priya Nair" for the stay that the call asks about.
func (c *Call) Where(booking Bookings) string { return Where(booking(c.Stay.Booking)) }

// Where is [Call.Where] for any stay.
func Where(row bookings.BookingRow) string {
	if row.HostName == "" {
		return "in “" + row.RoomTitle + "”"
	}
	return "with " + row.HostName
}

// HomeNames names each of [Call.Homes]. It adds the dates to names that are alike.
func (c *Call) HomeNames(booking Bookings) (names []string) {
	count := map[string]int{}
	for _, home := range c.Homes {
		name := "Somewhere else"
		if !home.Stay.Booking.IsZero() {
			row := booking(home.Stay.Booking)
			name = cmp.Or(row.HostName, row.RoomTitle)
		}
		names = append(names, name)
		count[name]++
	}
	for i, name := range names {
		if count[name] > 1 {
			names[i] += ", " + c.Homes[i].Stay.Dates.String()
		}
	}
	return names
}

// Advice takes the place of the questions about feeling safe with a host and still living there, if the caller cannot record them.
func (c *Call) Advice() string {
	if c.TellLead {
		return strings.TrimSpace(c.safetyAdvice() + " If they have moved, tell their lead.")
	}
	return c.safetyAdvice()
}

func (c *Call) safetyAdvice() string {
	switch {
	case c.OwnGuest:
		return "You are their host, so someone else should phone them and ask whether they feel safe."
	case c.Stay.Booking.IsZero() && len(c.Homes) == 0:
		return "Ask whether they feel safe where they are. If not, find them another bed for tonight."
	}
	return ""
}
