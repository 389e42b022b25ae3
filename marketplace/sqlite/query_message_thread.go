package sqlite

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// letterCache caches the subject of each readable letter, in memory only.
type letterCache struct {
	mu      sync.Mutex
	members int64            // meta.members when it was filled: new rings may open more letters
	passed  string           // and so may keys that were passed to this computer
	about   map[int64]string // by the letter's entry; empty for one that is sealed for others
}

// Thread implements [query.Queries]: the earliest letter first.
func (s *Store) Thread(ctx context.Context, about core.ID) ([]bookings.Letter, error) {
	letters := []bookings.Letter{}
	err := s.ask(ctx, func(a *asking) error {
		entries, err := a.lettersAbout(ctx, about)
		if err != nil {
			return err
		}
		for _, entry := range entries {
			l, ok, err := a.letter(ctx, entry)
			if err != nil {
				return err
			}
			if ok {
				letters = append(letters, l)
			}
		}
		return nil
	})
	slices.SortStableFunc(letters, func(a, b bookings.Letter) int { return cmp.Compare(a.At, b.At) })
	return letters, err
}

// possibleMessages returns the letters whose author and time fit a booking or pairing. Every computer writes empty letters
// to hide concerns, and trying each ring's key on all of them would take seconds.
func (a *asking) possibleMessages(ctx context.Context, about core.ID) ([]int64, error) {
	var owner core.ID
	var row int64
	if _, err := one(ctx, a.querier, `SELECT r.host, b.began_entry FROM booking b JOIN room r USING (room) WHERE b.id = ?1
		UNION ALL SELECT o.volunteer, p.asked_entry FROM pairing p JOIN offer o USING (offer) WHERE p.id = ?1`, []any{about}, &owner, &row); err != nil {
		return nil, err
	}
	began, found, err := entryAt(ctx, a.querier, row)
	if err != nil {
		return nil, err
	}
	var since core.Instant
	if found && !a.sys.Rehearsal && core.SubjectOf(began.entry.Ref) == about {
		since = began.entry.Clock.Instant() - 2*day // a clock more than a day behind cannot write
	}
	var letters []int64
	err = a.each(ctx, "SELECT l.entry, d.key FROM letter l JOIN device d ON d.id = l.entry >> 40 WHERE l.at >= ? ORDER BY l.at, l.id",
		[]any{since}, func(scan scanner) error {
			var device core.DeviceID
			err := scan(&row, &device)
			if !found || a.mayHaveActedFor(device, owner) {
				letters = append(letters, row)
			}
			return err
		})
	return letters, err
}

// mayHaveActedFor reports whether a device is the owner's, or that of someone who has ever been a lead or coordinator.
func (a *asking) mayHaveActedFor(device core.DeviceID, owner core.ID) bool {
	d := a.sys.Devices[device]
	if d == nil || d.Person == owner || a.sys.Persons[d.Person] == nil {
		return true
	}
	return slices.ContainsFunc(a.sys.Persons[d.Person].Terms, func(t core.Term) bool {
		return t.Roles.Has(core.RoleLead | core.RoleCoordinator)
	})
}

// lettersAbout returns the entries of the letters about a booking or pairing. A letter's subject is sealed, so each
// letter is decrypted once.
func (a *asking) lettersAbout(ctx context.Context, about core.ID) ([]int64, error) {
	m, err := readMeta(ctx, a.querier)
	if err != nil {
		return nil, err
	}
	letters, err := a.possibleMessages(ctx, about)
	if err != nil {
		return nil, err
	}
	var passed string
	if _, err := one(ctx, a, "SELECT value FROM setting WHERE key = ?", []any{settingKeysPassed}, &passed); err != nil {
		return nil, err
	}
	cached := &a.s.letters
	cached.mu.Lock()
	defer cached.mu.Unlock()
	if cached.about == nil || cached.members != m.members || cached.passed != passed {
		cached.about, cached.members, cached.passed = map[int64]string{}, m.members, passed
	}
	var found []int64
	for _, entry := range letters {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		subject, known := cached.about[entry]
		if known && subject != about.String() {
			continue
		}
		if state, err := partState(ctx, a.querier, entry); err != nil {
			return nil, err
		} else if state != oplog.Present { // owed or erased
			continue
		}
		if !known {
			fields, err := a.opened(ctx, entry)
			if err != nil {
				return nil, err
			}
			subject = fields[core.FieldLetterAbout]
			cached.about[entry] = subject
		}
		if subject == about.String() {
			found = append(found, entry)
		}
	}
	return found, nil
}

func (a *asking) letter(ctx context.Context, entry int64) (l bookings.Letter, ok bool, err error) {
	e, found, err := entryAt(ctx, a.querier, entry)
	if !found || err != nil {
		return l, false, err
	}
	fields, err := a.s.opened(ctx, a.querier, e.entry.Ref)
	if err != nil {
		return l, false, err
	}
	if left, err := a.hasLeftThread(ctx, fields); left || err != nil {
		return l, false, err
	}
	_, author := a.sys.StandingOf(e.entry.Ref)
	l = bookings.Letter{
		At: e.entry.Clock.Instant(), Mine: author.Person == a.me.Person && !author.Person.IsZero(), Text: fields[core.FieldLetterText],
		Ref: e.entry.Ref,
	}
	l.From, err = a.person(ctx, author.Person)
	return l, true, err
}

// hasLeftThread reports whether a message was sealed to a computer's key for a role that the user no longer has.
// That key, unlike a ring's, stays in use.
func (a *asking) hasLeftThread(ctx context.Context, fields map[core.Field]string) (bool, error) {
	me := a.sys.Persons[a.me.Person]
	if me == nil || len(me.Terms) < 2 {
		return false, nil
	}
	_, own := keysOf(a.sys, me.ID)
	if !slices.ContainsFunc(readersIn(fields), func(id oplog.RingID) bool { return slices.Contains(own, id) }) {
		return false, nil
	}
	about, _ := core.ParseID(fields[core.FieldLetterAbout])
	var owner core.ID
	var guestOrg, hostOrg string
	_, err := one(ctx, a.querier, `SELECT host, guest_org, iif(host IS NULL, host_org, guest_org) FROM booking WHERE id = ?1
		UNION ALL SELECT o.volunteer, p.guest_org, p.guest_org FROM pairing p JOIN offer o USING (offer) WHERE p.id = ?1`,
		[]any{about}, &owner, &guestOrg, &hostOrg)
	return owner != me.ID && !a.actsFor(guestOrg) && !a.actsFor(hostOrg), err
}
