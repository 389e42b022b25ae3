package sqlite

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
)

// PaymentFacts returns what an organisation has stated about who pays.
func (s *Store) PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error) {
	return get(ctx, s.ask, func(a *asking) (bookings.PaymentFacts, error) {
		return a.paymentFacts(ctx, org)
	})
}

// paymentStatements returns everything that decides who pays, for every organisation.
var paymentKinds = []any{
	core.TermsCarried{}.Kind(), core.PaymentDefaultSet{}.Kind(), core.GuestPayerSet{}.Kind(), core.PaymentSet{}.Kind(),
}

func (a *asking) paymentStatements(ctx context.Context) ([]*core.Entry, error) {
	entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind IN (?, ?, ?, ?))", paymentKinds...)
	return foldable(entries), err
}

func (a *asking) paymentFacts(ctx context.Context, org string) (f bookings.PaymentFacts, _ error) {
	entries, err := a.paymentStatements(ctx)
	if err != nil {
		return f, err
	}
	f = bookings.PaymentFactsOf(a.sys, a.me, entries, org, a.today)
	if f.Entries, err = a.onlyOwnPayments(ctx, f.Entries); err != nil {
		return f, err
	}
	if a.seesAll(visibility.Stays) || a.partial { // otherwise a host asks WhoPays
		if err = a.addOtherNights(ctx, &f); err != nil {
			return f, err
		}
	}
	if f.WhenPaid, err = a.whenPaid(ctx, f.Org); err != nil {
		return f, err
	}
	f.OrgName, err = a.org(ctx, f.Org)
	return f, err
}

// whenPaid is [bookings.PaymentFacts.WhenPaid].
func (a *asking) whenPaid(ctx context.Context, org string) (string, error) {
	words, err := a.paragraphs(ctx, org)
	found := words.For(org, command.TopicWhenPaid, command.English)
	if found == nil {
		return "", err
	}
	return strings.TrimRight(notice.CleanText(found[0].Text), ".!") + ".", nil
}

// PaymentBooks returns an organisation's stays and exported lists. Only its leads and coordinators may ask.
func (s *Store) PaymentBooks(ctx context.Context, org string) (*payment.Books, error) {
	return get(ctx, s.ask, func(a *asking) (*payment.Books, error) {
		return trialView{ctx, a}.PaymentBooks(org)
	})
}

// PaymentBooks is [Store.PaymentBooks] for a caution.
func (v trialView) PaymentBooks(org string) (*payment.Books, error) {
	if !v.a.actsFor(org) {
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can see how much the "+
			"trust owes. Ask one of them.", command.OrgLabel(org))
	}
	return v.a.books(v.ctx, org)
}

// rentChangesKey is everything outside the log that [payment.Books.Review] depends on.
type rentChangesKey struct {
	reader core.Actor
	org    string
	today  core.Date
}

// keptRentChanges saves Home from comparing years of lists after a change that cannot affect rent.
type keptRentChanges struct {
	revision int64 // of the last snapshot in which they were right
	changes  []payment.Change
	months   payment.Months
	estimate payment.Estimate
	noTerms  bool
}

// RentChanges implements [today.Source].
func (s *taskSource) RentChanges(org string) []payment.Change { return s.reviewRent(org).changes }

// RentMonths gives Home the months that have not been sent.
func (s *taskSource) RentMonths(org string) payment.Months { return s.reviewRent(org).months }

// RentEstimate gives Home the rent that is waiting for arrivals to be recorded.
func (s *taskSource) RentEstimate(org string) payment.Estimate { return s.reviewRent(org).estimate }

// LacksPayers reports whether guests stayed before this month, in a system where nobody has ever recorded who pays.
func (s *taskSource) LacksPayers(org string) bool { return s.reviewRent(org).noTerms }

func (s *taskSource) reviewRent(org string) keptRentChanges {
	a, key := s.a, rentChangesKey{s.a.me, org, s.a.today}
	kept, _ := a.s.rentChanges.get(key)
	stale, err := a.rentMayDifferFrom(s.ctx, kept.revision)
	if err == nil && stale {
		kept, err = a.compareRentExports(s.ctx, org)
	}
	if err == nil {
		kept.revision = a.revision
		a.s.rentChanges.put(key, kept)
	}
	s.keep(err)
	return kept
}

