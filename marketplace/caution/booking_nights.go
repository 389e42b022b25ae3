package caution

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// eachPlan calls check with each guest of a booking and all their beds.
func (c *checker) eachPlan(b *core.Booking, check func(*core.Arrival, []command.PlannedBed)) error {
	for _, guest := range b.Guests() {
		a, err := c.Arrival(guest)
		if err != nil {
			return err
		}
		beds, err := c.Index().BedsOf(guest)
		if err != nil {
			return err
		}
		check(a, beds)
	}
	return nil
}

func (c *checker) gaps(a *core.Arrival, beds []command.PlannedBed) []command.Gap {
	return slices.DeleteFunc(arrivals.GapsOf(a, beds, nil), func(g command.Gap) bool { return !g.Holds.Has(c.now()) })
}

// movedLanding warns of a booking that no longer matches the flight.
func (c *checker) movedLanding(b *core.Booking, a *core.Arrival, beds []command.PlannedBed) {
	for _, g := range c.gaps(a, beds) {
		switch lands := a.Facts.At.Date(); {
		case g.About != b.ID || g.Cause != command.CauseMoved:
		case b.ID == unsaved && lands < c.today() && lands < b.Dates.From:
			c.add(Acknowledge, "The guest was due to arrive on "+lands.Long()+". If they already live in this room, "+
				"change the first night to the day that they moved in.")
		default:
			c.add(Acknowledge, "The guest arrives on "+a.Facts.At.Date().Long()+", and this booking does not match the nights that they need. "+
				"Change its dates, or arrange any other nights separately.")
		}
	}
}

// changedNights tells a lead what new dates would do to the guests' plans.
func (c *checker) changedNights(b *core.Booking, dates core.Range) error {
	return c.eachPlan(b, func(a *core.Arrival, beds []command.PlannedBed) {
		for i := range beds {
			if beds[i].Booking == b.ID {
				beds[i].Dates = dates
			}
		}
		for _, g := range c.gaps(a, beds) {
			if nights := g.Ahead(c.today()); g.Kind == core.GapBed && nights.Overlaps(b.Dates) && !nights.Overlaps(dates) {
				c.add(Read, "With these dates, the guest will have no bed from "+nights.String()+".")
			}
		}
		if home := a.HomeDuring(dates); home.Nights() > 0 && dates.To > b.Dates.To {
			c.add(Read, "The guest has their own home from "+home.From.Long()+". Check that they need the extra nights.")
		}
	})
}
