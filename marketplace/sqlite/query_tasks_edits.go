package sqlite

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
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
	for i := range rows.Edits {
		e := &rows.Edits[i]
		if e.LostNeeds, err = a.lostNeeds(ctx, e); err != nil {
			return err
		}
		e.Fields = core.ReplacedWords(e.Fields)
	}
	return err
}

// lostNeeds returns the needs in the user's replaced change that the guest's record now lacks.
func (a *asking) lostNeeds(ctx context.Context, e *today.ReplacedEdit) (lost []string, _ error) {
	if e.Arrival.IsZero() || !a.seesAll(visibility.Arrivals) {
		return nil, nil
	}
	v, what := trialView{ctx, a}, strings.Split(e.Fields, ", ")
	guest, err := v.Arrival(e.Arrival)
	if err != nil {
		return nil, err
	}
	now, err := guest.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	if slices.Contains(what, "needs") {
		mine, err := a.lastWritten(ctx, e, core.FieldNeeds)
		if err != nil {
			return nil, err
		}
		lost = (core.NeedsOf(mine) &^ core.NeedsOf(now)).Labels()
	}
	if slices.Contains(what, "note") {
		mine, err := a.lastWritten(ctx, e, core.FieldNote)
		if err != nil {
			return nil, err
		}
		lines := written.LinesNotIn(now[core.FieldNote], mine[core.FieldNote])
		lost = append(lost, strings.FieldsFunc(lines, func(r rune) bool { return r == '\n' })...)
	}
	return lost, nil
}

// lastWritten opens the user's last change of a guest's field before it was replaced.
func (a *asking) lastWritten(ctx context.Context, e *today.ReplacedEdit, field core.Field) (map[core.Field]string, error) {
	entries, err := storeIndex{ctx: ctx, a: a}.ShownEntries(e.Arrival)
	if err != nil {
		return nil, err
	}
	var mine, previous core.Ref
	for _, entry := range entries {
		edited, ok := entry.Fact.(*core.RecordEdited)
		if !ok || !slices.Contains(edited.Fields, field) || entry.Clock.Instant() > e.At+1 {
			continue
		}
		_, author := a.sys.StandingOf(previous)
		if author.Person == a.me.Person && previous.Device != entry.Ref.Device {
			mine = previous
		}
		previous = core.Ref{Device: entry.Ref.Device, Seq: entry.Ref.Seq - 1} // the change that it describes
	}
	return a.s.opened(ctx, a.querier, mine)
}
