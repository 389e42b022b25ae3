package sqlite

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// These implement the part of [notice.Records] that finds where news may be. Comparing every stay would be slow.

// These select the stays that may have a new payer, with when each was accepted. Statement s has the entry e.
const (
	recentStatements = "statement s CROSS JOIN entry e ON e.id = s.entry AND instant(e.clock) > :since"
	isOpenOrJustOver = `b.booking IN (SELECT booking FROM booking WHERE state IN ({booking: accepted, confirmed, arrived})
		UNION ALL SELECT booking FROM booking WHERE news_at > 0 AND news_at > :since AND left_on > arrived_on)`
	wasAgreedBefore = "b.accepted_at < instant(e.clock) AND (b.left_on = 0 OR b.news_at >= instant(e.clock))"
	wasOverBefore   = `b.state IN ({booking: completed, ended_early, moved}) AND b.left_on > b.arrived_on
		AND b.asked_at / 86400 < instant(e.clock) / 86400`

	staysUnderNewDefault = `SELECT b.id, b.accepted_at FROM ` + recentStatements + ` CROSS JOIN booking b
		WHERE s.kind = :defaultSet AND ` + isOpenOrJustOver + ` AND ` + wasAgreedBefore

	staysWithOwnNewTerms = `SELECT b.id, b.accepted_at FROM ` + recentStatements + `
			CROSS JOIN naming n ON n.statement = s.statement CROSS JOIN booking b ON b.id = n.record
		WHERE s.kind = :termsSet AND (+` + isOpenOrJustOver + ` AND ` + wasAgreedBefore + ` OR ` + wasOverBefore + `)`

	staysOfMergedGuests = `SELECT b.id, b.accepted_at
		FROM arrival v CROSS JOIN booking_person p ON p.arrival = v.joined_to CROSS JOIN booking b ON b.booking = p.booking
		WHERE v.joined_to IS NOT NULL AND b.state IN ({booking: accepted, confirmed, arrived})`

	// A partial computer may lack a merged guest's other record.
	staysOfHalfMergedGuests = `SELECT b.id, b.accepted_at
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking CROSS JOIN aggregate g ON g.subject = p.arrival
		WHERE :isPartial AND b.state IN ({booking: accepted, confirmed, arrived})
			AND EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = g.id AND instr(e.body, :joined))`
)

func (l *lookups) StaysWithNewTerms(since core.Instant) map[core.ID]core.Instant {
	const query = staysUnderNewDefault + " UNION " + staysWithOwnNewTerms + " UNION " + staysOfMergedGuests + " UNION " + staysOfHalfMergedGuests
	return l.times(query, params{
		"since":      since,
		"defaultSet": core.PaymentDefaultSet{}.Kind(),
		"termsSet":   core.PaymentSet{}.Kind(),
		"isPartial":  l.a.partial,
		"joined":     []byte(core.ArrivalJoined{}.Kind()),
	})
}

func (l *lookups) NewDefaults(since core.Instant) []*core.Entry {
	return l.entries("id IN (SELECT entry FROM statement WHERE kind = ?) AND instant(clock) > ?", core.PaymentDefaultSet{}.Kind(), since)
}

func (l *lookups) FinishedStays(from core.Date, askedBefore core.Instant) map[core.ID]core.Instant {
	return l.times(`SELECT id, accepted_at FROM booking WHERE state IN ({booking: completed, ended_early, moved})
		AND max(starts, arrived_on) >= ? AND left_on > arrived_on AND asked_at < ?`, from, askedBefore)
}

// unsettledStays starts from the bookings n that were touched, and says whether that can change n itself. A guest's flight,
// or what happens to one of her bookings, can also move her paid nights on a later one.
const unsettledStays = `WITH touched (booking, at, itself) AS (
		SELECT booking, varied_at, 1 FROM booking WHERE varied_at > 0 AND varied_at > :since
		UNION ALL SELECT booking, news_at, 0 FROM booking WHERE news_at > 0 AND news_at > :since
		UNION ALL SELECT booking, confirmed_at, 0 FROM booking WHERE state = {booking: confirmed} AND confirmed_at > :since
		UNION ALL SELECT n.booking, x.value ->> 1, 1 FROM json_each(:repriced) x CROSS JOIN booking n ON n.id = unhex(x.value ->> 0)
		UNION ALL SELECT n.booking, v.lands_since, 1 FROM booking n CROSS JOIN booking_person p ON p.booking = n.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
			WHERE n.state = {booking: arrived} AND n.people > 1 AND v.lands_since > :since
		UNION ALL SELECT b.booking, max(v.lands_since, b.confirmed_at), 0 FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
			WHERE b.state = {booking: confirmed} AND (v.lands_since > :since OR ` + mayLandAfterFirstNight + `)
	) SELECT b.id, max(t.at) FROM touched t CROSS JOIN booking n ON n.booking = t.booking
		CROSS JOIN booking_person p ON p.booking = t.booking CROSS JOIN booking_person q ON q.arrival = p.arrival
		CROSS JOIN booking b ON b.booking = q.booking
	WHERE iif(b.booking = n.booking, t.itself, b.starts >= n.starts AND n.confirmed_at > 0 AND b.left_on = 0)
		AND (b.state IN ({booking: accepted, confirmed}) OR b.arrived_on > 0) GROUP BY b.id`

