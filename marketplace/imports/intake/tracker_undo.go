package intake

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// paidHere reports whether an entry is one in which a tracker marked months as paid.
func (l *Last) paidHere(entry core.Ref) bool {
	return entry.Device == l.device() && slices.ContainsFunc(l.Paid, func(run [2]uint64) bool { return run[0] <= entry.Seq && entry.Seq <= run[1] })
}

// undoRent reverses what only a tracker writes.
func (l *Last) undoRent(ctx context.Context, store Store) error {
	if len(l.Paid)+len(l.Defaults) == 0 {
		return nil
	}
	if err := l.undoPayments(ctx, store); err != nil {
		return err
	}
	if err := l.undoDefaults(ctx, store); err != nil {
		return err
	}
	return l.save(ctx, store)
}

// undoPayments follows the undoing of a tracker's stays. Those that were kept stay paid, or they would be paid twice.
func (l *Last) undoPayments(ctx context.Context, store Store) error {
	var stillPaid [][2]uint64
	for _, org := range l.PaidTrusts {
		books, err := store.PaymentBooks(ctx, org)
		if err != nil {
			return err
		}
		undo, until, paid := books.UndoPaidOutside(l.paidHere)
		if _, err := store.Do(ctx, undo); err != nil {
			return err
		}

		kept := slices.DeleteFunc(paid, func(booking core.ID) bool { return !l.Kept.mayHave(booking) })
		if len(kept) == 0 {
			continue
		}
		if books, err = store.PaymentBooks(ctx, org); err != nil {
			return err
		}
		receipt, err := store.Do(ctx, books.PaidOutsideBefore(until, kept))
		if err != nil {
			return err
		}
		if refs := receipt.Refs; len(refs) > 0 {
			stillPaid = append(stillPaid, [2]uint64{refs[0].Seq, refs[len(refs)-1].Seq})
		}
	}
	l.Paid = stillPaid
	return nil
}

// undoDefaults forgets who usually pays, so that the next import asks again. It keeps a default that any booking relies on.
func (l *Last) undoDefaults(ctx context.Context, store Store) error {
	for _, org := range l.Defaults {
		books, err := store.PaymentBooks(ctx, org)
		if err != nil {
			return err
		}
		defaults := payment.Defaults(books.Facts)
		isAsImported := len(defaults) == 1 && defaults[0].Terms == core.PaymentTerms{Payer: defaults[0].Terms.Payer}
		if !isAsImported || books.HasBookings() {
			continue
		}
		if _, err := store.Do(ctx, payment.SetDefault{Org: org, From: core.MinDate}); err != nil {
			return err
		}
	}
	return nil
}
