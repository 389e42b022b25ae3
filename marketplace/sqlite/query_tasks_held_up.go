package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

const (
	entryAhead   = `e.outcome = {outcome: waiting} AND e.outcome <> {outcome: applied} AND e.why = 'ahead'`
	devicesAhead = `SELECT e.id >> 40 FROM entry e WHERE ` + entryAhead
)

// unrepaired returns the members among some device numbers that have not taken a new key since.
func (a *asking) unrepaired(ctx context.Context, numbers string) ([]core.DeviceID, error) {
	all, err := a.devices(ctx, `SELECT key FROM device WHERE id IN (`+numbers+`)`)
	return slices.DeleteFunc(all, func(id core.DeviceID) bool {
		_, member := a.sys.ActorOf(id)
		return !member || len(a.sys.SuccessorsOf(id)) > 0
	}), err
}

// readHeldUp reads the open bookings that a future-dated entry is about, and the requests whose keeper's answer would
// not count.
func (a *asking) readHeldUp(ctx context.Context, rows *today.Rows) error {
	faulty, err := a.unrepaired(ctx, devicesAhead+` UNION SELECT device FROM fork`)
	if err != nil || len(faulty) == 0 {
		return err
	}
	for _, id := range faulty {
		held, err := collectRows(ctx, a, heldUpColumns, `FROM device d CROSS JOIN booking b CROSS JOIN room r ON r.room = b.room
			WHERE d.key = :id AND b.state IN ({booking: requested, accepted, confirmed, arrived}) AND b.ends >= :today
				AND (r.keeper = d.key AND b.state = {booking: requested} AND (b.deadline = 0 OR b.deadline >= :now)
				OR EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = b.room AND e.id >> 40 = d.id AND `+entryAhead+` AND instr(e.body, b.id)))`,
			params{"id": id, "today": a.today, "now": a.now}.Args())
		if err != nil {
			return err
		}
		rows.Computer.HeldUp = append(rows.Computer.HeldUp, held...)
	}
	rows.Computer.Ahead, err = a.unrepaired(ctx, devicesAhead)
	return err
}

func heldUpColumns(h *today.HeldUp) []column {
	return append(undoneColumns(&h.Snapshot), column{"d.key", &h.Device}, column{"d.id IN (SELECT device FROM fork)", &h.Forked})
}
