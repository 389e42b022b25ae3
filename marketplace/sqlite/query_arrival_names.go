package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/profile"
)

// KnownArrivals returns all arrivals that the user is responsible for, including closed ones, by landing time.
func (s *Store) KnownArrivals(ctx context.Context) ([]amend.KnownArrival, error) {
	var known []amend.KnownArrival
	err := s.ask(ctx, func(a *asking) error {
		var lasts []int64
		err := a.each(ctx, `SELECT id, org, at, closed, import_key, last_entry, last_entry IN (SELECT entry FROM erased)
			FROM arrival ORDER BY at, id`, nil, func(scan scanner) error {
			var k amend.KnownArrival
			var last int64
			var key []byte
			if err := scan(&k.Arrival, &k.Org, &k.At, &k.Closed, &key, &last, &k.Erased); err != nil {
				return err
			}
			copy(k.Import[:], key)
			if a.actsFor(k.Org) {
				known, lasts = append(known, k), append(lasts, last)
			}
			return nil
		})
		if err != nil {
			return err
		}
		opened, err := a.personalAll(ctx, lasts)
		if err != nil {
			return err
		}
		if err := a.forgetErased(ctx, lasts, opened); err != nil { // or expired details would look sealed for others
			return err
		}
		for i := range known {
			k := &known[i]
			_, open := opened[i][core.FieldGivenName] // see [core.Personal]
			k.Personal, k.Sealed = guests.PersonalOf(opened[i]), opened[i] != nil && !open
			if !k.Closed && !k.Erased {
				continue
			}
			f, err := a.fold(ctx, k.Arrival, core.AggregateArrival)
			if err != nil {
				return err
			}
			if f.arrival == nil {
				continue
			}
			if k.Reason, k.JoinedTo = f.arrival.Reason, f.arrival.JoinedTo; k.Erased {
				if err := k.ReadErasure(f.arrival, a.open(ctx)); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return known, err
}

// someone is shown for a guest with neither name nor alias.
const someone = "A colleague"

// guest returns the name of the first guest of a booking or pairing if it is readable, otherwise the alias.
func (a *asking) guest(ctx context.Context, began int64, arrival core.ID) (string, error) {
	fields, err := a.opened(ctx, began)
	if err != nil {
		return "", err
	}
	if names := guests.NamesIn(fields); len(names) > 0 {
		return a.nameInParty(ctx, names, began, arrival)
	}
	name, alias, err := a.arrivalNames(ctx, arrival)
	if name != "" || err != nil {
		return name, err
	}
	waiting, err := a.awaitsRow(ctx, began)
	if alias = cmp.Or(alias, someone); waiting {
		alias += command.WaitingName
	}
	return alias, err
}

// fillGuest adds the guest's name and needs from the sealed request.
func (a *asking) fillGuest(ctx context.Context, r *bookings.BookingRow, began int64) error {
	fields, err := a.opened(ctx, began)
	if err != nil {
		return err
	}
	names := guests.NamesIn(fields)
	if r.Needs = core.NeedsOf(fields); len(names) == 1 {
		r.Guest, err = a.currentName(ctx, r.Booking, r.Arrival, names[0])
	} else {
		r.Guest, err = a.guest(ctx, began, r.Arrival)
	}
	if err != nil || r.People < 2 {
		return err
	}
	if len(names) == 0 {
		return a.fillRemainingGuests(ctx, r)
	}
	sharers, err := a.presentGuests(ctx, r.Booking, names)
	r.Sharers = plural.And(sharers)
	return err
}

// fillRemainingGuests names a shared booking from its guests' own records. Erasing one guest erases all the request's names.
func (a *asking) fillRemainingGuests(ctx context.Context, r *bookings.BookingRow) error {
	if r.Guest != someone {
		return nil
	}
	guests, err := a.ids(ctx, `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.id = ? AND p.left_on IS NULL ORDER BY p.place`, r.Booking)
	if err != nil {
		return err
	}
	names, err := a.partyNames(ctx, guests)
	if len(names) > 0 {
		r.Guest = names[0]
	}
	return err
}

// arrivalNames returns an arrival's name, if readable, and its alias.
func (a *asking) arrivalNames(ctx context.Context, arrival core.ID) (name, alias string, err error) {
	var last int64
	found, err := one(ctx, a, "SELECT a.last_entry, t.value FROM arrival a LEFT JOIN text t ON t.entry = a.alias_entry AND t.field = {field: alias} WHERE a.arrival = record(?)",
		[]any{arrival}, &last, &alias)
	if !found || err != nil {
		return "", "", err
	}
	fields, err := a.personal(ctx, last)
	return guests.NameIn(fields), alias, err
}

// arrivalsNamed returns the arrivals that the user can read whose name, reference, sealed staff group, phone number,
// email address or own columns match a search. They are decrypted and compared in memory.
func (a *asking) arrivalsNamed(ctx context.Context, text string) ([]core.ID, error) {
	var readable where
	if !a.me.Roles.Has(core.RoleCoordinator) {
		readable.and("org IN list(?) OR pastoral = ?", list(a.affairs(ctx).Orgs), orNull(a.me.Person))
	}
	var ids, named []core.ID
	var rows, lasts []int64
	if err := a.each(ctx, "SELECT id, arrival, last_entry FROM arrival"+readable.String(), readable.args, func(scan scanner) error {
		var id core.ID
		var row, last int64
		err := scan(&id, &row, &last)
		ids = append(ids, id)
		rows = append(rows, row)
		lasts = append(lasts, last)
		return err
	}); err != nil {
		return nil, err
	}
	opened, err := a.personalAll(ctx, lasts)
	if err != nil {
		return nil, err
	}
	own, err := a.ownColumns(ctx, rows)
	if err != nil {
		return nil, err
	}
	contact := profile.ParseSearch(text)
	for i, fields := range opened {
		if fields != nil && len(fields) == 0 { // sealed for others
			if fields, err = a.pastoralCopy(ctx, ids[i]); err != nil {
				return nil, err
			}
		}
		if contact.Matches(fields[core.FieldPhone], fields[core.FieldEmail]) || own[rows[i]].Matches(text) ||
			written.Holds(written.Fold(guests.NameIn(fields)+" "+fields[core.FieldReference]+" "+core.SealedGroup(fields)), text) {
			named = append(named, ids[i])
		}
	}
	return named, nil
}

// namedRow is a row id with the name to sort by.
type namedRow struct {
	row  int64
	id   core.ID
	name string
}

// pageByName returns the row ids of a page sorted by name, ignoring case. Names are sealed, so it decrypts each by
// calling name with its index, and sorts in memory.
func pageByName(ctx context.Context, all []namedRow, desc bool, limit, offset int, name func(i int) (string, error)) ([]int64, error) {
	for i := range all {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		n, err := name(i)
		if err != nil {
			return nil, err
		}
		all[i].name = strings.ToLower(n)
	}
	slices.SortFunc(all, func(x, y namedRow) int {
		if desc {
			x, y = y, x
		}
		return cmp.Or(strings.Compare(x.name, y.name), slices.Compare(x.id[:], y.id[:]))
	})
	var found []int64
	for _, n := range pageOf(all, limit, offset) {
		found = append(found, n.row)
	}
	return found, nil
}
