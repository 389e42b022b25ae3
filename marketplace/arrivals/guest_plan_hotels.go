package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
)

// HotelCounter adds up the nights that guests have slept in hotels.
type HotelCounter struct {
	nights.Hotels
	Filter nights.Filter
	Open   core.Opener
	// WasSealed reports whether an entry ever had sealed details, even if they have since been erased.
	WasSealed func(core.Ref) (bool, error)
}

// Add counts one guest.
func (c *HotelCounter) Add(p *GuestPlan) error {
	a := p.arrival
	isNotAPerson := !a.JoinedTo.IsZero() || a.Closed && a.Reason == core.ReasonAddedByMistake
	if isNotAPerson {
		return nil
	}
	stays, err := guests.OtherStaysOf(a, c.Open)
	if err != nil {
		return err
	}

	slept := p.sleptOutside(c.Filter.Before(p.now.Date()))
	for _, stay := range stays {
		if err := c.addStay(stay, slept[stay.Said]); err != nil {
			return err
		}
	}
	return nil
}

func (c *HotelCounter) addStay(stay guests.OtherStay, slept int) error {
	switch {
	case slept == 0, stay.Kind == guests.Family:
	case stay.Kind == guests.Hotel:
		c.Nights += slept
		c.Cost += core.Pence(slept) * stay.Night
		if stay.Night == 0 {
			c.Unpriced += slept
		}
	default:
		wasSealed, err := c.WasSealed(stay.Said)
		if err != nil {
			return err
		}
		if wasSealed && stay.OtherPlace == (guests.OtherPlace{}) {
			c.Unreadable++
		} else {
			c.NoKind++
		}
	}
	return nil
}

// sleptOutside counts the nights of a period that the guest spent in each bed outside Settle.
func (p *GuestPlan) sleptOutside(period core.Range) map[core.Ref]int {
	a := p.arrival
	if a.Closed && a.Reason == core.ReasonArrivalCancelled { // nobody removes the hotel of someone who is not coming
		period.To = min(period.To, a.LastClosed.Instant().Date())
	}

	slept := map[core.Ref]int{}
	for _, run := range p.fromMovingIn().Runs() {
		if run.Outside == nil {
			continue
		}
		spent := run.Nights.Clip(period)
		if flightMovedSince := a.LandsSince > run.Outside.At && !a.InUK(); flightMovedSince {
			spent.From = max(spent.From, guests.NightOf(a.Facts.At))
		}
		slept[run.Outside.Said] += max(0, spent.Nights())
	}
	return slept
}

// fromMovingIn returns the plan without the nights on which a room waited for its guest, who may have been in a hotel.
func (p *GuestPlan) fromMovingIn() *GuestPlan {
	plan := *p
	plan.beds = slices.Clone(p.beds)
	for i, b := range plan.beds {
		plan.beds[i].Dates.From = max(b.Dates.From, b.ArrivedOn)
	}
	return &plan
}
