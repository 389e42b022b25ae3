package sqlite

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// A mask shows guests to someone who is kept from them as they were at the stop. It puts filtered tables in front of
// every query, so that no page can forget it. It changes nothing that is stored. A nil mask hides nothing.
type mask struct {
	guests             []core.ID
	agreements, frozen []core.ID         // that were made since the stop, and that have only changed
	later              map[core.Ref]bool // the hidden entries

	oldBookings, oldSharers, oldPairings oldValues

	tables string // a WITH clause
	folds  cache[core.ID, keptFold]
}

// ownMask is the user's mask at one revision of the store.
type ownMask struct {
	revision int64
	*mask
}

// maskForUser returns the mask of the person who uses this computer.
func (a *asking) maskForUser(ctx context.Context) (*mask, error) {
	_, writing := a.querier.(*tx)
	if known := a.s.mask.Load(); !writing && known != nil && known.revision == a.revision {
		return known.mask, nil
	}
	rule, err := safety.Guards{}.OrdersReceived(trialView{ctx, a})
	if err != nil {
		return nil, err
	}
	m, err := a.maskFor(ctx, rule, a.me)
	if err == nil && !writing {
		a.s.mask.Store(&ownMask{a.revision, m})
	}
	return m, err
}

func (a *asking) maskFor(ctx context.Context, rule *safety.KeptAwayRule, who core.Actor) (*mask, error) {
	m := &mask{later: map[core.Ref]bool{}, oldBookings: oldValues{}, oldSharers: oldValues{}, oldPairings: oldValues{}}
	hidden, asTheyWere := []core.Ref{}, []*core.Arrival{}
	for _, guest := range slices.SortedFunc(maps.Keys(rule.Orders), func(x, y core.ID) int { return slices.Compare(x[:], y[:]) }) {
		orders := slices.DeleteFunc(slices.Clone(rule.Orders[guest]), func(o safety.KeptAwayOrder) bool { return !o.Keeps(who) })
		if len(orders) == 0 {
			continue
		}
		changes, err := storeIndex{ctx, a}.Changes(guest)
		if err != nil {
			return nil, err
		}
		before := len(m.later)
		var changed []command.Tie
		var shown []*core.Entry
		for _, c := range changes {
			switch hides := slices.ContainsFunc(orders, func(o safety.KeptAwayOrder) bool { return o.Hides(a.sys, c) }); {
			case hides && c.Kind == core.GuestPayerSet{}.Kind(): // it stays in the tables, as it can decide their own rent
				m.later[c.Ref] = true
			case hides && c.Kind == core.PaymentSet{}.Kind():
				hidden, changed, m.later[c.Ref] = append(hidden, c.Ref), append(changed, c.Tie), true
			case hides && c.Agreement.IsZero():
				hidden, m.later[c.Ref] = append(hidden, c.Ref), true
			case hides:
				changed, m.later[c.Ref] = append(changed, c.Tie), true
			case c.Agreement.IsZero():
				shown = append(shown, c.Entry)
			}
		}
		if len(m.later)+len(changed) == before {
			continue
		}
		for _, tie := range slices.Compact(changed) {
			if err := m.freeze(ctx, a, tie, func(request core.Ref) bool {
				return !slices.ContainsFunc(orders, func(o safety.KeptAwayOrder) bool { return o.HidesAgreement(a.sys, request, tie, changes) })
			}); err != nil {
				return nil, err
			}
		}
		m.guests = append(m.guests, guest)
		if was, _ := core.FoldArrival(a.sys, shown); was != nil {
			asTheyWere = append(asTheyWere, was)
		}
	}
	if len(m.guests) == 0 {
		return nil, nil
	}
	return m, m.writeTables(ctx, a.querier, hidden, asTheyWere)
}

