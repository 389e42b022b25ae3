package marketplace

import (
	"slices"
)

// What a stay keeps when it continues as a new booking with one more guest.

// SharingRentWarning says that adding a guest to a booking interrupts its discount. It is empty if the rent stays.
func (r *Room) SharingRentWarning(b *Booking) string {
	listed := r.rentToContinue(b)
	if listed <= b.Week {
		return ""
	}
	return "The shared booking will start at the listed rent of " + listed.Week() + ", not the agreed " + b.Week.Week() + ". " +
		"After the host accepts, Settle will ask them to agree the lower rent again. Until they do, each night costs the listed rent."
}

// StaysOn reports whether a booking's guests keep the room when it ends, because a confirmed booking adds a guest.
func (r *Room) StaysOn(b *Booking) bool {
	return slices.ContainsFunc(r.Bookings, func(next *Booking) bool {
		return next.State == StateConfirmed && next.Dates.From == b.Dates.To && b.isJoinedBy(&next.Facts)
	})
}

// carryTerms drafts the booking's own payment terms for its continuation, less the nights that it has used.
func (b *Booking) carryTerms(v View, next ID, from Date) ([]Draft, error) {
	source, ok := ViewAs[StatementView](v)
	if !ok {
		return nil, nil
	}
	all, err := source.Statements(PaymentSet{}.Kind())
	sys, today := v.System(), DateOf(v.Now())
	for _, s := range slices.Backward(all) {
		set, ok := s.Fact.(*PaymentSet)
		if !ok || set.Booking != b.ID || sys.OrgOn(set.Org, today) != sys.OrgOn(b.Facts.GuestOrg, today) {
			continue
		}
		t, deposit, used := set.Terms, set.Deposit, max(0, int(from-b.movesIn()))
		if t.Nights > used {
			t.Nights -= used
		} else if t.Nights > 0 || !t.Until.IsZero() && t.Until < from {
			t.Payer, t.Nights, t.Until = PayerGuest, 0, 0
		}
		if used > 0 { // or the guest would be asked for it twice
			deposit = 0
		}
		return []Draft{{Fact: &PaymentSet{Org: b.Facts.GuestOrg, Booking: next, Terms: t, Deposit: deposit}}}, err
	}
	return nil, err
}

// carryChecks drafts the right to rent checks that a booking lacks, and that its guests had before someone joined them.
func (r *Room) carryChecks(v View, next *Booking) (drafts []Draft, _ error) {
	old, err := r.takenOver(v, next)
	if old == nil || !old.isJoinedBy(&next.Facts) {
		return nil, err
	}
	opened := *old
	if err := opened.OpenChecks(v.Opened); err != nil {
		return nil, err
	}
	for i, id := range old.Facts.People {
		check, adult := opened.checkOf(i+1), slices.Index(next.Facts.People, id)+1
		if adult == 0 || check.On <= next.checkOf(adult).On {
			continue
		}
		again := RecordRightToRent{Adult: adult, On: check.On, ByAgent: check.Agent, Unlimited: check.Permission == permissionUnlimited}
		again.Until, _ = ParseDate(check.Permission) // zero where it was not said
		drafts = append(drafts, again.draft(r, next))
	}
	return drafts, nil
}
