package arrivals_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/today"
)

// quietWeeks has nobody in the next 3 weeks.
type quietWeeks struct{ overview }

func (d *quietWeeks) Overview(ctx context.Context, f today.OverviewFilter) ([]today.Person, error) {
	if f.Within == 0 {
		return nil, nil
	}
	return d.overview.Overview(ctx, f)
}

func TestAnEmptyPeriodLeadsToThePeopleWhoArriveLater(t *testing.T) {
	desk, d := uitest.New(t), &quietWeeks{}
	desk.Time = time.Date(2026, 12, 2, 9, 0, 0, 0, time.UTC)
	desk.Put(arrivals.Open(desk, d, ui.To(ui.PageArrivals)))
	uitest.Wants(t, desk.Page(), "3 people are expected", "14 January 2027")
	uitest.Press(t, desk, "Show the next 12 months")
	desk.Put(arrivals.Open(desk, d, desk.Routes[0]))
	uitest.Wants(t, desk.Page(), "Anju Kurian")
}
