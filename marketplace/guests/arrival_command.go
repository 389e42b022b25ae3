package guests

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ReopenArrival undoes [arrivals.CloseArrival].
type ReopenArrival struct {
	Arrival core.ID
}

// Decide implements [command.Command].
func (c ReopenArrival) Decide(v command.View) ([]core.Draft, error) {
	a, err := ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if !a.Closed {
		return nil, core.Errorf(core.Refused, "This arrival’s record is already open.")
	}
	return []core.Draft{{Subject: a.ID, Fact: &core.ArrivalReopened{}}}, nil
}

// ArrivalToChange returns an arrival, if the actor may change it.
func ArrivalToChange(v command.View, id core.ID) (*core.Arrival, error) {
	a, err := v.Arrival(id)
	if err != nil {
		return nil, err
	}
	if !v.System().ActsFor(v.Actor(), a.Facts.Org, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can change this arrival’s record.", command.OrgLabel(a.Facts.Org))
	}
	return a, nil
}

// RefuseClosed returns the refusal for a closed arrival, with a way to reopen it.
func RefuseClosed(v command.View, a *core.Arrival) *core.Error {
	return command.Offering(v, core.Errorf(core.Refused, "This arrival’s record is closed (%s). Reopen it first.", core.LowerFirst(a.Reason.Label())), command.Way{Label: "Reopen arrival", Do: ReopenArrival{Arrival: a.ID}})
}
