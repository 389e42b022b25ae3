package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// leaverDuties hands over the work of people who have left.
type leaverDuties struct{ people []core.ID }

// Duties implements dutySource.
func (d *leaverDuties) Duties(v command.View) ([]core.Draft, error) {
	return leaver.Duties(v, d.people)
}

// watchHandovers notes what a folded aggregate may leave to do for a later computer, or after someone has left.
func (t *tx) watchHandovers(ctx context.Context, f *folded) error {
	switch {
	case f.arrival != nil && !f.arrival.Closed:
		t.watchLeaver(f.arrival.Lead())
		t.watchLeaver(f.arrival.Pastoral())
	case f.room != nil && f.room.State != core.RoomRetired:
		t.watchKeeper(f.room.Keeper)
	case f.offer != nil && f.offer.State != core.OfferClosed:
		t.watchKeeper(f.offer.Keeper)
	case f.statement != nil:
		if left, ok := f.statement.Fact.(*core.MemberLeft); ok {
			t.watchLeaver(left.Person)
		}
	}
	if err := t.watchDiary(ctx, f); err != nil {
		return err
	}
	return t.watchKeys(ctx, f)
}

func (t *tx) watchKeeper(id core.DeviceID) {
	if d := t.sys.Devices[id]; d != nil && d.Revoked {
		t.watchLeaver(d.Person)
	}
}

func (t *tx) watchLeaver(person core.ID) {
	if !t.sys.HasLeft(person, 0) {
		return
	}
	d, ok := t.dutySources[dutyKey{turn: leaverTurn}].(*leaverDuties)
	if !ok {
		d = &leaverDuties{}
		t.dutySources[dutyKey{turn: leaverTurn}] = d
	}
	if !slices.Contains(d.people, person) {
		d.people = append(d.people, person)
	}
}
