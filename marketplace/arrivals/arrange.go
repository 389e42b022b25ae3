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

	Address string // of a bed, with any phone number. It is sealed to the arrival's leads; empty keeps the present one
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
	fields, err := command.TidyAll(command.FieldText{Name: "address", Value: c.Address, MaxLen: core.MaxProse, Field: core.FieldAddress})
	same := slices.IndexFunc(a.Arranged, func(x core.Arrangement) bool { return x.Gap == c.Gap && x.Days == days })
	again := c.Gap == core.GapPickup && a.OutdatesTaxi()
	if err != nil || same >= 0 && len(fields) == 0 && !again {
		return nil, err
	}
	drafts, err := SealAnew(v, a, &core.ArrivalStep{Arrival: a.ID, Step: step, State: core.StepNotNeeded, Days: days}, fields)
	for i, x := range a.Arranged {
		if i == same || c.Gap == core.GapPickup && x.Gap == core.GapPickup { // a guest is only met once
			drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	if err == nil && c.Gap == core.GapPickup {
		drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Step: core.TaxiForKey + a.Facts.LandingKey()}})
	}
	return drafts, err
}

// AddressesFor seals those addresses again, for the trust that the arrival is moving to.
func AddressesFor(v command.View, a *core.Arrival, org string) ([]core.Draft, error) {
	return sealAddresses(v, a, org, func(core.Arrangement) bool { return true })
}

func sealAddresses(v command.View, a *core.Arrival, org string, chosen func(core.Arrangement) bool) (drafts []core.Draft, _ error) {
	addresses, err := a.ArrangedAddresses(v.Opened)
	moved, today := *a, core.DateOf(v.Now())
	moved.Facts.Org = org
	for _, x := range a.Arranged {
		if address := addresses[x.Said]; address != "" && x.Days.To >= today && chosen(x) {
			again := &core.ArrivalStep{Arrival: a.ID, Step: core.GapSteps[x.Gap], State: core.StepNotNeeded, Days: x.Days}
			drafts = append(drafts, journeyDraft(&moved, v.System(), today, again, map[core.Field]string{core.FieldAddress: address}),
				core.Draft{Fact: &core.ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	return drafts, err
}

// Undo implements [command.Undoable].
func (c Arrange) Undo(r command.Receipt) (command.Command, bool) {
	return Unarrange{Arrival: c.Arrival, Gap: c.Gap, Said: r.Refs[0]}, true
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
