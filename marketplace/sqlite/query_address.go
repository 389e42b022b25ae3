package sqlite

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace"
)

// addressTasks are the homes of this person whose address this computer cannot read, while they have rooms in them; and the
// guests of their newcomers who come soon to an address that nobody has told. Addresses are sealed, so this is looked at when
// somebody asks, and not kept.
func (a *asking) addressTasks(ctx context.Context) ([]task, error) {
	type home struct {
		task
		entry int64
	}
	var homes []home
	if err := a.each(ctx, `SELECT h.home, h.id, h.last_entry FROM home h WHERE h.host = ? AND EXISTS (SELECT 1 FROM room r WHERE r.home = h.id AND r.state IN (1, 2, 3))`,
		[]any{a.me.Person}, func(scan scanner) error {
			h := home{task: task{kind: marketplace.TaskTypeAddress}}
			err := scan(&h.row, &h.about, &h.entry)
			homes = append(homes, h)
			return err
		}); err != nil {
		return nil, err
	}
	var all []task
	for _, h := range homes {
		fields, err := a.opened(ctx, h.entry)
		if err != nil {
			return nil, err
		}
		if fields[marketplace.FieldAddress] == "" {
			all = append(all, h.task)
		}
	}
	coming, err := a.gather(ctx, marketplace.TaskAwaitAddress, `SELECT b.booking, b.id, b.starts FROM booking b
		WHERE b.state = 3 AND b.starts BETWEEN ? AND ? AND b.guest_org IN (SELECT value FROM json_each(?))`,
		a.today-1, a.today+marketplace.BedAhead, list(a.affairs().Orgs))
	if err != nil {
		return nil, err
	}
	for _, t := range coming {
		known, err := a.addressTold(ctx, t.about)
		if err != nil {
			return nil, err
		}
		if !known {
			t.due = startOf(marketplace.Date(t.due))
			all = append(all, t)
		}
	}
	return all, nil
}

// addressTold tells whether the guest's side can read where a booking is.
func (a *asking) addressTold(ctx context.Context, booking marketplace.ID) (bool, error) {
	room, err := roomOfBooking(ctx, a.querier, booking)
	if err != nil {
		return false, err
	}
	f, err := a.fold(ctx, room, marketplace.AggregateRoom)
	if err != nil || f.room == nil {
		return true, err
	}
	b, ok := f.room.BookingByID(booking)
	if !ok || f.room.Facts.Home.IsZero() {
		return true, nil
	}
	told, err := a.merged(ctx, []marketplace.Ref{b.Consent, b.Accepted, b.WayIn})
	return told[marketplace.FieldAddress] != "", err
}

func (t task) addressWords(ctx context.Context, a *asking) (title, detail string, ways []marketplace.Way, err error) {
	if t.kind == marketplace.TaskTypeAddress {
		give := marketplace.GiveAddress{Home: t.about}
		rooms, err := a.gather(ctx, t.kind, "SELECT room, id, 0 FROM room WHERE home = ? AND host = ?", t.about, a.me.Person)
		for _, r := range rooms {
			give.Rooms = append(give.Rooms, r.about)
		}
		return "Your address is missing on this computer",
			"It was sealed for a computer that is gone. Type it again, so that those who lead your guests can read it.",
			[]marketplace.Way{{Label: "Type it again", Do: give, Open: true}}, err
	}
	var w where
	w.and("b.booking = ?", t.row)
	rows, err := a.bookingsWhere(ctx, w)
	if err != nil || len(rows) == 0 {
		return "", "", nil, err
	}
	b := rows[0]
	return fmt.Sprintf("%s comes to %s on %s, and its address is not known yet", b.Guest, b.RoomTitle, b.Dates.From.Long()),
		fmt.Sprintf("%s is asked for it. Ring them if it does not come.", orElse(b.HostName, "The host")), nil, nil
}
