package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// firstDays reads them once a query.
func (a *asking) firstDays(ctx context.Context) (arrivals.FirstDays, error) {
	if a.cachedFirstDays != nil {
		return *a.cachedFirstDays, nil
	}
	first, err := arrivals.FirstDaysOf(a.sys, func(ref core.Ref) (core.Date, error) {
		row, err := entryRow(ctx, a.querier, ref)
		if err != nil {
			return 0, err
		}
		var clock core.Clock
		if found, err := one(ctx, a, "SELECT clock FROM entry WHERE id = ?", []any{row}, &clock); !found {
			return 0, err
		}
		return clock.Instant().Date(), nil
	})
	if err == nil {
		a.cachedFirstDays = &first
	}
	return first, err
}
