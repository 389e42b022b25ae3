package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/visibility"
)

// ProgressFacts returns every organisation's self-assessments, workforce figures and pledges.
func (s *Store) ProgressFacts(ctx context.Context) (f marketplace.ProgressFacts, err error) {
	err = s.ask(ctx, func(a *asking) error {
		f.System = a.sys
		if f.Assessments, err = s.statements(ctx, a.querier, marketplace.AssessmentGiven{}.Kind()); err != nil {
			return err
		}
		if f.Figures, err = s.statements(ctx, a.querier, marketplace.FiguresGiven{}.Kind()); err != nil {
			return err
		}
		f.Pledges, err = a.pledges(ctx)
		for i := 0; i < len(f.Pledges) && err == nil; i++ {
			f.Pledges[i].OwnerName, err = a.person(ctx, f.Pledges[i].Owner)
		}
		return err
	})
	return f, err
}

func (a *asking) pledges(ctx context.Context) ([]marketplace.Pledge, error) {
	read := func(kind string) ([]marketplace.Statement, error) { return a.s.statements(ctx, a.querier, kind) }
	return marketplace.PledgesOf(a.sys, read, a.today)
}

func (a *asking) readPledges(ctx context.Context, rows *taskrows.Rows) (err error) {
	rows.Pledges, err = a.pledges(ctx)
	return err
}

// EachJourney visits the journey of everyone who landed in a period, except closed arrivals. It opens nothing sealed,
// so every computer sees the same steps. Someone who may not see arrivals gets only what is needed to count them.
func (s *Store) EachJourney(ctx context.Context, landed marketplace.Range, visit func(*marketplace.Journey)) error {
	return s.ask(ctx, func(a *asking) error {
		people, err := collect(ctx, a, `SELECT a.arrival, a.id, g.revision, hex(g.state),
				EXISTS (SELECT 1 FROM booking_person WHERE arrival = a.id), EXISTS (SELECT 1 FROM pairing WHERE arrival = a.id)
			FROM arrival a CROSS JOIN aggregate g ON g.id = a.arrival WHERE a.closed = 0 AND a.at >= ? AND a.at < ?`,
			[]any{startOf(landed.From), startOf(landed.To)},
			func(t *traveller) []any { return []any{&t.row, &t.id, &t.revision, &t.state, &t.booked, &t.paired} })
		if err != nil {
			return err
		}
		if err := a.prepareJourneys(ctx, people); err != nil {
			return err
		}
		for _, p := range people {
			if a.folded[p.id] == nil {
				continue
			}
			in, err := a.journeyInput(ctx, p)
			if err != nil {
				return err
			}
			j, err := marketplace.JourneyOf(in)
			if err != nil {
				return err
			}
			if !a.seesAll(visibility.Arrivals) {
				j = withoutPerson(&j)
			}
			visit(&j)
		}
		return nil
	})
}

// withoutPerson keeps a journey's organisation and how far each step has got.
func withoutPerson(j *marketplace.Journey) marketplace.Journey {
	counted := marketplace.Journey{Org: j.Org, Today: j.Today, StayEnds: j.StayEnds, Steps: make([]marketplace.PlannedStep, len(j.Steps))}
	for i := range j.Steps {
		step := &counted.Steps[i]
		step.Key, step.Status, step.Due = j.Steps[i].Key, j.Steps[i].Status, j.Steps[i].Due
		step.Optional = j.Steps[i].Optional
	}
	return counted
}

// EachLeaver visits everyone who landed in a period and is recorded as having left their trust.
func (s *Store) EachLeaver(ctx context.Context, landed marketplace.Range, visit func(org string, stayed marketplace.Range)) error {
	return s.ask(ctx, func(a *asking) error {
		closed, err := a.ids(ctx, "SELECT id FROM arrival WHERE closed <> 0 AND begun AND at >= ? AND at < ?",
			startOf(landed.From), startOf(landed.To))
		for _, id := range closed {
			person, err := trialView{ctx, a}.Arrival(id)
			if err != nil {
				return err
			}
			if left := person.LeftOn(); !left.IsZero() {
				visit(person.Facts.Org, marketplace.Range{From: person.Facts.At.Date(), To: left})
			}
		}
		return err
	})
}
