package sqlite

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Most people on a long list have no volunteer or open request. Their brief journeys only change with their own record,
// their beds or the day, so they are kept between queries.

// journeyBasis is what such a journey depends on, apart from the arrival's fold and beds.
type journeyBasis struct {
	members  int64 // the revision of the system
	reader   core.Actor
	today    core.Date
	calls    callDays
	steps    string // the statements that choose them
	packText int    // how many statements there are, because one step follows them

	onlyStarted bool // see [arrivals.JourneyInput]
}

// keptJourney is shared by queries, which must not change it.
type keptJourney struct {
	basis   journeyBasis
	beds    []arrivals.JourneyBed
	opened  []openedEntry
	journey *arrivals.Journey
	gaps    func() []command.Gap // if nothing has been booked or asked for
}

type openedEntry struct {
	ref    core.Ref
	fields map[core.Field]string
}

// holds also opens the sealed details again, because they may have been erased or shared since.
func (k *keptJourney) holds(basis journeyBasis, in *arrivals.JourneyInput) bool {
	if k == nil || k.basis != basis || !slices.Equal(k.beds, in.Beds) {
		return false
	}
	for _, before := range k.opened {
		if fields, err := in.Open(before.ref); err != nil || !maps.Equal(fields, before.fields) {
			return false
		}
	}
	return true
}

// keptRefs lists the sealed details that holds will open.
func (a *asking) keptRefs(people []traveller) (refs []core.Ref) {
	for i := range people {
		if fold, _ := a.keptFolds().get(people[i].id); fold.brief != nil {
			for _, e := range fold.brief.opened {
				refs = append(refs, e.ref)
			}
		}
	}
	return refs
}

func (a *asking) journeyBasis(ctx context.Context) (journeyBasis, error) {
	began, widened, err := a.callsFrom(ctx)
	if err != nil {
		return journeyBasis{}, err
	}
	basis := journeyBasis{members: a.members, reader: a.me, today: a.today, calls: callDays{began, widened}}
	sets, err := a.journeySets(ctx)
	for _, s := range sets {
		basis.steps += fmt.Sprintf("%v %q ", s.Ref, s.Text)
	}
	_, errText := a.paragraphs(ctx, "")
	basis.packText = len(a.packText)
	return basis, cmp.Or(err, errText)
}

// briefJourney works out a journey, or reuses the kept one.
func (a *asking) briefJourney(ctx context.Context, p traveller, basis journeyBasis) (*keptJourney, error) {
	in, err := a.journeyInput(ctx, p)
	if err != nil {
		return nil, err
	}
	basis.onlyStarted = basis.onlyStarted && !in.Arrival.JourneyBegun() // or it makes no difference
	in.Brief, in.OnlyStarted = true, basis.onlyStarted
	fold, _ := a.keptFolds().get(p.id)
	mayExpire := slices.ContainsFunc(p.beds, func(b arrivals.JourneyBed) bool {
		return b.State.In(core.StateRequested, core.StateAccepted)
	})
	standsAlone := !mayExpire && !p.paired && len(in.Misfits)+len(in.Imported)+len(in.KeptAway) == 0
	keep := standsAlone && a.revision != 0 && fold.foldKey == p.foldKey
	kept := &fold.overseen
	if p.inCare {
		kept = &fold.brief
	}
	if keep && (*kept).holds(basis, &in) {
		return *kept, nil
	}
	var opened []openedEntry
	if open := in.Open; open != nil {
		in.Open = func(ref core.Ref) (map[core.Field]string, error) {
			keep = keep && a.mask == nil // erasure only clears the store's own folds
			fields, err := open(ref)
			if !slices.ContainsFunc(opened, func(e openedEntry) bool { return e.ref == ref }) {
				opened = append(opened, openedEntry{ref, fields})
			}
			return fields, err
		}
	}
	j, err := arrivals.JourneyOf(in)
	arrival := in.Arrival
	gaps := sync.OnceValue(func() []command.Gap { return arrivals.GapsOf(arrival, nil, nil) })
	made := &keptJourney{basis, p.beds, opened, &j, gaps}
	if err == nil && keep {
		*kept = made
		a.keptFolds().put(p.id, fold)
	}
	return made, err
}
