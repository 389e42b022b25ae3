package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// phoneReader returns the phone number in an entry, if it has the one that is wanted.
type phoneReader func(*core.Entry) (string, error)

// latestNumber returns the last phone number in a record's entries, and when it replaced a different one or none.
// It has to compare them, because most edits are about something else.
func (a *asking) latestNumber(ctx context.Context, record core.ID, read phoneReader) (
	latest string, since core.Instant, _ error,
) {
	stored, err := entriesWhere(ctx, a.querier, "outcome = {outcome: applied} AND aggregate = record(?)", record)
	entries := foldable(stored)
	slices.SortStableFunc(entries, func(x, y *core.Entry) int { return cmp.Compare(x.Clock, y.Clock) })
	for _, e := range entries {
		phone, err := read(e)
		if err != nil {
			return "", 0, err
		}
		if phone != "" && phone != latest {
			latest, since = phone, e.Clock.Instant()
		}
	}
	return latest, since, err
}

// guestNews is when a guest's number and name last changed. Each is zero unless that is news.
type guestNews struct{ number, name core.Instant }

// add takes in the changes after a time, among some of a record's entries.
func (n *guestNews) add(ctx context.Context, a *asking, record core.ID, after core.Instant, wanted func(*core.Entry) bool) error {
	var name string
	_, since, err := a.latestNumber(ctx, record, func(e *core.Entry) (string, error) {
		if !wanted(e) {
			return "", nil
		}
		fields, err := a.open(ctx)(e.Ref)
		next := cmp.Or(nameIn(fields), name)
		if name != "" && next != name && e.Clock.Instant() > after {
			n.name = max(n.name, e.Clock.Instant())
		}
		name = next
		return fields[core.FieldPhone], err
	})
	if since > after {
		n.number = max(n.number, since)
	}
	return err
}

func (a *asking) phoneWhere(ctx context.Context, wanted func(*core.Entry) bool) phoneReader {
	return func(e *core.Entry) (string, error) {
		if !wanted(e) {
			return "", nil
		}
		fields, err := a.open(ctx)(e.Ref)
		return fields[core.FieldPhone], err
	}
}

// fillNewNumber finds a guest's new number or name in her volunteer's briefings.
func (a *asking) fillNewNumber(ctx context.Context, g *notice.Agreement, briefed core.Instant) error {
	if briefed <= g.AskedAt {
		return nil
	}
	o, p, err := a.ongoingHelp(ctx, g.ID)
	if p == nil {
		return err
	}
	var news guestNews
	err = news.add(ctx, a, o.ID, g.AskedAt, func(e *core.Entry) bool {
		briefing, ok := e.Fact.(*core.PartyBriefed)
		return ok && briefing.About == p.ID || e.Ref == p.Asked
	})
	if err != nil {
		return err
	}
	isOldHost, err := a.hasNewsEnded(ctx, g.ID, g.Arrival)
	if !isOldHost {
		g.NumberAt, g.NameAt = news.number, news.name
	}
	return err
}

// ongoingHelp returns nil if the help is over.
func (a *asking) ongoingHelp(ctx context.Context, pairing core.ID) (*core.Offer, *core.Pairing, error) {
	v := trialView{ctx, a}
	o, err := v.OfferOfPairing(pairing)
	if err != nil {
		return nil, nil, err
	}
	if p, ok := o.PairingByID(pairing); ok && !volunteers.IsOver(v, o, p) {
		return o, p, nil
	}
	return nil, nil, nil
}

// newGuestNumbers returns the stays whose host cannot look up a guest's recent new number or name.
// only is a booking, or zero for all of them.
func (a *asking) newGuestNumbers(ctx context.Context, only core.ID) (map[core.ID]guestNews, error) {
	type stay struct {
		id, guest, host core.ID
		known           core.Instant // any earlier number is not news
	}
	which := "?1 IS NULL"
	if !only.IsZero() {
		which = "b.id = ?1"
	}
	stays, err := collect(ctx, a, `SELECT b.id, p.arrival, b.host, max(b.asked_at, ?4)
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking CROSS JOIN aggregate g ON g.subject = p.arrival
			CROSS JOIN arrival v ON v.arrival = g.id CROSS JOIN entry e ON e.id = v.last_entry
		WHERE `+which+` AND b.state IN ({booking: confirmed, arrived}) AND b.ends > ?3 AND b.guest_org IN list(?2)
			AND p.left_on IS NULL AND v.closed = 0 AND instant(e.clock) > max(b.asked_at, ?4)`,
		[]any{orNull(only), list(a.affairs(ctx).Orgs), a.today, a.now - notice.NewsDays*day},
		func(s *stay) []any { return []any{&s.id, &s.guest, &s.host, &s.known} })
	changed := map[core.ID]guestNews{}
	for _, s := range stays {
		if a.sys.Reachable(s.host) {
			continue
		}
		news := changed[s.id]
		if err := news.add(ctx, a, s.guest, s.known, isGuestsDetails); err != nil {
			return nil, err
		}
		if news == changed[s.id] {
			continue
		}
		isOldHost, err := a.hasNewsEnded(ctx, s.id, s.guest)
		if err != nil {
			return nil, err
		}
		if !isOldHost {
			changed[s.id] = news
		}
	}
	return changed, err
}

