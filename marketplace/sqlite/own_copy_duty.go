package sqlite

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// Leads' computers copy values for the hosts and volunteers who need no full copy. Each compares the value with the last
// one written by anyone, so computers that differed while apart stop writing once they are in step.

// copyChanges is what a transaction has changed that may put a copy out of date.
type copyChanges struct {
	guests  []core.ID // whose plans have changed
	readers []core.ID // members with a new computer or other roles
	all     bool      // any copy
	stays   bool      // who pays for any stay
	lists   bool      // of rent owed
	plans   bool      // of any guest
}

func (c *copyChanges) isEmpty() bool {
	return len(c.guests)+len(c.readers) == 0 && !c.all && !c.stays && !c.lists && !c.plans
}

// noteCopiesChanged notes the statements that copies depend on. nil may have been any of them.
func noteCopiesChanged(ctx context.Context, t *tx, _ *aggregate, e *core.Entry) error {
	c := &t.copies
	if e == nil {
		c.all = true
		return nil
	}
	switch f := e.Fact.(type) {
	case *core.PaymentDefaultSet, *core.StayImported:
		c.stays = true
	case *core.RentExported: // it fixes the paid nights of merged guests
		c.stays, c.lists = true, true
	case *core.RentPaid, *core.PayeePaid:
		c.lists = true
	case *core.MemberMerged:
		c.all = true
	case *core.LeadsNoted:
		c.plans = c.plans || f.Topic == core.NoteStop
	case *core.TermsCarried:
		c.guests = append(c.guests, f.Arrival)
	case *core.GuestPayerSet:
		c.guests = append(c.guests, f.Arrival)
	case *core.PaymentSet:
		return c.addGuests(ctx, t, "SELECT arrival FROM booking WHERE id = ?", f.Booking)
	case *core.VolunteerDescribed: // a driver may be away
		return c.addGuests(ctx, t, "SELECT p.arrival FROM offer o CROSS JOIN pairing p ON p.offer = o.offer WHERE o.volunteer = ?", f.Person)
	}
	if e.Ref.Device != t.meta.self {
		return c.noteOthersCopy(ctx, t, e.Fact)
	}
	return nil
}

// noteOthersCopy has a copy checked, because its author may have lacked something.
func (c *copyChanges) noteOthersCopy(ctx context.Context, t *tx, fact core.Fact) error {
	switch f := fact.(type) {
	case *core.RentStated:
		return c.addGuests(ctx, t, "SELECT arrival FROM booking WHERE id = ?", f.Booking)
	case *core.RentListed:
		c.lists = true
	case *core.PlanCopied:
		c.guests = append(c.guests, f.Guest)
	}
	return nil
}

func (c *copyChanges) addGuests(ctx context.Context, t *tx, query string, args ...any) error {
	guests, err := collectColumn[core.ID](ctx, t, query, args)
	c.guests = append(c.guests, guests...)
	return err
}

// copyDuties comes after the other duties, because they change plans.
func (w *logWriter) copyDuties(ctx context.Context) ([]sealedDraft, error) {
	if !w.actor.Roles.Has(core.RoleLead|core.RoleCoordinator) || !w.at.IsZero() {
		return nil, nil
	}
	if err := w.t.projectGaps(ctx); err != nil {
		return nil, err
	}
	if w.t.copies.isEmpty() {
		return nil, nil
	}
	c := copier{ctx: ctx, asking: w.t.asking(w.actor), changed: w.t.copies}
	w.t.copies = copyChanges{}
	stays, staysErr := c.staysDue()
	lists, listsErr := c.listsDue()
	plans, plansErr := c.plansDue()
	if err := errors.Join(staysErr, listsErr, plansErr); err != nil {
		return nil, err
	}
	var due []core.Draft
	for _, d := range slices.Concat(stays, lists, plans) {
		if isDisputed, err := c.isDisputed(d.Fact); err != nil {
			return nil, err
		} else if !isDisputed {
			due = append(due, d)
		}
	}
	return w.sealDuties(ctx, due)
}

// mostCorrections is how often in a day a computer writes the same value over another's.
const mostCorrections = 3

// isDisputed stops computers that cannot agree, perhaps because their dates differ, from correcting each other for ever.
func (c *copier) isDisputed(fact core.Fact) (bool, error) {
	earlier, err := c.copiesAbout(c.ctx, fact, copiedFor(fact))
	if err != nil || len(earlier) == 0 || earlier[len(earlier)-1].Ref.Device == c.self {
		return false, err
	}
	repeats := slices.DeleteFunc(earlier, func(e *core.Entry) bool {
		return e.Ref.Device != c.self || e.Clock.Instant() < c.now-day || !reflect.DeepEqual(e.Fact, fact)
	})
	return len(repeats) >= mostCorrections, nil
}

// copier works out the copies that some changes have made due.
type copier struct {
	*asking
	ctx     context.Context // of the transaction
	changed copyChanges

	hasNewReaders bool // a stay that has begun is being given its first copy
}

// copiedStay is a booking with the people who may need its rent.
type copiedStay struct {
	booking, host, pastoral core.ID
	org                     string
}

// readerOf returns the member who stands for a record if they have a computer that needs copies, and otherwise zero.
func (c *copier) readerOf(person core.ID) (core.ID, error) {
	if person.IsZero() {
		return person, nil
	}
	kept, err := c.kept(c.ctx, person)
	if !c.sys.Reachable(kept) || c.sys.Persons[kept].Roles.Has(core.FullRoles) {
		return core.ID{}, err
	}
	return kept, err
}

