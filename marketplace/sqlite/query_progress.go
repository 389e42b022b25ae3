package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress/recorded"
)

// ProgressFacts returns every organisation's self-assessments, workforce figures and pledges.
func (s *Store) ProgressFacts(ctx context.Context) (f recorded.Facts, err error) {
	err = s.ask(ctx, func(a *asking) error {
		f.System = a.sys
		if f.FirstDays, err = a.firstDays(ctx); err != nil {
			return err
		}
		if f.Assessments, err = s.statements(ctx, a.querier, core.AssessmentGiven{}.Kind()); err != nil {
			return err
		}
		if f.Figures, err = s.statements(ctx, a.querier, core.FiguresGiven{}.Kind()); err != nil {
			return err
		}
		f.Pledges, err = recorded.Pledges(a.sys, trialView{ctx, a}.Statements, a.today)
		for i := 0; i < len(f.Pledges) && err == nil; i++ {
			f.Pledges[i].OwnerName, err = a.person(ctx, f.Pledges[i].Owner)
		}
		return err
	})
	return f, err
}
