package marketplace

import (
	"cmp"
	"slices"
)

// Label describes it for the user.
func (a Arrangement) Label() string {
	switch a.Gap {
	case GapBed:
		return "A bed has been arranged from " + a.Days.String()
	case GapPickup:
		return "Travel from the airport has been arranged for " + a.Days.From.Long()
	default:
		return "The booking dates are correct for a flight landing on " + a.Days.From.Long()
	}
}

// ArrangedFor reports whether an arrangement covers a kind of gap for the current landing.
func (a *Arrival) ArrangedFor(kind GapKind) bool {
	days := a.daysOf(kind)
	return slices.ContainsFunc(a.Arranged, func(x Arrangement) bool { return x.Gap == kind && x.Days.Overlaps(days) })
}

// outdatesTaxi reports whether the landing has changed since transport was last arranged outside Settle.
func (a *Arrival) outdatesTaxi() bool {
	return !a.taxiDay().IsZero() && (!a.ArrangedFor(GapPickup) || a.taxiSince < max(a.LandsSince, a.AirportSince))
}

// taxiDay returns the day of the landing that such transport was last arranged for, or zero.
func (a *Arrival) taxiDay() (day Date) {
	for _, x := range a.Arranged {
		if x.Gap == GapPickup {
			day = x.Days.From
		}
	}
	return day
}

func (a *Arrival) daysOf(kind GapKind) Range {
	if kind == GapBed {
		return a.Facts.Wanted()
	}
	return Range{a.Facts.At.Date(), a.Facts.At.Date() + 1}
}

// Arrange says that something which an arrival lacks is taken care of outside Settle.
type Arrange struct {
	Arrival ID
	Gap     GapKind // GapBed, GapPickup or GapAstray
	Nights  Range   // for a bed; a zero end defaults to that of the nights wanted

	Address string // of a bed, with any phone number. It is sealed to the arrival's leads; empty keeps the present one
}

// Decide implements [Command].
func (c Arrange) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	step, days := gapSteps[c.Gap], a.daysOf(c.Gap)
	if step == "" {
		return nil, Errorf(Invalid, "Choose what you want to mark as arranged. You can choose the bed, the pickup or the dates.")
	}
	if c.Gap == GapBed {
		if n := needOf(a, nil); days.To <= n.lostFrom && n.lostFrom < n.wanted.To {
			days = Range{n.lostFrom, n.wanted.To}
		}
		if days, err = a.afterStoppedStay(v, days); err != nil {
			return nil, err
		}
		days = Range{cmp.Or(c.Nights.From, days.From), cmp.Or(c.Nights.To, days.To)}
	}
	if err := checkDates(days); err != nil {
		return nil, err
	}
	fields, err := tidyAll(fieldText{"address", c.Address, MaxProse, FieldAddress})
	same := slices.IndexFunc(a.Arranged, func(x Arrangement) bool { return x.Gap == c.Gap && x.Days == days })
	again := c.Gap == GapPickup && a.outdatesTaxi()
	if err != nil || same >= 0 && len(fields) == 0 && !again {
		return nil, err
	}
	drafts, err := a.sealAnew(v, &ArrivalStep{Arrival: a.ID, Step: step, State: StepNotNeeded, Days: days}, fields)
	for i, x := range a.Arranged {
		if i == same || c.Gap == GapPickup && x.Gap == GapPickup { // a guest is only met once
			drafts = append(drafts, Draft{Fact: &ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	if err == nil && c.Gap == GapPickup {
		drafts = append(drafts, Draft{Fact: &ArrivalStep{Arrival: a.ID, Step: taxiFor + a.Facts.landingKey()}})
	}
	return drafts, err
}

// afterStoppedStay starts the nights tonight for a guest who lives in a stopped room. An earlier start would look like a
// bed that they left for that room.
func (a *Arrival) afterStoppedStay(v View, nights Range) (Range, error) {
	today := DateOf(v.Now())
	id, err := v.BookedElsewhere(a.ID, Range{today, today + 1}, ID{})
	if id.IsZero() {
		return nights, err
	}
	r, b, err := bookingOf(v, id)
	if err != nil || b.State != StateArrived {
		return nights, unlessMissing(err)
	}
	clearance, err := r.Clearance(v)
	if clearance.Stopped {
		nights = Range{today, max(nights.To, b.Dates.To)}
	}
	return nights, err
}

// ArrangedWords is [Arrangement.Label] with the address, if there is one.
func (d *ArrivalDetail) ArrangedWords(a Arrangement) string {
	if address := d.Addresses[a.Said]; address != "" {
		return a.Label() + " (" + address + ")"
	}
	if a.Gap == GapAstray && d.Airport == "" {
		return "The booking dates are correct for their arrival on " + a.Days.From.Long()
	}
	if d.OwnHome && a.Gap == GapBed {
		return "They have somewhere to live, so they do not need a bed from " + a.Days.From.Long()
	}
	return a.Label()
}

// ArrangedAddresses returns the addresses of the beds that were arranged outside Settle, by [Arrangement.Said].
func (a *Arrival) ArrangedAddresses(open func(Ref) (map[Field]string, error)) (all map[Ref]string, _ error) {
	for _, x := range a.Arranged {
		fields, err := open(x.Said)
		if err != nil {
			return nil, err
		}
		if all == nil {
			all = map[Ref]string{}
		}
		all[x.Said] = fields[FieldAddress]
	}
	return all, nil
}

// addressesFor seals those addresses again, for the trust that the arrival is moving to.
func (a *Arrival) addressesFor(v View, org string) ([]Draft, error) {
	return a.sealAddresses(v, org, func(Arrangement) bool { return true })
}

func (a *Arrival) sealAddresses(v View, org string, chosen func(Arrangement) bool) (drafts []Draft, _ error) {
	addresses, err := a.ArrangedAddresses(v.Opened)
	moved, today := *a, DateOf(v.Now())
	moved.Facts.Org = org
	for _, x := range a.Arranged {
		if address := addresses[x.Said]; address != "" && x.Days.To >= today && chosen(x) {
			again := &ArrivalStep{Arrival: a.ID, Step: gapSteps[x.Gap], State: StepNotNeeded, Days: x.Days}
			drafts = append(drafts, moved.journeyDraft(v.System(), today, again, map[Field]string{FieldAddress: address}),
				Draft{Fact: &ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	return drafts, err
}

// Undo implements [Undoable].
func (c Arrange) Undo(r Receipt) (Command, bool) {
	return Unarrange{Arrival: c.Arrival, Gap: c.Gap, Said: r.Refs[0]}, true
}

// Unarrange undoes [Arrange].
type Unarrange struct {
	Arrival ID
	Gap     GapKind
	Said    Ref // zero is all of that kind
}

// Decide implements [Command].
func (c Unarrange) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	var drafts []Draft
	for _, x := range a.Arranged {
		if x.Gap == c.Gap && (c.Said.IsZero() || x.Said == c.Said) {
			drafts = append(drafts, Draft{Fact: &ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	if home := a.journey.home; c.Gap == GapBed && c.Said.IsZero() && home.State == HomeNotNeeded && !home.From.IsZero() {
		home.From = 0 // this undoes [RecordOwnHome] too
		drafts = append(drafts, Draft{Fact: &NextHomePlanned{Arrival: a.ID, Home: home}})
	}
	return drafts, nil
}
