package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace"
)

// Computers is every computer that takes part or took part, those that wait because another used their invitation too,
// and those that are out because the one that named them was revoked, in the order in which they joined.
func (s *Store) Computers(ctx context.Context) ([]marketplace.ComputerRow, error) {
	rows := []marketplace.ComputerRow{}
	err := s.ask(ctx, func(a *asking) error {
		for _, d := range a.sys.Devices {
			rows = append(rows, marketplace.ComputerRow{Device: d.ID, Person: d.Person, Revoked: d.Revoked, Lost: d.Revoked && a.sys.LostBy(d.Person) == d.ID})
		}
		for _, i := range a.sys.Invitations {
			for _, id := range i.Uses {
				if a.sys.Devices[id] == nil {
					rows = append(rows, marketplace.ComputerRow{Device: id})
				}
			}
		}
		for _, id := range a.sys.Disowned() {
			rows = append(rows, marketplace.ComputerRow{Device: id, Revoked: true})
		}
		for n := range rows {
			r := &rows[n]
			r.Here = r.Device == a.self && !a.self.IsZero()
			first, err := entryRow(ctx, a.querier, marketplace.Ref{Device: r.Device, Seq: 1})
			if err != nil {
				return err
			}
			e, found, err := entryAt(ctx, a.querier, first)
			if err != nil {
				return err
			}
			if found {
				r.Joined = e.entry.Clock.Instant()
			}
			if r.Seen, r.AlwaysOn, err = a.heard(ctx, r.Device); err != nil {
				return err
			}
		}
		return nil
	})
	slices.SortFunc(rows, func(x, y marketplace.ComputerRow) int {
		return cmp.Or(cmp.Compare(x.Joined, y.Joined), slices.Compare(x.Device[:], y.Device[:]))
	})
	return rows, err
}

// KeptRooms is the rooms whose calendar a device keeps, by postcode, rent and id: those that it wrote to, and those that
// were given to it and that it has not taken up yet.
func (s *Store) KeptRooms(ctx context.Context, device marketplace.DeviceID) ([]marketplace.RoomRow, error) {
	rows := []marketplace.RoomRow{}
	err := s.ask(ctx, func(a *asking) error {
		var w where
		w.and("r.keeper = ? AND r.state <> ?", device, marketplace.RoomRetired)
		var n int
		_, err := one(ctx, a, "SELECT count(*) FROM room r"+w.String(), w.args, &n)
		if err == nil && n > 0 {
			rows, err = a.rooms(ctx, w, n, 0)
		}
		return err
	})
	return rows, err
}

// mayKeep is the rooms and offers among which are those that a device keeps: what it wrote to and, since a keeper that
// has not begun may have written nothing, what names it.
func mayKeep(ctx context.Context, q querier, device marketplace.DeviceID, number int64) (all []marketplace.ID, err error) {
	err = q.each(ctx, `SELECT subject FROM aggregate WHERE kind IN (?, ?) AND id IN
		(SELECT aggregate FROM entry WHERE id BETWEEN ? AND ? UNION ALL SELECT aggregate FROM entry WHERE instr(body, ?)) ORDER BY id`,
		[]any{marketplace.AggregateRoom, marketplace.AggregateOffer, rowID(number, 0), rowID(number, maxSeq), device}, func(scan scanner) error {
			var id marketplace.ID
			err := scan(&id)
			all = append(all, id)
			return err
		})
	return all, err
}
