package sqlite

import (
	"context"
	"encoding/hex"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/safety"
)

// Notices returns the desk that decides who is told what. Its rows are in the lookups_notice files.
func (l *lookups) Notices() *notice.Desk { return notice.NewDesk(l) }

// Notices implements [notice.Source].
func (s *Store) Notices(ctx context.Context, about core.ID) ([]notice.Notice, error) {
	return answer(ctx, s, func(l *lookups) []notice.Notice { return l.Notices().Notices(about) })
}

// CallsToMake counts the people whom the user has to phone. It is much quicker than [Store.Notices].
func (s *Store) CallsToMake(ctx context.Context) (int, error) {
	return answer(ctx, s, func(l *lookups) int { return l.Notices().CallsToMake() })
}

// Requests returns the notices of each booking or pairing, followed by the request that began it.
func (s *Store) Requests(ctx context.Context, ids []core.ID) (all map[core.ID][]notice.Notice, err error) {
	err = s.askAbout(ctx, visibility.Stays, func(a *asking) (err error) {
		all, err = decide(ctx, a, func(l *lookups) map[core.ID][]notice.Notice { return l.Notices().Requests(ids) })
		return err
	})
	return all, err
}

// Referenced returns the bookings, pairings and arrivals whose IDs start with the reference in an email.
func (s *Store) Referenced(ctx context.Context, reference string) (all []core.ID, err error) {
	err = s.askAbout(ctx, visibility.Stays, func(a *asking) error {
		prefix, invalid := hex.DecodeString(reference)
		if invalid != nil || len(prefix) == 0 {
			return nil
		}
		last := slices.Concat(prefix, slices.Repeat([]byte{0xff}, len(core.ID{})))
		all, err = a.ids(ctx, `SELECT id FROM booking WHERE id BETWEEN :prefix AND :last
			UNION ALL SELECT id FROM pairing WHERE id BETWEEN :prefix AND :last
			UNION ALL SELECT a.id FROM aggregate g CROSS JOIN arrival a ON a.arrival = g.id WHERE g.subject BETWEEN :prefix AND :last`,
			params{"prefix": prefix, "last": last})
		return err
	})
	return all, err
}

// Untold returns an arrival's needs whose host or driver has yet to be told who is coming and when.
func (s *Store) Untold(ctx context.Context, arrival core.ID) ([]arrivals.Want, error) {
	return answer(ctx, s, func(l *lookups) (all []arrivals.Want) {
		if l.Keep(l.a.requireArrival(ctx, arrival)); l.err != nil {
			return nil
		}
		agreed, err := collect(ctx, l.a, `SELECT b.id, b.guest_org FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
				WHERE p.arrival = :guest AND p.left_on IS NULL AND b.state = {booking: confirmed}
			UNION ALL SELECT p.id, p.guest_org FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.arrival = :guest AND p.state = {pairing: accepted} AND o.kind = {help: pickup}`,
			params{"guest": arrival}.Args(), func(r *sharing) []any { return []any{&r.about, &r.org} })
		l.Keep(err)
		for _, row := range agreed {
			if need, isUntold := l.Notices().UntoldNeed(row.about, row.org); isUntold {
				all = append(all, need)
			}
		}
		return all
	})
}

// Plan implements [coming.Source]. It is empty for someone who is on neither side of the booking, or is not the volunteer.
func (s *Store) Plan(ctx context.Context, id core.ID) (coming.Plan, error) {
	return answer(ctx, s, func(l *lookups) coming.Plan {
		if help := l.OwnHelp(id); !help.ID.IsZero() {
			return help
		}
		if r, _ := l.managedBooking(id); r != nil {
			return l.Notices().StayPlan(id)
		}
		return coming.Plan{}
	})
}

// Conversation implements [notice.ConversationSource].
func (s *Store) Conversation(ctx context.Context, booking core.ID) (notice.Conversation, error) {
	return answer(ctx, s, func(l *lookups) notice.Conversation {
		if r, b := l.managedBooking(booking); r != nil {
			return l.Notices().Conversation(r, b)
		}
		return notice.Conversation{}
	})
}

// managedBooking returns nil twice if the user may see the booking but is on neither side.
func (l *lookups) managedBooking(id core.ID) (*core.Room, *core.Booking) {
	a := l.a
	if l.Keep(a.requireBooking(l.ctx, id)); l.err != nil {
		return nil, nil
	}
	r, b, err := a.booking(l.ctx, id)
	l.Keep(err)
	if err != nil || a.me.Person.IsZero() || r.SideOf(a.sys, b, a.me, a.today) == core.SideNone {
		return nil, nil
	}
	return r, b
}

// DueEmails returns what this device must send now. That is nothing unless it is its trust's named node. began is when
// it first had a relay.
func (s *Store) DueEmails(ctx context.Context, began core.Instant) ([]notice.Email, error) {
	return answer(ctx, s, func(l *lookups) []notice.Email { return l.dueEmails(began, false) })
}

// DueEmailsOverTLS is [Store.DueEmails] for a relay that is reached over TLS. Only these emails can name a guest.
func (s *Store) DueEmailsOverTLS(ctx context.Context, began core.Instant) ([]notice.Email, error) {
	return answer(ctx, s, func(l *lookups) []notice.Email { return l.dueEmails(began, true) })
}

func (l *lookups) dueEmails(began core.Instant, isOverTLS bool) []notice.Email {
	desk := l.Notices()
	if !desk.IsNamedNode() {
		return nil
	}
	mailing := desk.Mailing(began, isOverTLS)
	return append(l.maskedEmails(mailing), desk.DueContactEmails(mailing)...)
}

// maskedEmails writes each person's emails from what their own pages would show.
func (l *lookups) maskedEmails(mailing notice.Mailing) (all []notice.Email) {
	write := func(l *lookups) []notice.Email { return l.Notices().DueEmails(mailing) }
	emails := write(l)
	if len(emails) == 0 {
		return nil
	}
	rule, err := safety.Guards{}.KeptAway(l.View())
	if l.Keep(err); l.err != nil {
		return nil
	}

	isRewritten := map[core.ID]bool{}
	for _, e := range emails {
		m, err := l.a.maskFor(l.ctx, rule, core.Actor{Person: e.Person})
		l.Keep(err)
		switch {
		case m == nil:
			all = append(all, e)
		case !isRewritten[e.Person]:
			theirs, err := decide(l.ctx, l.a.behind(m), write)
			l.Keep(err)
			isRewritten[e.Person] = true
			all = append(all, slices.DeleteFunc(theirs, func(x notice.Email) bool { return x.Person != e.Person })...)
		}
	}
	return all
}

// These give other features the answers of that desk.

func (l *lookups) UntoldDeparture(booking core.ID) bookings.EarlyDeparture {
	return l.Notices().UntoldDeparture(booking)
}

func (l *lookups) DescribePlan(p *coming.Plan)         { l.Notices().DescribePlan(p) }
func (l *lookups) OwnHelp(pairing core.ID) coming.Plan { return l.Notices().OwnHelp(pairing) }
func (l *lookups) Introduce(g *notice.Agreement)       { l.Notices().Introduce(g) }