// staysWithReaders returns the bookings b that meet a condition, by their trusts, if the user must keep their copies.
func (c *copier) staysWithReaders(condition string, args ...any) (map[string]map[core.ID]bool, error) {
	rows, err := collect(c.ctx, c, `SELECT b.id, ifnull(b.host, b.owner) AS host, v.pastoral, b.guest_org
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE (`+condition+`) AND b.state <> {booking: draft} AND coalesce(b.host, b.owner, v.pastoral) IS NOT NULL`, args,
		func(s *copiedStay) []any { return []any{&s.booking, &s.host, &s.pastoral, &s.org} })
	byOrg := map[string]map[core.ID]bool{}
	for _, s := range rows {
		host, hostErr := c.readerOf(s.host)
		pastoral, pastoralErr := c.readerOf(s.pastoral)
		if err := cmp.Or(hostErr, pastoralErr); err != nil {
			return nil, err
		}
		if org := c.sys.OrgOn(s.org, c.today); !cmp.Or(host, pastoral).IsZero() && c.actsFor(org) {
			if byOrg[org] == nil {
				byOrg[org] = map[core.ID]bool{}
			}
			byOrg[org][s.booking] = true
		}
	}
	return byOrg, err
}

// Conditions on bookings b, for the people in ?1.
const (
	// ofGuests includes the other records of a guest who has been merged.
	ofGuests = `b.booking IN (SELECT booking FROM booking_person WHERE arrival IN (SELECT unhex(value) FROM json_each(?1)
		UNION SELECT w.id FROM json_each(?1) j CROSS JOIN aggregate g ON g.subject = unhex(j.value) CROSS JOIN arrival v ON v.arrival = g.id
			CROSS JOIN arrival w ON w.joined_to = ifnull(v.joined_to, v.id)
		UNION SELECT v.joined_to FROM json_each(?1) j CROSS JOIN aggregate g ON g.subject = unhex(j.value) CROSS JOIN arrival v ON v.arrival = g.id))`

	ofReaders = `b.booking IN (SELECT b.booking FROM room r CROSS JOIN booking b ON b.room = r.room WHERE r.host IN ids(?1) OR r.owner IN ids(?1)
		UNION SELECT p.booking FROM arrival v CROSS JOIN booking_person p ON p.arrival = v.id WHERE v.pastoral IN ids(?1))`
)

// changedStays is staysWithReaders for the bookings that the changes may affect.
func (c *copier) changedStays(all bool, guests []core.ID) (map[string]map[core.ID]bool, error) {
	readers, err := c.recordsOf(c.changed.readers)
	switch {
	case err != nil:
		return nil, err
	case all || len(readers) > 0 && len(guests) > 0:
		return c.staysWithReaders("1")
	case len(readers) > 0:
		return c.staysWithReaders(ofReaders, list(readers))
	case len(guests) > 0:
		return c.staysWithReaders(ofGuests, list(guests))
	}
	return nil, nil
}

func (c *copier) recordsOf(people []core.ID) (all []core.ID, _ error) {
	if len(people) == 0 {
		return nil, nil
	}
	merges, err := storeIndex{c.ctx, c.asking}.Merges()
	for _, person := range people {
		all = append(all, merges.Records(person)...)
	}
	return all, err
}

// staysDue gives every booking a [core.RentStated], even an empty one, so that its host knows that nothing is missing.
func (c *copier) staysDue() (due []core.Draft, _ error) {
	byOrg, err := c.changedStays(c.changed.stays || c.changed.all, c.changed.guests)
	wanted := map[core.ID]bool{}
	for _, stays := range byOrg {
		maps.Copy(wanted, stays)
	}
	if err != nil || len(wanted) == 0 {
		return nil, err
	}
	ids := slices.Collect(maps.Keys(wanted))
	stays, err := decide(c.ctx, c.asking, func(l *lookups) []payment.Stay { return l.Rent().WhoPaysEach(ids) })
	if err != nil {
		return nil, err
	}
	statements, err := c.copiesAbout(c.ctx, core.RentStated{}, ids...)
	told := payment.WithStated(bookings.PaymentFacts{}, statements).Stated
	for _, s := range stays {
		if now, was := s.Stated(), told[s.Booking]; !reflect.DeepEqual(was, now) {
			due = append(due, core.Draft{Fact: now})
			c.hasNewReaders = c.hasNewReaders || was == nil && s.Days().Recorded
		}
	}
	return due, err
}

// listsDue also covers a booking that has just got a reader, such as a room's newly named owner.
func (c *copier) listsDue() (due []core.Draft, _ error) {
	if some, err := one(c.ctx, c, "SELECT 1 FROM statement WHERE kind = ? LIMIT 1", []any{core.RentExported{}.Kind()}, nil); !some {
		return nil, err
	}
	byOrg, err := c.changedStays(c.changed.lists || c.changed.all || c.hasNewReaders, nil)
	src := c.lookups(c.ctx)
	rent := src.Rent()
	for _, org := range slices.Sorted(maps.Keys(byOrg)) {
		hasChanged := func(booking core.ID) bool { return byOrg[org][booking] }
		for _, listed := range rent.Lists(org).ListedDue(hasChanged, rent.Listed(org)) {
			due = append(due, core.Draft{Fact: listed})
		}
	}
	return due, cmp.Or(err, src.err)
}
