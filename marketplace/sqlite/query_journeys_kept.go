package sqlite

import (
	"context"
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
)

// Most people on a long list have no volunteer or open request. Their brief journeys only change with their own record,
// their beds or the day, so they are kept between queries.

// journeyBasis is what such a journey depends on, apart from the arrival's fold and beds.
type journeyBasis struct {
	members int64 // the revision of the system
	reader  marketplace.Actor
	today   marketplace.Date
	steps   string // the statements that choose them
	inCare  bool
}

// keptJourney needed nothing to be decrypted, so keeping it does not affect erasure. Queries must not change it.
type keptJourney struct {
	basis   journeyBasis
	beds    []marketplace.JourneyBed
	journey *marketplace.Journey
}

func (a *asking) journeyBasis(ctx context.Context) (journeyBasis, error) {
	basis := journeyBasis{members: a.members, reader: a.me, today: a.today}
	sets, err := a.journeySets(ctx)
	for _, s := range sets {
		basis.steps += fmt.Sprintf("%v %q ", s.Ref, s.Text)
	}
	return basis, err
}

// briefJourney works out a journey, or reuses the kept one.
func (a *asking) briefJourney(ctx context.Context, p traveller, basis journeyBasis) (*marketplace.Journey, error) {
	in, err := a.journeyInput(ctx, p)
	if err != nil {
		return nil, err
	}
	in.Brief, basis.inCare = true, p.inCare
	fold, _ := a.keptFolds().get(p.id)
	mayExpire := slices.ContainsFunc(p.beds, func(b marketplace.JourneyBed) bool {
		return b.State.In(marketplace.StateRequested, marketplace.StateAccepted)
	})
	standsAlone := !mayExpire && !p.paired && len(in.Misfits)+len(in.Imported)+len(in.KeptAway) == 0
	keep := standsAlone && a.revision != 0 && fold.foldKey == p.foldKey
	if keep && fold.brief != nil && fold.brief.basis == basis && slices.Equal(fold.brief.beds, p.beds) {
		return fold.brief.journey, nil
	}
	if open := in.Open; open != nil {
		in.Open = func(ref marketplace.Ref) (map[marketplace.Field]string, error) {
			keep = false
			return open(ref)
		}
	}
	j, err := marketplace.JourneyOf(in)
	if err == nil && keep {
		fold.brief = &keptJourney{basis, p.beds, &j}
		a.keptFolds().put(p.id, fold)
	}
	return &j, err
}
