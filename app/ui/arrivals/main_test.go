package arrivals_test

import (
	"context"
	"os"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/test/storetest"
	"settle.example/settle/marketplace/sqlite"
)

// empty answers every query that a fake does not.
var empty storetest.Empty

func TestMain(m *testing.M) { os.Exit(empty.Run(m)) }

// fakeStore is the empty store, except that its list comes from the fake that embeds it.
type fakeStore struct {
	*sqlite.Store
	list roster.Source
}

func (s *fakeStore) Roster(ctx context.Context, f roster.Filter) (roster.List, error) {
	return s.list.Roster(ctx, f)
}

func (s *fakeStore) prepare(list roster.Source) { s.Store, s.list = empty.Store, list }

type fake interface {
	arrivals.GapData
	prepare(roster.Source)
}

// listing makes a fake ready for a desk. Only a fake with gaps has its list made from them.
func listing(desk ui.Desk, f fake) fake {
	var rows arrivals.Data = f
	switch f := f.(type) {
	case *data:
		rows = struct{ arrivals.Data }{f}
	case *gapData:
		rows = struct{ arrivals.GapData }{f}
	}
	f.prepare(arrivals.PlainSource(desk, rows))
	return f
}
