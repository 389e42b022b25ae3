package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Arrange says that something which an arrival lacks is taken care of outside Settle.
type Arrange struct {
	Arrival core.ID
	Gap     core.GapKind // GapBed, GapPickup or GapAstray
	Nights  core.Range   // for a bed; either end defaults to that of the nights still wanted

	// Place describes a bed, and is sealed to the arrival's leads. Whatever it leaves empty stays as it is.
	Place guests.OtherPlace
	// Clears makes Place the whole description, so that a form can remove a price.
	Clears bool
	// Replaces is the bed whose dates are being changed, if any.
	Replaces core.Ref
}

// Decide implements [command.Command].
func (c Arrange) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	step, days := core.GapSteps[c.Gap], a.DaysToArrange(c.Gap)
	if step == "" {
		return nil, core.Errorf(core.Invalid, "Choose what you want to mark as arranged. You can choose the bed, the pickup or the dates.")
	}
	if c.Gap == core.GapBed {
		if days, err = nightsToArrange(v, a, c.Nights); err != nil {
			return nil, err
		}
	}
	if err := rooms.CheckDates(days); err != nil {
		return nil, err
	}

	replaced, err := c.replaced(a, days)
	if err != nil {
		return nil, err
	}
	was, err := lastPlace(v, replaced)
	if err != nil {
		return nil, err
	}
	if !c.Clears {
		c.Place = c.Place.Over(was)
	}
	place, err := checkPlace(c.Place)
	if err != nil {
		return nil, err
	}
	hasSameDays := len(replaced) == 1 && replaced[0].Days == days
	isForNewLanding := c.Gap == core.GapPickup && a.OutdatesTaxi()
	if hasSameDays && place == was && !isForNewLanding {
		return nil, nil
	}

	drafts, err := SealAnew(v, a, &core.ArrivalStep{Arrival: a.ID, Step: step, State: core.StepNotNeeded, Days: days}, place.Fields())
	if err != nil {
		return nil, err
	}
	for _, x := range replaced {
		drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
	}
	if c.Gap == core.GapPickup {
		drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Step: core.TaxiForKey + a.Facts.LandingKey()}})
	}
	return drafts, nil
}

// replaced returns the arrangements that give way to the new one. A guest is only met once.
func (c Arrange) replaced(a *core.Arrival, days core.Range) ([]core.Arrangement, error) {
	isNamed := func(x core.Arrangement) bool { return x.Said == c.Replaces }
	if !c.Replaces.IsZero() && !slices.ContainsFunc(a.Arranged, isNamed) {
		return nil, core.Errorf(core.Changed, "Someone has changed or removed this stay. Check the guest’s page and try again.")
	}

	var all []core.Arrangement
	for _, x := range a.Arranged {
		givesWay := isNamed(x) || x.Days == days || c.Gap == core.GapPickup
		if x.Gap == c.Gap && givesWay {
			all = append(all, x)
		}
	}
	return all, nil
}

func lastPlace(v command.View, all []core.Arrangement) (guests.OtherPlace, error) {
	if len(all) == 0 {
		return guests.OtherPlace{}, nil
	}
	fields, err := v.Opened(all[len(all)-1].Said)
	return guests.PlaceIn(fields), err
}

// maxNightPrice catches a missing decimal point.
const maxNightPrice core.Pence = 1000_00

func checkPlace(p guests.OtherPlace) (_ guests.OtherPlace, err error) {
	if p.Night < 0 || p.Night > maxNightPrice {
		return p, core.Errorf(core.Invalid, "Enter a price of up to %s a night.", maxNightPrice).On("price")
	}
	if p.Kind == "" && p.Night > 0 {
		p.Kind = guests.Hotel
	}
	p.Address, err = command.Tidy("address", p.Address, core.MaxProse)
	return p, err
}

// AddressesFor seals those addresses again, for the trust that the arrival is moving to.
func AddressesFor(v command.View, a *core.Arrival, org string) ([]core.Draft, error) {
	return sealAddresses(v, a, org, func(core.Arrangement) bool { return true })
}

func sealAddresses(v command.View, a *core.Arrival, org string, chosen func(core.Arrangement) bool) (drafts []core.Draft, _ error) {
	moved, today := *a, core.DateOf(v.Now())
	moved.Facts.Org = org
	for _, x := range a.Arranged {
		if x.Days.To < today || !chosen(x) {
			continue
		}
		fields, err := v.Opened(x.Said)
		if err != nil {
			return nil, err
		}
		if len(fields) > 0 {
			again := &core.ArrivalStep{Arrival: a.ID, Step: core.GapSteps[x.Gap], State: core.StepNotNeeded, Days: x.Days}
			drafts = append(drafts, journeyDraft(&moved, v.System(), today, again, fields),
				core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	return drafts, nil
}

// Undo implements [command.Undoable]. Removing a stay would not bring back the one that it replaced.
func (c Arrange) Undo(r command.Receipt) (command.Command, bool) {
	return Unarrange{Arrival: c.Arrival, Gap: c.Gap, Said: r.Refs[0]}, c.Replaces.IsZero()
}

// Unarrange undoes [Arrange].
type Unarrange struct {
	Arrival core.ID
	Gap     core.GapKind
	Said    core.Ref // zero is all of that kind
}

// Decide implements [command.Command].
func (c Unarrange) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	var drafts []core.Draft
	for _, x := range a.Arranged {
		if x.Gap == c.Gap && (c.Said.IsZero() || x.Said == c.Said) {
			drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	if home := a.Journey.Home; c.Gap == core.GapBed && c.Said.IsZero() && home.State == core.HomeNotNeeded && !home.From.IsZero() {
		home.From = 0 // this undoes [RecordOwnHome] too
		drafts = append(drafts, core.Draft{Fact: &core.NextHomePlanned{Arrival: a.ID, Home: home}})
	}
	return drafts, nil
}
