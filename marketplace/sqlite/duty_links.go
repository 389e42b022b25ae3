package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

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
		CROSS JOIN room r ON r.room = g.id WHERE l.record IN ids(:changed) AND r.keeper = :device ORDER BY 1`, params{"changed": list(d.changed), "device": v.Actor().Device})
	for _, id := range rooms {
		r, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if !members.HasDutiesFor(v, r.HostPerson()) {
			continue
		}
		drafts, err := bookings.SameBedDuties(v, r)
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, err
}
