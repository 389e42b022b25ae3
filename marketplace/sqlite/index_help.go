package sqlite

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/match"
)

func (x storeIndex) OffersBy(person core.ID) ([]core.ID, error) {
	records, err := x.a.withDuplicates(x.ctx, person)
	if err != nil {
		return nil, err
	}
	return x.a.ids(x.ctx, "SELECT id FROM offer WHERE volunteer IN ids(?1) ORDER BY id", records)
}

func (x storeIndex) OffersOfKind(kind core.OfferKind) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM offer WHERE kind = ? AND state = {offer: open} ORDER BY id", kind)
}

func (x storeIndex) OffersAskedFor(arrival core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT DISTINCT o.id FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.arrival = ? ORDER BY o.id", arrival)
}

func (x storeIndex) OffersEverAsked() ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM offer WHERE offer IN (SELECT offer FROM pairing)")
}

func (x storeIndex) Descriptions(person core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM volunteer WHERE person = ?)", person)
	sortEntries(entries)
	return foldable(entries), err
}

func (x storeIndex) Searching() ([]core.ID, error) {
	return x.a.ids(x.ctx, `SELECT arrival FROM help_call WHERE open OR at > ?
		UNION SELECT arrival FROM pairing WHERE stopped_at > 0 AND stopped_at > ? ORDER BY 1`,
		x.a.now-today.NewsDays*day, x.a.now-match.ReplacedWithin)
}

// Offers implements [command.Index].
func (x storeIndex) Offers(volunteers []core.ID) ([]command.OfferedHelp, error) {
	return collect(x.ctx, x.a, "SELECT volunteer, kind FROM offer WHERE volunteer IN ids(?1) AND state <> {offer: closed}",
		[]any{list(volunteers)}, func(o *command.OfferedHelp) []any { return []any{&o.Volunteer, &o.Kind} })
}
