package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/today"
)

// ProgressFacts returns every organisation's self-assessments, workforce figures and pledges.
func (s *Store) ProgressFacts(ctx context.Context) (f recorded.Facts, err error) {
	err = s.ask(ctx, func(a *asking) error {
		f.System = a.sys
		if f.Assessments, err = s.statements(ctx, a.querier, core.AssessmentGiven{}.Kind()); err != nil {
			return err
		}
		if f.Figures, err = s.statements(ctx, a.querier, core.FiguresGiven{}.Kind()); err != nil {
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

func (a *asking) pledges(ctx context.Context) ([]recorded.Pledge, error) {
	read := func(kind string) ([]command.Statement, error) { return a.s.statements(ctx, a.querier, kind) }
	return recorded.Pledges(a.sys, read, a.today)
}

func (a *asking) readPledges(ctx context.Context, rows *today.Rows) (err error) {
	rows.Pledges, err = a.pledges(ctx)
	return err
}