func (l *lookups) UnsettledStays(since core.Instant, repriced map[core.ID]core.Instant) map[core.ID]core.Instant {
	var times [][2]any
	for booking, at := range repriced {
		times = append(times, [2]any{booking, int64(at)})
	}
	return l.times(unsettledStays, params{"since": since, "repriced": list(times)})
}

func (l *lookups) EditedGuests(only core.ID, since core.Instant) []notice.EditedGuest {
	columns := func(g *notice.EditedGuest) []column {
		return []column{{"b.id", &g.Booking}, {"p.arrival", &g.Guest}, {"b.host", &g.Host}, {"b.asked_at", &g.AskedAt}}
	}
	from := `FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking CROSS JOIN aggregate g ON g.subject = p.arrival
			CROSS JOIN arrival v ON v.arrival = g.id CROSS JOIN entry e ON e.id = v.last_entry
		WHERE b.state IN ({booking: confirmed, arrived}) AND b.ends > :today AND b.guest_org IN list(:trusts)
			AND p.left_on IS NULL AND v.closed = 0 AND instant(e.clock) > max(b.asked_at, :since)`
	if !only.IsZero() {
		from += " AND b.id = :only"
	}
	return selectRows(l, columns, from, params{"only": only, "trusts": list(l.Affairs().Orgs), "today": l.a.today, "since": since})
}

func (l *lookups) EditedLeads(since core.Instant) []core.ID {
	return l.ids(`SELECT p.id FROM person p WHERE p.roles & :leading AND (SELECT count(*) > 1 AND max(instant(e.clock)) > :since
		FROM member_contact c CROSS JOIN entry e ON e.id = c.entry WHERE c.person = p.id)`,
		params{"leading": core.RoleLead | core.RoleCoordinator, "since": since})
}

func (l *lookups) EditedMembers(orgs []string, since core.Instant) []core.ID {
	const addressCopyAndChange = 3
	return l.ids(`SELECT c.person FROM member_contact c CROSS JOIN person p ON p.id = c.person CROSS JOIN entry e ON e.id = c.entry
		WHERE p.org IN list(:trusts) GROUP BY c.person HAVING count(*) >= :statements AND max(instant(e.clock)) >= :since ORDER BY 1`,
		params{"trusts": list(orgs), "statements": addressCopyAndChange, "since": since})
}

func (l *lookups) EditedHelpers() []notice.EditedHelper {
	columns := func(h *notice.EditedHelper) []column {
		return []column{
			{"x.id", &h.About},
			{"x.arrival", &h.Arrival},
			{"x.person", &h.Person},
			{"x.is_stay", &h.IsStay},
			{"max(x.agreed, v.at - 86400) AS known", &h.Known},
		}
	}
	return selectRows(l, columns, `FROM (
			SELECT id, arrival, ifnull(host, owner) AS person, 1 AS is_stay, confirmed_at AS agreed, way_in_at AS edited
				FROM booking WHERE state IN ({booking: confirmed, arrived}) AND way_in_at > confirmed_at AND ends > :today
			UNION ALL SELECT p.id, p.arrival, o.volunteer, 0, p.answered_at, p.noted_at
				FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.noted_at > 0 AND p.state = {pairing: accepted} AND p.at = 0
		) x CROSS JOIN aggregate g ON g.subject = x.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE v.org IN list(:trusts) AND v.closed = 0 AND v.at < :midnight AND x.edited > known`,
		params{"trusts": list(l.Affairs().Orgs), "today": l.a.today, "midnight": startOf(l.a.today)})
}
