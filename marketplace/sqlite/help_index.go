package sqlite

import (
	"context"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/match"
)

// WithView calls read with a snapshot, which it must not keep. Commands can be tried on it but are not written.
func (s *Store) WithView(ctx context.Context, read func(command.View) error) error {
	return s.ask(ctx, func(a *asking) error { return read(trialView{ctx, a}) })
}

// WithShown is [Store.WithView] for a reader that also lists what the user may see.
func (s *Store) WithShown(ctx context.Context, read func(command.View, query.Shown) error) error {
	return s.ask(ctx, func(a *asking) error { return read(trialView{ctx, a}, helpIndex{ctx, a}) })
}

// helpIndex implements [command.Index] and [query.Shown], for queries and commands alike. Each part of the interface
// has its own file.
type helpIndex trialView

func (v trialView) Index() command.Index { return helpIndex(v) }

func (v *view) Index() command.Index { return v.index() }

func (v *view) index() helpIndex { return helpIndex{v.ctx, v.t.asking(v.w.actor)} }

// asking returns a query on the transaction.
func (t *tx) asking(me core.Actor) *asking {
	now := core.InstantOf(t.now)
	return &asking{
		querier: t, s: t.s, sys: t.sys, me: me, self: t.meta.self, now: now, today: now.Date(),
		people: map[core.ID]string{}, orgs: map[string]string{},
	}
}

func (x helpIndex) OffersBy(person core.ID) ([]core.ID, error) {
	records, err := x.a.withDuplicates(x.ctx, person)
	if err != nil {
		return nil, err
	}
	return x.a.ids(x.ctx, "SELECT id FROM offer WHERE volunteer IN "+myPeople+" ORDER BY id", records)
}

func (x helpIndex) OffersOfKind(kind core.OfferKind) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM offer WHERE kind = ? AND state = {offer: open} ORDER BY id", kind)
}

func (x helpIndex) OffersAskedFor(arrival core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT DISTINCT o.id FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.arrival = ? ORDER BY o.id", arrival)
}

func (x helpIndex) Descriptions(person core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM volunteer WHERE person = ?)", person)
	sortEntries(entries)
	return foldable(entries), err
}

func (x helpIndex) LandingSince(at core.Instant) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM arrival WHERE at >= ? AND closed = 0 ORDER BY at, id", at)
}

func (x helpIndex) JourneysBegun(landed core.Span) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM arrival WHERE at >= ? AND at < ? AND begun AND closed = 0 ORDER BY at, id", landed.From, landed.Until)
}

func (x helpIndex) Colleagues() ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM colleague ORDER BY id")
}

func (x helpIndex) Searching() ([]core.ID, error) {
	return x.a.ids(x.ctx, `SELECT arrival FROM help_call WHERE open OR at > ?
		UNION SELECT arrival FROM pairing WHERE stopped_at > 0 AND stopped_at > ? ORDER BY 1`,
		x.a.now-today.NewsDays*day, x.a.now-match.ReplacedWithin)
}

func (x helpIndex) Reference() (*assets.Reference, error) { return x.a.localReference(x.ctx) }
