package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// StayTime says how a stay relates to tonight. Scripts read the values.
type StayTime string

// The times.
const (
	StayTonight StayTime = "tonight"
	StayLater   StayTime = "later"
	StayDue     StayTime = "due_to_leave" // its nights are over, but nobody has recorded that the guest left
	StayLeft    StayTime = "left"
)

// PresentStay is where a guest sleeps tonight. Without such a bed it is their next one, or else their last.
// It is zero if they have none.
type PresentStay struct {
	When   StayTime
	Nights core.Range // To is zero in their own home

	Booking, Host core.ID  // for a room in Settle
	Shared        bool     // with other guests
	Outside       core.Ref // for a hotel or the like
	OwnHome       bool
}

// PresentStay picks one of the plan's [GuestPlan.Runs] for a list.
func (p *GuestPlan) PresentStay() PresentStay {
	tonight := p.now.Date()
	runs := slices.DeleteFunc(p.agreedRuns(), func(r Run) bool { return !p.isUsed(r) })
	if len(runs) == 0 {
		return PresentStay{}
	}

	next := slices.IndexFunc(runs, func(r Run) bool { return r.Nights.To > tonight })
	if next >= 0 && runs[next].Nights.From <= tonight {
		return stayFrom(runs[next:], StayTonight)
	}

	past := runs
	if next >= 0 {
		past = runs[:next]
	}
	var last Run
	if len(past) > 0 {
		last = past[len(past)-1]
	}
	switch {
	case last.Bed != nil && last.Bed.Stopped: // they are not due to leave, and have not left, but need another bed
		return PresentStay{}
	case mayStillBeThere(last, tonight):
		return stayFrom([]Run{last}, StayDue)
	case next >= 0:
		return stayFrom(runs[next:], StayLater)
	}
	return stayFrom([]Run{last}, StayLeft)
}

// isUsed leaves out nights without a bed, and what was only planned for someone whose record is now closed.
func (p *GuestPlan) isUsed(r Run) bool {
	isOver := r.Nights.To <= p.now.Date()
	hasMovedIn := r.Bed != nil && !r.Bed.ArrivedOn.IsZero()
	wasOnlyPlanned := p.arrival.Closed && !isOver && !hasMovedIn
	return r.HasBed() && !wasOnlyPlanned
}

// mayStillBeThere is for a run that is over. A departure from a room is recorded, and one from a hotel is not.
func mayStillBeThere(r Run, today core.Date) bool {
	if r.Bed != nil {
		return r.Bed.LeftOn.IsZero() && r.Bed.State.In(core.StateConfirmed, core.StateArrived)
	}
	return r.Outside != nil && r.Nights.To == today
}

// stayFrom describes the first of some runs. It lasts through any confirmed bookings that follow with the same host.
func stayFrom(runs []Run, when StayTime) PresentStay {
	first := runs[0]
	stay := PresentStay{When: when, Nights: first.Nights}
	switch {
	case first.OwnHome:
		stay.OwnHome = true
		stay.Nights.To = 0
	case first.Outside != nil:
		stay.Outside = first.Outside.Said
	case first.Bed != nil:
		stay.Booking = first.Bed.Booking
		stay.Host = first.Bed.Host
		stay.Shared = first.Bed.Shared
	}

	for _, r := range runs[1:] {
		if r.Nights.From != stay.Nights.To || !staysOn(first.Bed, r.Bed) {
			break
		}
		stay.Nights.To = r.Nights.To
	}
	return stay
}

func staysOn(bed, next *JourneyBed) bool {
	if bed == nil || next == nil || next.State == core.StateAccepted {
		return false
	}
	hasSameHost := !bed.Host.IsZero() && next.Host == bed.Host
	return hasSameHost || next.Room == bed.Room
}

// ListedStay is [GuestPlan.PresentStay] for a reader who may be told. See [Providers].
func (j *Journey) ListedStay() PresentStay {
	if !j.Providers.MayName {
		return PresentStay{}
	}
	return j.plan.PresentStay()
}

// ListedStaysOutside returns the runs in hotels and the like that overlap some nights, for a lead who may be told.
func (j *Journey) ListedStaysOutside(nights core.Range) []Run {
	if !j.Providers.MayName || !j.Leads {
		return nil
	}
	return slices.DeleteFunc(j.plan.agreedRuns(), func(r Run) bool {
		isOutside := r.Outside != nil && !r.OwnHome
		return !isOutside || !j.plan.isUsed(r) || !r.Nights.Overlaps(nights)
	})
}
