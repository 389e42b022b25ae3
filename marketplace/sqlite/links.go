package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Commands look for this at run time.
var _ interface {
	Links(kind string, record core.ID) ([]*core.Entry, error)
} = helpIndex{}

// projectLink lists a statement that links two records under each of them; nil removes it. own is as in projectNotice.
func projectLink(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, _ error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM link WHERE statement = ?", a.id)
	}
	var one, other core.ID
	switch f := e.Fact.(type) {
	case *core.MovePlanned:
		one, other = f.Booking, f.Instead
	case *core.StayAgreed:
		one, other = f.Booking, f.Room
	case *core.BedShared:
		one, other = f.Kept, f.Other
	default:
		return false, nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return true, err
	}
	t.watchLinks(ctx, other)
	return true, t.exec(ctx, `INSERT OR REPLACE INTO link (record, other, statement, kind, entry)
		VALUES (?1, ?2, ?3, ?4, ?5), (?2, ?1, ?3, ?4, ?5)`, one, other, a.id, e.Kind, entry)
}

// Links returns the statements of a kind that name a record, oldest first.
func (x helpIndex) Links(kind string, record core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM link WHERE record = ? AND kind = ?)", record, kind)
	return foldable(entries), err
}

// linkDuties keeps the listings of one bed in step.
type linkDuties struct {
	ctx     context.Context // of the transaction
	t       *tx
	changed []core.ID
}

func (t *tx) watchLinks(ctx context.Context, room core.ID) {
	d, ok := t.dutySources[dutyKey{turn: linkTurn}].(*linkDuties)
	if !ok {
		d = &linkDuties{ctx: ctx, t: t}
		t.dutySources[dutyKey{turn: linkTurn}] = d
	}
	d.changed = append(d.changed, room)
}

// Duties implements dutySource.
func (d *linkDuties) Duties(v command.View) (due []core.Draft, _ error) {
	rooms, err := (&asking{querier: d.t}).ids(d.ctx, `SELECT DISTINCT r.id FROM link l CROSS JOIN aggregate g ON g.subject IN (l.record, l.other)
		CROSS JOIN room r ON r.room = g.id WHERE l.record IN `+myPeople+` AND r.keeper = ?2 ORDER BY 1`, list(d.changed), v.Actor().Device)
	for _, id := range rooms {
		r, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		drafts, err := bookings.SameBedDuties(v, r)
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, err
}