func isGuestsDetails(e *core.Entry) bool {
	switch e.Fact.(type) {
	case *core.ArrivalRecorded, *core.ArrivalChanged:
		return true
	}
	return false
}

// readNewNumbers reads hosts' and volunteers' new numbers, for guests who have landed. Others get a new pack.
func (a *asking) readNewNumbers(ctx context.Context, rows *today.Rows) error {
	type edited struct {
		today.NewNumber
		known core.Instant // any earlier number is not news
	}
	all, err := collect(ctx, a, `SELECT x.id, x.arrival, x.person, x.is_stay, max(x.agreed, v.at - 86400) AS known FROM (
			SELECT id, arrival, ifnull(host, owner) AS person, 1 AS is_stay, confirmed_at AS agreed, way_in_at AS edited
				FROM booking WHERE state IN ({booking: confirmed, arrived}) AND way_in_at > confirmed_at AND ends > :today
			UNION ALL SELECT p.id, p.arrival, o.volunteer, 0, p.answered_at, p.noted_at
				FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.noted_at > 0 AND p.state = {pairing: accepted} AND p.at = 0
		) x CROSS JOIN aggregate g ON g.subject = x.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE v.org IN list(:trusts) AND v.closed = 0 AND v.at < :midnight AND x.edited > known`,
		params{"midnight": startOf(a.today), "trusts": list(a.affairs(ctx).Orgs), "today": a.today}.Args(),
		func(e *edited) []any { return []any{&e.About, &e.Arrival, &e.Person, &e.IsStay, &e.known} })
	for _, e := range all {
		fill := a.fillVolunteersNumber
		if e.IsStay {
			fill = a.fillHostsNumber
		}
		if err := fill(ctx, &e.NewNumber); err != nil {
			return err
		}
		given, err := one(ctx, a, "SELECT 1 FROM notice WHERE about = ? AND kind = ? AND cause = ? AND outcome = ?",
			[]any{e.About, string(notice.TaskGiveNumber), e.Since, core.NoticePhoned}, nil)
		if err != nil {
			return err
		}
		if e.Since > e.known && !given {
			rows.NewNumbers = append(rows.NewNumbers, e.NewNumber)
		}
	}
	return err
}

func (a *asking) fillHostsNumber(ctx context.Context, n *today.NewNumber) error {
	room, b, err := a.keptBooking(ctx, n.About)
	if b == nil {
		return err
	}
	n.Phone, n.Since, err = a.latestNumber(ctx, room.ID, a.phoneWhere(ctx, func(e *core.Entry) bool {
		sent, ok := e.Fact.(*core.BookingWayIn)
		return ok && sent.Booking == b.ID || e.Ref == b.Consent || e.Ref == b.Accepted
	}))
	if err != nil || n.Phone == "" {
		return err
	}
	last, err := a.open(ctx)(b.WayIn)
	if phone, given := last[core.FieldPhone]; given && phone == "" { // it has been removed
		n.Phone, n.Since = "", b.WayInAt
	}
	return err
}

// fillVolunteersNumber only uses a number that they have given for this guest, and have not removed.
func (a *asking) fillVolunteersNumber(ctx context.Context, n *today.NewNumber) error {
	o, p, err := a.ongoingHelp(ctx, n.About)
	if p == nil {
		return err
	}
	refs := p.DetailsIn()
	if now, err := volunteers.ReadPairingDetails(a.open(ctx), refs); err != nil || now.VolunteerPhone == "" {
		return err
	}
	n.Phone, n.Since, err = a.latestNumber(ctx, o.ID, func(e *core.Entry) (string, error) {
		then, err := volunteers.ReadPairingDetails(a.open(ctx), refs[:slices.Index(refs, e.Ref)+1])
		return then.VolunteerPhone, err
	})
	return err
}
