package sqlite

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// A booking or pairing that was known before a stop is frozen: it is shown as it was then, because it would be missed.

// oldValues holds the WHEN clauses that put earlier values back into a table, by column. Replacing values instead of
// rows lets SQLite go on using the indexes of the other columns.
type oldValues map[string]string

// add takes the values that differ. The rows fill the last columns, and is may be nil.
func (o oldValues) add(ctx context.Context, q querier, id core.ID, columns []string, was, is row) error {
	if err := was.resolveRefs(ctx, q); err != nil {
		return err
	}
	if err := was.convert(); err != nil {
		return err
	}
	if err := is.resolveRefs(ctx, q); err != nil {
		return err
	}
	if err := is.convert(); err != nil {
		return err
	}
	for i, name := range columns[len(columns)-len(was):] {
		if is == nil || literal(was[i]) != literal(is[i]) {
			o[name] += " WHEN id = " + literal(id[:]) + " THEN " + literal(was[i])
		}
	}
	return nil
}

func (o oldValues) selecting(columns ...string) string {
	all := slices.Clone(columns)
	for i, name := range all {
		if o[name] != "" {
			all[i] = "CASE" + o[name] + " ELSE " + name + " END AS " + name
		}
	}
	return strings.Join(all, ", ")
}

// freeze hides a changed agreement altogether if it was requested after the stop.
func (m *mask) freeze(ctx context.Context, a *asking, tie command.Tie, knownBefore func(request core.Ref) bool) error {
	id, kind := tie.Agreement, core.AggregateRoom
	if tie.Room.ID.IsZero() {
		kind = core.AggregateOffer
	}
	entries, err := entriesWhere(ctx, a.querier, "aggregate IN ("+agreementRecord+")", id)
	if err != nil {
		return err
	}
	was, is := foldEntries(a.sys, kind, m.earlier(entries)), foldEntries(a.sys, kind, entries)
	if old, now := was.booking(id), is.booking(id); old != nil && now != nil && knownBefore(old.Began) {
		m.frozen = append(m.frozen, id)
		return m.freezeBooking(ctx, a.querier, is.room, old, now)
	}
	if old, now := was.pairing(id), is.pairing(id); old != nil && now != nil && knownBefore(old.Asked) {
		m.frozen = append(m.frozen, id)
		return m.oldPairings.add(ctx, a.querier, id, pairingColumnNames, pairingValues(a.sys, is.offer, old), pairingValues(a.sys, is.offer, now))
	}
	m.agreements = append(m.agreements, id)
	return nil
}

func (m *mask) freezeBooking(ctx context.Context, q querier, r *core.Room, old, now *core.Booking) error {
	for _, guest := range old.Facts.People {
		when := fmt.Sprintf(" WHEN arrival = %s AND booking = (SELECT booking FROM main.booking WHERE id = %s) THEN ",
			literal(guest[:]), literal(old.ID[:]))
		leftOn, ownHome := leavingValues(old.GuestsLeft, guest)
		m.oldSharers["left_on"] += when + literal(leftOn)
		m.oldSharers["own_home"] += when + literal(ownHome)
		m.oldSharers["first_left"] += when + literal(int64(old.FirstDeparture(guest)))
	}
	was, err := rowsOfBooking(r, old)
	if err != nil {
		return err
	}
	is, err := rowsOfBooking(r, now)
	if err != nil {
		return err
	}
	return m.oldBookings.add(ctx, q, old.ID, bookingColumnNames, was.row, is.row)
}

func (f *folded) booking(id core.ID) (b *core.Booking) {
	if f.room != nil {
		b, _ = f.room.BookingByID(id)
	}
	return b
}

func (f *folded) pairing(id core.ID) (p *core.Pairing) {
	if f.offer != nil {
		p, _ = f.offer.PairingByID(id)
	}
	return p
}

func (m *mask) isFrozen(agreement core.ID) bool {
	return m != nil && slices.Contains(m.frozen, agreement)
}

// refuseFrozen keeps a frozen agreement from commands, whose own refusals could give its real state. To them it is
// missing, but the user can still see it in lists.
func (m *mask) refuseFrozen(agreement core.ID) error {
	if !m.isFrozen(agreement) {
		return nil
	}
	return core.Errorf(core.NotFound, "%s", safety.KeptAwayRefusal)
}

// alters reports whether an agreement is hidden or frozen. The ledger still has its real nights.
func (m *mask) alters(agreement core.ID) bool {
	return m.isFrozen(agreement) || m != nil && slices.Contains(m.agreements, agreement)
}

// earlier returns the entries that the mask does not hide.
func (m *mask) earlier(all []storedEntry) []storedEntry {
	if m == nil {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(e storedEntry) bool { return m.later[e.entry.Ref] })
}

// fold puts the frozen agreements back as they were. The rest is folded from every entry, because other guests may
// have taken their nights since.
func (m *mask) fold(sys *core.System, kind core.AggregateKind, entries []storedEntry) folded {
	is, earlier := foldEntries(sys, kind, entries), m.earlier(entries)
	if len(earlier) == len(entries) {
		return is
	}
	was := foldEntries(sys, kind, earlier)
	switch {
	case is.room != nil:
		is.room = is.room.WithBookings(func(b *core.Booking) *core.Booking {
			if !m.isFrozen(b.ID) {
				return b
			}
			return cmp.Or(was.booking(b.ID), b)
		})
	case is.offer != nil:
		is.offer = is.offer.WithPairings(func(p *core.Pairing) *core.Pairing {
			if !m.isFrozen(p.ID) {
				return p
			}
			return cmp.Or(was.pairing(p.ID), p)
		})
	}
	return is
}