func (m *mask) writeTables(ctx context.Context, q querier, hidden []core.Ref, asTheyWere []*core.Arrival) error {
	entries := row{hidden}
	if err := entries.resolveRefs(ctx, q); err != nil {
		return err
	}
	arrival, err := m.arrivalTable(ctx, q, asTheyWere)
	if err != nil {
		return err
	}
	guests, agreements := blobs(m.guests), blobs(m.agreements)
	guestRows := "SELECT id FROM aggregate WHERE subject IN (" + guests + ")"
	changed := blobs(slices.Concat(m.agreements, m.frozen))
	columns := map[string]string{
		"booking":        m.oldBookings.selecting(bookingColumnNames...),
		"booking_person": m.oldSharers.selecting(sharerColumnNames...),
		"pairing":        "pairing, " + m.oldPairings.selecting(pairingColumnNames...),
	}
	m.tables = "WITH arrival AS NOT MATERIALIZED (" + arrival + ")"
	for _, t := range []struct{ table, column, hidden string }{
		{"entry", "id", strings.Trim(entries[0].(string), "[]")},
		{"booking", "id", agreements},
		{"booking_person", "booking", "SELECT booking FROM main.booking WHERE id IN (" + agreements + ")"},
		{"change", "booking", "SELECT booking FROM main.booking WHERE id IN (" + changed + ")"},
		{"message", "booking", agreements},
		{"pairing", "id", agreements},
		{"gap", "ifnull(about, '') NOT IN (" + changed + ") AND arrival", guestRows}, // a sharer's may name her booking
		{"call", "arrival", guestRows},
		{"arrival_move", "arrival", guestRows},
		{"replaced", "record", guestRows},
		{"help_call", "arrival", guests},
	} {
		m.tables += fmt.Sprintf(", %s AS NOT MATERIALIZED (SELECT %s FROM main.%s WHERE %s NOT IN (%s))",
			t.table, cmp.Or(columns[t.table], "*"), t.table, t.column, t.hidden)
	}
	return nil
}

func (m *mask) arrivalTable(ctx context.Context, q querier, asTheyWere []*core.Arrival) (string, error) {
	const keys = 2
	old, unknown := oldValues{}, slices.Clone(m.guests)
	for _, was := range asTheyWere {
		if err := old.add(ctx, q, was.ID, arrivalColumnNames, arrivalValues(0, was)[keys:], nil); err != nil {
			return "", err
		}
		unknown = slices.DeleteFunc(unknown, func(id core.ID) bool { return id == was.ID })
	}
	return "SELECT " + old.selecting(arrivalColumnNames...) + " FROM main.arrival WHERE id NOT IN (" + blobs(unknown) + ")", nil
}

// literal writes a driver's value as SQL. Text goes in hexadecimal, so it stays text.
func literal(value any) string {
	switch v := value.(type) {
	case string:
		return fmt.Sprintf("CAST(x'%x' AS TEXT)", v)
	case []byte:
		return fmt.Sprintf("x'%x'", v)
	case int64, bool:
		return fmt.Sprint(v)
	}
	return "NULL"
}

func blobs(ids []core.ID) string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = literal(id[:])
	}
	return strings.Join(all, ", ")
}

// indexHint matches the hints that a filtered table does not accept.
var indexHint = regexp.MustCompile(` INDEXED BY \w+`)

func (m *mask) apply(query string) string {
	if m == nil || !strings.HasPrefix(strings.TrimSpace(query), "SELECT") {
		return query
	}
	return m.tables + " " + indexHint.ReplaceAllString(query, "")
}

func (m *mask) hides(guest core.ID) bool { return m != nil && slices.Contains(m.guests, guest) }

// hideGuests takes the guests off the hidden agreements of a fold. The nights and places stay taken.
func (m *mask) hideGuests(f *folded) {
	switch {
	case m == nil:
	case f.room != nil:
		f.room = f.room.WithBookings(func(b *core.Booking) *core.Booking {
			if !slices.Contains(m.agreements, b.ID) {
				return b
			}
			nameless := *b
			nameless.Facts.People = make([]core.ID, len(b.Facts.People))
			return &nameless
		})
	case f.offer != nil:
		f.offer = f.offer.WithPairings(func(p *core.Pairing) *core.Pairing {
			if !slices.Contains(m.agreements, p.ID) {
				return p
			}
			nameless := *p
			nameless.Facts.Arrival = core.ID{}
			return &nameless
		})
	}
}

// shown leaves the hidden bookings off a room's page, where one without a name would stand out.
func (m *mask) shown(all []*core.Booking) []*core.Booking {
	if m == nil {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(b *core.Booking) bool { return slices.Contains(m.agreements, b.ID) })
}

// behind returns a new query on the same snapshot, which sees it through a mask.
func (a *asking) behind(m *mask) *asking {
	r, ok := a.querier.(reader)
	if m == nil || !ok {
		return a
	}
	r.mask = m
	masked := *a
	masked.querier, masked.mask = r, m
	masked.bedCalls, masked.free, masked.folded, masked.folds = nil, nil, nil, nil
	masked.plans = planCache{}
	return &masked
}

// keptFolds returns the folds that queries with the same mask share.
func (a *asking) keptFolds() *cache[core.ID, keptFold] {
	if a.mask != nil {
		return &a.mask.folds
	}
	return &a.s.keptFolds
}

// masked is a command's transaction behind the user's mask, so that a refusal cannot name a hidden booking.
type masked struct {
	t    *tx
	mask *mask
}

func (q masked) each(ctx context.Context, query string, args []any, f func(scan scanner) error) error {
	return q.t.each(ctx, q.mask.apply(query), args, f)
}
