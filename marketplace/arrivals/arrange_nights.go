package arrivals

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// nightsToArrange completes the dates of a bed outside Settle. typed may lack either.
func nightsToArrange(v command.View, a *core.Arrival, typed core.Range) (core.Range, error) {
	wanted := a.DaysToArrange(core.GapBed)
	if n := needOf(a, nil); wanted.To <= n.LostFrom && n.LostFrom < n.Wanted.To {
		wanted = core.Range{From: n.LostFrom, To: n.Wanted.To}
	}
	beds, err := v.Index().BedsOf(a.ID)
	if err != nil {
		return core.Range{}, err
	}
	nights := afterRooms(a, beds, wanted, core.DateOf(v.Now()))
	if isEarlierBed := !typed.To.IsZero() && typed.To <= nights.From; isEarlierBed {
		nights = wanted
	}
	return core.Range{From: cmp.Or(typed.From, nights.From), To: cmp.Or(typed.To, nights.To)}, nil
}

// afterRooms leaves out the nights that a guest has spent in a room, or the bed would look like one that they left for it.
func afterRooms(a *core.Arrival, beds []command.PlannedBed, nights core.Range, today core.Date) core.Range {
	var movedIn core.Date
	for _, b := range beds {
		firstNight := cmp.Or(b.ArrivedOn, max(b.Dates.From, guests.NightOf(a.Facts.At)))
		mayHaveMovedIn := b.State == core.StateConfirmed && firstNight < today
		if b.ArrivedOn.IsZero() && !mayHaveMovedIn {
			continue
		}
		movedIn = max(movedIn, firstNight)
		nights.From = max(nights.From, cmp.Or(b.FirstLeft, b.LeftOn, today))
		nights.To = max(nights.To, today+1)
		if b.LeftOn.IsZero() {
			nights.From = min(nights.From, today) // even if their landing is recorded as later
			nights.To = max(nights.To, b.Dates.To)
		}
	}
	for _, x := range a.Arranged {
		isSameBed := x.Gap == core.GapBed && x.Days.From > movedIn && x.Days.From <= nights.From && x.Days.To == nights.To
		if !movedIn.IsZero() && isSameBed { // as when its address is added on a later day
			return x.Days
		}
	}
	return nights
}
