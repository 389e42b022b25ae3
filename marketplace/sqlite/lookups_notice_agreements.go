package sqlite

import (
	"math"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

// These implement the part of [notice.Records] that returns bookings and pairings. They only narrow: who_bookings.go and
// who_help.go in that package decide. TestBusyWeeks checks that no condition here loses a notice.

// mayHaveNews narrows the bookings b, by indexes.
const mayHaveNews = `b.booking IN (
		SELECT booking FROM booking WHERE state IN ({booking: requested, accepted})
			AND (deadline = 0 OR deadline > :since OR ends > :today AND accepted_at > 0)
		UNION ALL SELECT booking FROM booking WHERE state IN ({booking: confirmed, cancelled, withdrawn, moved, expired, no_show})
			AND starts >= :lateFrom AND (ended_at = 0 OR ended_at > :since OR accepted_at > 0)
		UNION ALL SELECT booking FROM booking WHERE state = {booking: declined} AND starts >= :lateFrom AND consent_at > 0
		UNION ALL SELECT booking FROM booking WHERE state IN ({booking: confirmed, arrived}) AND ends > :today
			AND (confirmed_at >= :since OR lead IN ids(:leavers) OR arrival IN ids(:leavers))
		UNION ALL SELECT booking FROM booking WHERE news_at > 0
			AND (news_at > :since OR max(news_at / 86400, ends) >= :departedFrom AND (left_on < ends OR guests_at > 0))
		UNION ALL SELECT booking FROM change WHERE deadline > :since
		UNION ALL SELECT booking FROM booking WHERE id IN ids(:changed))
	AND (b.guest_org IN list(:trusts) OR b.host_org IN list(:trusts) OR :me IN (b.lead, b.host, b.owner)
		OR :isCoordinator AND max(b.left_on, b.guests_at) > 0)`

// helpMayHaveNews narrows the pairings p, of offers o.
const helpMayHaveNews = `p.pairing IN (
		SELECT pairing FROM pairing WHERE max(deadline, at, called_off, finished_on * 86400) > :since
			OR state = {pairing: accepted} AND (lead IN ids(:leavers) OR arrival IN ids(:leavers))
		UNION ALL SELECT q.pairing FROM arrival w CROSS JOIN pairing q ON q.arrival = w.id WHERE w.at > :since AND q.state = {pairing: accepted}
		UNION ALL SELECT q.pairing FROM pairing q CROSS JOIN entry e ON e.id = q.asked_entry
			WHERE q.state = {pairing: accepted} AND q.at = 0 AND instant(e.clock) > :since)
	AND (p.guest_org IN list(:trusts) OR o.org IN list(:trusts) OR :me IN (p.lead, o.volunteer))`

func (l *lookups) BookingRows(s *notice.Scope) []notice.BookingRow {
	if !s.About.IsZero() {
		return l.bookingRows("b.id = :about", params{"about": s.About})
	}
	return l.bookingRows(mayHaveNews+" ORDER BY b.asked_at, b.id", l.scopeParams(s))
}

func (l *lookups) PairingRows(s *notice.Scope) []notice.PairingRow {
	if !s.About.IsZero() {
		return l.pairingRows("p.id = :about", params{"about": s.About})
	}
	return l.pairingRows(helpMayHaveNews+" ORDER BY p.asked_at, p.id", l.scopeParams(s))
}

func (l *lookups) scopeParams(s *notice.Scope) params {
	a := l.a
	return params{
		"me":            a.me.Person,
		"isCoordinator": a.me.Roles.Has(core.RoleCoordinator),
		"trusts":        list(s.Trusts),
		"changed":       list(s.Changed),
		"leavers":       list(s.Leavers),
		"today":         a.today,
		"since":         a.now - notice.NewsDays*day,
		"lateFrom":      a.today - notice.LateDays,
		"departedFrom":  a.today - notice.DepartureDays,
	}
}

func (l *lookups) BookingsOfHost(host core.ID, endingFrom core.Date) []notice.BookingRow {
	return l.bookingRows(`b.room IN (SELECT room FROM room WHERE host = :host UNION ALL SELECT room FROM room WHERE owner = :host AND host IS NULL)
		AND b.ends >= :from AND b.state IN ({booking: requested, accepted, confirmed, arrived})`, params{"host": host, "from": endingFrom})
}

func (l *lookups) PairingsOfVolunteer(volunteer core.ID) []notice.PairingRow {
	return l.pairingRows("p.offer IN (SELECT offer FROM offer WHERE volunteer = :volunteer) AND p.state IN ({pairing: asked, accepted})",
		params{"volunteer": volunteer})
}

const membersOfTrusts = "(SELECT id FROM person WHERE org IN list(:trusts))"

func (l *lookups) ImminentBookings(orgs []string) []notice.BookingRow {
	return l.bookingRows(`b.state = {booking: confirmed} AND b.starts <= :today + 1 AND b.ends > :today
		AND (b.starts >= :today OR v.at >= :midnight OR b.people > 1) AND ifnull(b.host, b.owner) IN `+membersOfTrusts,
		params{"trusts": list(orgs), "today": l.a.today, "midnight": startOf(l.a.today)})
}

func (l *lookups) ImminentPickups(orgs []string) []notice.PairingRow {
	return l.pairingRows(`p.offer IN (SELECT offer FROM offer WHERE kind = {help: pickup} AND volunteer IN `+membersOfTrusts+`)
		AND p.state = {pairing: accepted} AND (p.at BETWEEN :from AND :until OR v.at BETWEEN :from AND :until)`,
		params{"trusts": list(orgs), "from": startOf(l.a.today), "until": startOf(l.a.today + 2)})
}

// bookingRows returns the matching bookings b, with their rooms r and first guests v.
func (l *lookups) bookingRows(condition string, values params) []notice.BookingRow {
	return selectRows(l, noticeBookingColumns, `FROM booking b CROSS JOIN room r ON r.room = b.room
		LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id WHERE `+condition, values)
}

// pairingRows returns the matching pairings p, with their offers o and guests v.
func (l *lookups) pairingRows(condition string, values params) []notice.PairingRow {
	return selectRows(l, noticePairingColumns, `FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id WHERE `+condition, values)
}

func noticeBookingColumns(b *notice.BookingRow) []column {
	const sharerLeftOn = `iif(b.guests_at > 0,
		(SELECT max(p.left_on) FROM booking_person p WHERE p.booking = b.booking AND p.left_on BETWEEN 1 AND b.ends - 1), 0)`
	return append(guestColumns("b.arrival", &b.Guest), []column{
		{"b.id", &b.ID},
		{"b.lead", &b.Lead},
		{"b.people", &b.People},
		{"ifnull(b.host, b.owner)", &b.Host},
		{"b.host IS NOT NULL", &b.IsClaimed},
		{"b.host_org", &b.HostOrg},
		{"b.guest_org", &b.GuestOrg},
		{"r.id", &b.Room},
		{"r.supply", &b.Supply},
		{"r.state = {room: suspended}", &b.IsSuspended},
		{"r.host_left", &b.HostHasLeft},
		{overtaken, &b.IsOvertaken},
		{givenAway, &b.IsGivenAway},
		{"b.state", &b.State},
		{"b.starts", &b.Dates.From},
		{"b.ends", &b.Dates.To},
		{"b.week", &b.Week},
		{"b.arrived_on", &b.ArrivedOn},
		{"b.left_on", &b.LeftOn},
		{sharerLeftOn, &b.SharerLeftOn},
		{"b.ended_by", &b.EndedBy},
		{"b.reason", &b.Reason},
		{bookingClashed, &b.Clashed},
		{"b.deadline", &b.Deadline},
		{"b.reinstated_until", &b.ReinstatedUntil},
		{"(SELECT max(c.deadline) FROM change c WHERE c.booking = b.booking)", &b.LatestChangeDeadline},
		{"b.asked_at", &b.AskedAt},
		{"b.consent_at", &b.ConsentedAt},
		{"b.accepted_at", &b.AcceptedAt},
		{"b.confirmed_at", &b.ConfirmedAt},
		{"b.ended_at", &b.EndedAt},
		{"b.news_at", &b.NewsAt},
		{"b.guests_at", &b.GuestsAt},
		{"b.corrected_at", &b.CorrectedAt},
	}...)
}

const (
	// calledOffAt also counts help that ended with its colleague's removal. That is not withdrawn, so that reports count it.
	// A day in summer starts an hour before its UTC date.
	calledOffAt = `iif(p.state <> {pairing: ended} OR p.arrival IN (SELECT id FROM colleague), p.called_off,
		(SELECT ifnull(max(instant(e.clock)), p.called_off) FROM aggregate x CROSS JOIN entry e ON e.aggregate = x.id
			WHERE x.subject = p.arrival AND x.id NOT IN (SELECT arrival FROM arrival)
				AND instant(e.clock) - p.finished_on * 86400 BETWEEN -3600 AND 86400))`
)

func noticePairingColumns(p *notice.PairingRow) []column {
	return append(guestColumns("p.arrival", &p.Guest), []column{
		{"p.id", &p.ID},
		{"p.lead", &p.Lead},
		{"o.id", &p.Offer},
		{"o.volunteer", &p.Volunteer},
		{"o.org", &p.Org},
		{"p.guest_org", &p.GuestOrg},
		{"o.volunteer_left", &p.VolunteerHasLeft},
		{"o.kind", &p.Help},
		{"p.at", &p.Meeting},
		{"p.state", &p.State},
		{"p.consent_at > 0", &p.HasConsented},
		{"p.ended_by", &p.EndedBy},
		{"p.reason", &p.Reason},
		{turnHours, &p.TurnHours},
		{"p.deadline", &p.Deadline},
		{"p.asked_at", &p.AskedAt},
		{"p.answered_at", &p.AnsweredAt},
		{"(SELECT clock FROM entry WHERE id = p.asked_entry)", &p.Briefed},
		{"p.finished_on", &p.FinishedOn},
		{"p.called_off", &p.TakenBackAt},
		{calledOffAt, &p.CalledOffAt},
	}...)
}

func (l *lookups) BookingsOfGuest(guest core.ID) []notice.GuestsBooking {
	columns := func(b *notice.GuestsBooking) []column {
		return []column{
			{"b.id", &b.ID},
			{"r.id", &b.Room},
			{"ifnull(b.host, b.owner)", &b.Host},
			{"b.arrival", &b.FirstGuest},
			{"p.left_on IS NOT NULL", &b.IsTakenOff},
			{"b.state", &b.State},
			{"b.starts", &b.Dates.From},
			{"b.ends", &b.Dates.To},
			{"b.arrived_on", &b.ArrivedOn},
			{"b.left_on", &b.LeftOn},
			{"b.deadline", &b.Deadline},
			{"b.asked_at", &b.AskedAt},
			{"b.accepted_at", &b.AcceptedAt},
		}
	}
	return selectRows(l, columns, `FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking CROSS JOIN room r ON r.room = b.room
		WHERE p.arrival = ?`, guest)
}

func (l *lookups) PairingsOfOffer(offer core.ID) []notice.OffersPairing {
	columns := func(p *notice.OffersPairing) []column {
		return []column{
			{"id", &p.ID},
			{"arrival", &p.Guest},
			{"state", &p.State},
			{"at", &p.Meeting},
			{"deadline", &p.Deadline},
			{"asked_at", &p.AskedAt},
			{"answered_at", &p.AnsweredAt},
		}
	}
	return selectRows(l, columns, "FROM pairing WHERE offer = record(?)", offer)
}

func (l *lookups) PickupsOf(guest core.ID) []notice.PickupRow {
	columns := func(p *notice.PickupRow) []column {
		return []column{
			{"o.volunteer", &p.Driver},
			{"o.volunteer_left", &p.HasLeft},
			{"p.state", &p.State},
			{"p.at", &p.Meeting},
			{"p.asked_at", &p.AskedAt},
			{"p.deadline", &p.Deadline},
			{"max(p.called_off, iif(p.stopped_at < :volunteerLeft, p.stopped_at, 0))", &p.Stopped},
		}
	}
	return selectRows(l, columns, `FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.arrival = :guest AND o.kind = {help: pickup} ORDER BY p.asked_at DESC, p.id`,
		params{"guest": guest, "volunteerLeft": int64(math.MaxInt64)})
}

// namedLead selects the lead of arrival v, unless they have moved to another trust than that of booking b.
const namedLead = "iif(v.org = b.guest_org, v.lead, NULL)"

func (l *lookups) LedBy(lead core.ID) []notice.LedAgreement {
	columns := func(g *notice.LedAgreement) []column {
		return []column{{"b.id", &g.ID}, {"b.helper", &g.Helper}, {"b.arrival", &g.Guest}, {namedLead, &g.Named}, {"b.lead", &g.Asked}}
	}
	return selectRows(l, columns, `FROM (
			SELECT id, host AS helper, arrival, lead, guest_org FROM booking WHERE state IN ({booking: confirmed, arrived}) AND ends > :today
			UNION ALL SELECT p.id, o.volunteer, p.arrival, p.lead, p.guest_org FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.state = {pairing: accepted}
		) b CROSS JOIN aggregate g ON g.subject = b.arrival CROSS JOIN arrival v ON v.arrival = g.id WHERE :lead IN (b.lead, v.lead)`,
		params{"lead": lead, "today": l.a.today})
}

func (l *lookups) TieOf(agreement core.ID) (tie guests.Tie, found bool) {
	found, err := one(l.ctx, l.a, `SELECT coalesce(b.host, b.owner, r.id), iif(b.confirmed_at > 0, 0, b.asked_at), 0, 0
			FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.id = ?1
		UNION ALL SELECT o.volunteer, p.asked_at, o.kind, p.at FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = ?1`,
		[]any{agreement}, &tie.Person, &tie.Asked, &tie.Help, &tie.Meeting)
	l.Keep(err)
	return tie, found
}

func (l *lookups) HasOtherRoom(host, room core.ID) bool {
	return l.exists("SELECT 1 FROM room WHERE (host = :host OR owner = :host) AND id <> :room", params{"host": host, "room": room})
}

func (l *lookups) HostChores(orgs []string) []notice.Chore {
	columns := func(c *notice.Chore) []column {
		return []column{
			{"c.person", &c.Key.Person},
			{"c.kind", &c.Key.Kind},
			{"c.id", &c.Key.About},
			{"c.due", &c.Key.Cause},
			{"c.due", &c.By},
			{"t.value", &c.Title},
		}
	}
	const (
		lapsing = `SELECT ifnull(host, owner) AS person, :reconfirm AS kind, id, lapses AS due, text_entry FROM room
			WHERE state = {room: live} AND lapses BETWEEN :today + 1 AND :reconfirmBy AND lapses <> checked_until + 1 AND host_left = 0`
		expiring = `SELECT ifnull(host, owner), :renewCheck, id, checked_until, text_entry FROM room
			WHERE checked_until > 0 AND checked_until BETWEEN :today AND :renewBy AND +state = {room: live} AND host_left = 0`
		unchecked = `SELECT ifnull(b.host, b.owner), :rightToRent, b.id, b.starts, r.text_entry FROM booking b CROSS JOIN room r ON r.room = b.room
			WHERE b.state = {booking: confirmed} AND b.starts BETWEEN :today AND :checkBy AND b.rtr_on = 0 AND r.host_left = 0`
	)
	return selectRows(l, columns, "FROM ("+lapsing+" UNION ALL "+expiring+" UNION ALL "+unchecked+`) c
		CROSS JOIN person p ON p.id = c.person LEFT JOIN text t ON t.entry = c.text_entry AND t.field = {field: title}
		WHERE p.org IN list(:trusts) ORDER BY c.due, c.id, c.kind`, params{
		"trusts":      list(orgs),
		"today":       l.a.today,
		"reconfirm":   command.TaskReconfirm,
		"reconfirmBy": l.a.today + today.ReconfirmDays,
		"renewCheck":  command.TaskRenewCheck,
		"renewBy":     l.a.today + rooms.SafetyCheckAhead,
		"rightToRent": command.TaskRightToRent,
		"checkBy":     l.a.today + bookings.RightToRentWindow(l.a.today),
	})
}
