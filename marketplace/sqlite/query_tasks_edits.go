package sqlite

import (
	"context"

	"settle.example/settle/marketplace/today"
)

// readEdits reads the user's changes that a concurrent edit overwrote. One of its rooms represents a home.
func (a *asking) readEdits(ctx context.Context, rows *today.Rows) (err error) {
	rows.Edits, err = collect(ctx, a, `SELECT a.id, r.id, o.id, t.value, x.writer, x.what, x.at FROM replaced x
		LEFT JOIN arrival a ON a.arrival = x.record AND a.closed = 0 LEFT JOIN offer o ON o.offer = x.record
		LEFT JOIN room r ON r.room = ifnull((SELECT min(i.room) FROM home h CROSS JOIN room i ON i.home = h.id WHERE h.home = x.record), x.record)
		LEFT JOIN text t ON t.entry = ifnull(r.text_entry, o.text_entry) AND t.field = {field: title}
		WHERE x.whose = ? AND x.at > ? AND coalesce(a.id, r.id, o.id) IS NOT NULL ORDER BY x.record, x.place`,
		[]any{a.me.Person, a.now - today.NewsDays*day},
		func(e *today.ReplacedEdit) []any {
			return []any{&e.Arrival, &e.Room, &e.Offer, &e.Title, &e.By, &e.Fields, &e.At}
		})
	return err
}
