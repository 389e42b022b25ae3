package ui_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

// laterRequests has 1 task for today, and 3 that can wait, of which 1 is a request.
type laterRequests struct{ *store }

func (laterRequests) Agenda(_ context.Context, q today.Query) (a today.Agenda, _ error) {
	if !q.Urgent {
		a.TotalTasks = 3
	} else if q.Kind == "" {
		a.TotalTasks, a.ToAnswer = 1, 1
	}
	return a, nil
}

func TestAHostsBadgeCountsTodayAndRequestsToAnswer(t *testing.T) {
	b := newBench(t, marketplace.RoleHost, ui.InlineWork())
	makers := map[ui.Page]ui.Maker{ui.PageHome: func(ui.Desk, ui.Route) ui.Screen { return b.page }}
	now := b.Now()
	b.Shell = ui.New(ui.Options{
		Window: b.w, Store: laterRequests{b.store}, Work: ui.InlineWork(), Makers: makers, Me: b.store.me,
		Now: func() time.Time { return now },
	}, ui.To(ui.PageHome))
	t.Cleanup(b.Close)
	expect.Equal(t, b.item("Home").Count, 2)
}