// rentMayDifferFrom looks only at the records changed since a revision. Zero stands for an unknown revision.
func (a *asking) rentMayDifferFrom(ctx context.Context, revision int64) (bool, error) {
	if revision == 0 || revision > a.revision {
		return true, nil
	}
	return one(ctx, a, `SELECT 1 FROM aggregate g INDEXED BY aggregate_revision WHERE revision > ?
		AND (kind IN (?, ?, ?) OR EXISTS (SELECT 1 FROM main.arrival v WHERE v.arrival = g.id AND (v.lands_since > 0 OR v.joined_to IS NOT NULL)))
		AND NOT EXISTS (SELECT 1 FROM main.statement s WHERE s.statement = g.id AND s.kind IN (?, ?)) LIMIT 1`,
		[]any{
			revision, core.AggregateSystem, core.AggregateRoom, core.AggregateStatement,
			core.NoticeGiven{}.Kind(), core.NoticeUnanswered{}.Kind(), // the most frequent statements
		}, new(int))
}

func (a *asking) compareRentExports(ctx context.Context, org string) (kept keptRentChanges, _ error) {
	if a.sys.OrgOn(org, a.today) != org || !a.actsFor(org) {
		return kept, nil
	}
	// There is nothing to send until someone has said who pays, and a stay began before this month.
	const query = `SELECT 1 WHERE EXISTS (SELECT 1 FROM statement WHERE kind = :rentExported)
		OR EXISTS (SELECT 1 FROM statement WHERE kind IN (:paymentDefaultSet, :guestPayerSet, :paymentSet))
		AND EXISTS (SELECT 1 FROM main.booking WHERE starts <= :lastMonthEnd OR arrived_on BETWEEN 1 AND :lastMonthEnd)`
	lastMonthEnd := a.today - core.Date(a.today.Time().Day())
	needed, err := one(ctx, a, query, params{
		"rentExported":      core.RentExported{}.Kind(),
		"paymentDefaultSet": core.PaymentDefaultSet{}.Kind(),
		"guestPayerSet":     core.GuestPayerSet{}.Kind(),
		"paymentSet":        core.PaymentSet{}.Kind(),
		"lastMonthEnd":      lastMonthEnd,
	}.Args(), new(int))
	if err != nil {
		return kept, err
	}
	if !needed {
		kept.noTerms, err = one(ctx, a, `SELECT 1 FROM booking WHERE guest_org IN list(:trusts) AND week > 0
			AND (arrived_on BETWEEN 1 AND :lastMonthEnd AND left_on <> arrived_on OR state = {booking: confirmed} AND starts <= :lastMonthEnd) LIMIT 1`,
			params{"trusts": list(a.orgCodes(org)), "lastMonthEnd": lastMonthEnd}.Args(), new(int))
		return kept, err
	}
	books, err := a.books(ctx, org)
	if err == nil {
		kept.months, kept.changes, kept.estimate = books.ReviewWithEstimate()
	}
	return kept, err
}

// rentStatements returns an organisation's statements of one kind.
func (a *asking) rentStatements(ctx context.Context, org string, kind core.Fact) ([]*core.Entry, error) {
	entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?)", kind.Kind())
	return bookings.PaymentFactsOf(a.sys, a.me, foldable(entries), org, a.today).Entries, err
}

// books leaves it to the caller to check who is asking.
func (a *asking) books(ctx context.Context, org string) (*payment.Books, error) {
	return a.booksFor(ctx, org, core.ID{})
}

// listsOf returns books that have an organisation's lists, and no stays or terms.
func (a *asking) listsOf(ctx context.Context, org string) (b *payment.Books, err error) {
	b = &payment.Books{Facts: bookings.PaymentFacts{Org: a.sys.OrgOn(org, a.today)}, Today: a.today}
	if b.Orgs = a.orgCodes(b.Facts.Org); a.partial {
		b.Listed, err = a.listedRent(ctx, org)
		return b, err
	}
	if b.Exports, err = a.rentStatements(ctx, org, core.RentExported{}); err != nil {
		return nil, err
	}
	if b.Paid, err = a.rentStatements(ctx, org, core.RentPaid{}); err != nil {
		return nil, err
	}
	return b, a.readPayees(ctx, b)
}

