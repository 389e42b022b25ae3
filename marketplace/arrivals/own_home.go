package arrivals

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// needOf is the only place that decides which nights a guest needs.
func needOf(a *core.Arrival, beds []command.PlannedBed) guests.BedNeed {
	n := guests.BedNeed{Wanted: a.Facts.Wanted(), HomeFrom: a.Housing.From, LostFrom: a.Housing.LostFrom}
	for _, b := range beds {
		// A stay that is under way says how long a bed is needed, whatever the record says. If the record has no number
		// of nights, so does a booking that the guest has lost.
		lost := b.State == core.StateEndedEarly || b.IsTakenAway() && b.Dates.Overlaps(a.Facts.Stay())
		if b.State == core.StateArrived && b.Out != command.CauseNone || a.Facts.Nights == 0 && lost {
			n.Wanted.To = max(n.Wanted.To, b.Dates.To)
		}
		switch from := b.GivenUpForHome(); {
		case from.IsZero():
		case a.Housing.LookingAt > cmp.Or(b.Ended, core.StartOf(b.LeftOn+1)):
			n.LostFrom = max(n.LostFrom, from)
		default:
			n.HomeFrom = min(cmp.Or(n.HomeFrom, core.MaxDate), from)
		}
	}
	if slices.ContainsFunc(beds, func(b command.PlannedBed) bool { return b.State == core.StateArrived && b.ArrivedOn >= n.HomeFrom }) {
		n.HomeFrom = 0 // they have needed a room since
	}
	if !n.LostFrom.IsZero() {
		n.Wanted.From = max(n.Wanted.From, a.Housing.LookingAt.Date())
		n.LostFrom = max(n.LostFrom, n.Wanted.From)
		if n.LostFrom >= n.Wanted.To {
			n.Wanted.To = n.LostFrom + core.UsualNights
		}
	}
	if !n.HomeFrom.IsZero() {
		n.Wanted.To = min(max(n.Wanted.To, a.Facts.Stay().To), n.HomeFrom)
	}
	return n
}

// RecordOwnHome records that someone needs no bed beyond any that is confirmed, and no next home. Their support
// continues.
type RecordOwnHome struct{ Arrival core.ID }

// Decide implements [command.Command].
func (c RecordOwnHome) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	home := a.Journey.Home
	home.State, home.From = core.HomeNotNeeded, a.Facts.Wanted().From
	today := core.DateOf(v.Now())
	if today > home.From+guests.BedBehind { // earlier nights are no longer a gap, and may have been spent with a host
		home.From = min(today, max(home.From, cmp.Or(a.Housing.From, today)))
	}
	for from := today; ; {
		id, err := v.BookedElsewhere(a.ID, core.Range{From: from, To: core.MaxDate}, core.ID{})
		if err != nil {
			return nil, err
		}
		if id.IsZero() {
			break
		}
		_, b, err := bookings.BookingOf(v, id)
		if err != nil {
			return nil, err
		}
		if b.State != core.StateAccepted { // otherwise, a task asks whether the room is still wanted
			home.State, home.From = core.HomeFound, b.Dates.To
		}
		if b.Dates.To <= from {
			break
		}
		from = b.Dates.To
	}
	return PlanNextHome{Arrival: a.ID, Home: home}.Decide(v)
}
