package imports

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// arrangements removes the hotels and pickups that a tracker recorded, and brings back any that they replaced. It also
// undoes an import that only changed the lead's own columns.
func (u *undoing) arrangements(v command.PastView) ([]core.Draft, error) {
	is, err := guests.ArrivalToChange(v, u.id)
	if err != nil {
		return nil, err
	}
	was, _ := core.FoldArrival(v.System(), u.before)
	if was == nil {
		return nil, errTouched
	}
	drafts, err := u.retractJourney(v)
	if err != nil {
		return nil, err
	}

	for _, x := range was.Arranged {
		if slices.Contains(is.Arranged, x) {
			continue
		}
		fields, err := v.Opened(x.Said)
		if err != nil {
			return nil, err
		}
		again, err := arrivals.SealAnew(v, is, &core.ArrivalStep{Arrival: u.id, Step: core.GapSteps[x.Gap], State: core.StepNotNeeded, Days: x.Days}, fields)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, again...)
	}

	var removed []core.Ref
	for _, x := range is.Arranged {
		if slices.Contains(was.Arranged, x) {
			continue
		}
		drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: u.id, Undoes: x.Said}})
		if fields, err := v.Opened(x.Said); err == nil && len(fields) > 0 {
			removed = append(removed, x.Said)
		}
	}
	if len(removed) > 0 {
		drafts = append(drafts, core.Draft{Fact: &core.PartsErased{Refs: removed}})
	}
	return drafts, nil
}
