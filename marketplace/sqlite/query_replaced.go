package sqlite

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace"
)

// replacedTasks are this person's changes that others replaced without having seen them. A home is shown by one of its rooms.
func (a *asking) replacedTasks(ctx context.Context) ([]task, error) {
	var all []task
	var writers []marketplace.ID
	err := a.each(ctx, `SELECT a.id, r.id, o.id, t.value, x.writer, x.what FROM replaced x
		LEFT JOIN arrival a ON a.arrival = x.record AND a.closed = 0 LEFT JOIN offer o ON o.offer = x.record
		LEFT JOIN room r ON r.room = ifnull((SELECT min(i.room) FROM home h CROSS JOIN room i ON i.home = h.id WHERE h.home = x.record), x.record)
		LEFT JOIN text t ON t.entry = ifnull(r.text_entry, o.text_entry) AND t.field = 1
		WHERE x.whose = ? AND x.at > ? AND coalesce(a.id, r.id, o.id) IS NOT NULL ORDER BY x.record, x.place`,
		[]any{a.me.Person, a.now - newsShown*day}, func(scan scanner) error {
			t := task{kind: marketplace.TaskSeeReplaced}
			var room, offer, writer marketplace.ID
			err := scan(&t.about, &room, &offer, &t.title, &writer, &t.detail)
			switch {
			case !room.IsZero():
				t.kind, t.about = marketplace.TaskSeeRoomReplaced, room
			case !offer.IsZero():
				t.kind, t.about = marketplace.TaskSeeOfferReplaced, offer
			}
			all, writers = append(all, t), append(writers, writer)
			return err
		})
	for i := range all {
		if err == nil {
			err = a.replacedWords(ctx, &all[i], writers[i])
		}
	}
	return all, err
}

// replacedWords makes sentences of the record's title and of what was replaced, which the task holds so far.
func (a *asking) replacedWords(ctx context.Context, t *task, by marketplace.ID) error {
	record, what := orElse(t.title, "a listing"), t.detail
	if t.kind == marketplace.TaskSeeReplaced {
		name, alias, err := a.arrivalNames(ctx, t.about)
		if err != nil {
			return err
		}
		record = orElse(name, orElse(alias, someone))
	}
	if by == a.me.Person {
		t.title = fmt.Sprintf("You changed %s on two computers: %s", record, what)
		t.detail = "They were apart. The later change stands: see whether it is right."
		return nil
	}
	writer, err := a.person(ctx, by)
	t.title = fmt.Sprintf("%s and you both changed %s: %s", orElse(writer, "Somebody"), record, what)
	t.detail = "Your computers were apart. Their change came later, so it stands: see whether it is right."
	return err
}