// booksFor only reads the stays of a host's or room's guests, including those in other rooms. A zero host means everyone.
func (a *asking) booksFor(ctx context.Context, org string, host core.ID) (*payment.Books, error) {
	b, err := a.listsOf(ctx, org)
	if err != nil {
		return nil, err
	}
	if b.Facts, err = a.paymentFacts(ctx, org); err != nil {
		return nil, err
	}
	if err = a.addOtherNights(ctx, &b.Facts); err != nil { // a host's facts have none
		return nil, err
	}
	ofTrust, args := " WHERE b.guest_org IN list(?)", []any{list(b.Orgs)}
	if !host.IsZero() {
		ofTrust += ` AND b.booking IN (SELECT other.booking FROM main.room r CROSS JOIN main.booking own ON own.room = r.room
			CROSS JOIN main.booking_person guest ON guest.booking = own.booking
			CROSS JOIN main.booking_person other ON other.arrival = guest.arrival
			WHERE r.host = ? OR r.owner = ? OR r.room = record(?)` + ")"
		args = append(args, host, host, host)
	}
	if b.Bookings, err = a.paidBookings(ctx, ofTrust, args...); err != nil {
		return nil, err
	}
	if b.Landings, err = a.lateLandings(ctx); err != nil {
		return nil, err
	}
	// The mask is passed over here, so that nobody exports a list without knowing that it is short.
	b.Stays = make([]nights.Stay, 0, len(b.Bookings))
	b.Hidden = map[core.ID]core.Date{}
	take := func(s *nights.Stay) {
		switch {
		case !a.mask.alters(s.Booking):
			b.Stays = append(b.Stays, *s)
		case s.Paid.Nights() > 0 && slices.Contains(b.Orgs, s.GuestOrg):
			b.Hidden[s.Booking] = s.Paid.From
		default:
			b.Hidden[s.Booking] = 0
		}
	}
	err = a.eachBookedRoom(ctx, " WHERE y.room IN (SELECT b.room FROM main.booking b"+ofTrust+")", args, nil, func(r *core.Room) {
		nights.EachStay(a.sys, r, a.today, take)
		for _, booking := range r.Bookings {
			if !a.mask.alters(booking.ID) {
				b.AddOverdue(r, booking)
			}
		}
	})
	return b, err
}

// bookingsOfSameGuests returns some bookings, and all the others that their guests are on.
func (a *asking) bookingsOfSameGuests(ctx context.Context, bookings ...core.ID) ([]payment.Booking, error) {
	rows, err := a.paidBookings(ctx, ` WHERE b.booking IN (SELECT other.booking FROM booking this
		CROSS JOIN booking_person guest ON guest.booking = this.booking
		CROSS JOIN booking_person other ON other.arrival = guest.arrival
		WHERE this.id IN ids(?))`, list(bookings))
	if err != nil {
		return nil, err
	}
	return rows, a.fillDues(ctx, rows)
}

// paidBookings returns the matching bookings b, with who is on each.
func (a *asking) paidBookings(ctx context.Context, condition string, args ...any) (all []payment.Booking, _ error) {
	err := a.each(ctx, `SELECT b.id, b.guest_org, b.arrival, b.state, b.deadline, b.starts, b.ends, b.arrived_on, b.left_on,
			b.week, p.arrival, ifnull(p.left_on, -1),
			CASE WHEN b.arrived_on = 0 AND b.state IN ({booking: confirmed}) THEN ifnull((SELECT v.at FROM aggregate g
				CROSS JOIN arrival v ON v.arrival = g.id WHERE g.subject = p.arrival AND v.airport <> ''), 0) ELSE 0 END
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking`+condition+" ORDER BY b.booking, p.place", args,
		func(scan scanner) error {
			var r payment.Booking
			var guest core.GuestLeft
			var lands core.Instant
			err := scan(&r.Booking, &r.GuestOrg, &r.Arrival, &r.State, &r.Deadline, &r.Dates.From, &r.Dates.To,
				&r.ArrivedOn, &r.LeftOn, &r.Week, &guest.Arrival, &guest.On, &lands)
			if !lands.IsZero() {
				r.Lands = lands.Date()
			}
			if r.State == core.StateAccepted && a.now > r.Deadline {
				r.State = core.StateExpired
			}
			if n := len(all); n == 0 || all[n-1].Booking != r.Booking {
				all = append(all, r)
			}
			last := &all[len(all)-1]
			if last.Everyone = append(last.Everyone, guest.Arrival); guest.On >= 0 {
				last.Left = append(last.Left, guest)
			}
			return err
		})
	return all, err
}
