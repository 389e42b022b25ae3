package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
)

// recordsListedFor returns the records under which the table naming lists a statement.
func recordsListedFor(fact core.Fact) []core.ID {
	switch f := fact.(type) {
	case *core.PaymentSet:
		return []core.ID{f.Booking}
	case *core.GuestPayerSet:
		return []core.ID{f.Arrival}
	case *core.RentExported:
		var bookings []core.ID
		for _, row := range f.Rows {
			bookings = append(bookings, row.Booking)
		}
		return bookings
	case *core.MemberLeft:
		return append([]core.ID{f.Person, f.Successor}, f.Arrivals...)
	case *core.MemberMerged:
		return []core.ID{f.Person, f.Into}
	case *core.KeysPassed:
		return []core.ID{shortKey(f.Device)}
	}
	return nil
}

// shortKey is the start of a computer's key, so that it can be listed like a record.
func shortKey(device core.DeviceID) core.ID { return core.ID(device[:]) }

// projectNaming lists a statement under the records that it names; nil removes it.
func projectNaming(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM naming WHERE statement = ?", a.id)
	}
	records := recordsListedFor(e.Fact)
	if len(records) == 0 {
		return nil
	}

	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	return t.exec(ctx, `INSERT OR REPLACE INTO naming (statement, record, kind, entry)
		SELECT :statement, unhex(value), :kind, :entry FROM json_each(:records) WHERE unhex(value) <> zeroblob(16)`,
		params{"statement": a.id, "records": list(records), "kind": e.Kind, "entry": entry})
}
